using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Members;

/// <summary>The people whom a co-organising member has signed up for an activity.</summary>
public sealed record PartnerListModel(
    ActivityView Activity,
    ImmutableArray<RegistrationView> SignedUpByPartner,
    ILookup<RegistrationId, RegistrationAction> Actions
);

/// <summary>
/// Lets a member that co-organises an activity sign people up and off. The grain shows it nobody else.
/// </summary>
internal sealed class PartnerListPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("partnerListPage", "GET", ActivityLinks.Route.PartnerSignUpList, Role.Editor,
            DeskHandlers.WithRouteItemOrRedirect<PartnerListModel>(LoadModel, Show))
            { NeedsRecentSignIn = true },
        new("changePartnerList", "POST", ActivityLinks.Route.PartnerSignUpList, Role.Editor,
            DeskHandlers.WithRouteItemOrRedirect<PartnerListModel>(LoadModel, RegisterOrCancelParticipant))
        {
            NeedsRecentSignIn = true,
            DropsFormFromHistory = true,
        },
    ];

    private async Task<DeskResponse> Show(DeskRequest request, PartnerListModel model, CancellationToken cancellation)
    {
        var at = await ParticipantConfirmation.Complete(
            request,
            model.Activity.Id,
            model.SignedUpByPartner,
            cancellation
        );
        return await renderer.RenderDeskPage<PartnerListPage>(at, model);
    }

    private async Task<PartnerListModel?> LoadModel(DeskRequest request, CancellationToken cancellation)
    {
        var activity = request.RouteId<ActivityId>() is { } id
            ? (await grains.Activity(id).GetWithActions(request.By, cancellation)).Value
            : null;
        if (activity is null || !activity.Profile.Partners.Contains(new(request.Organisation, PartnerRole.CoOrganiser)))
        {
            return null;
        }

        var people = await PaginatedLists.ReadAll<RegistrationView>(
            async (last, limit) =>
            {
                var page = await grains
                    .Activity(activity.Id)
                    .ListVisibleRegistrations(request.By, state: null, last?.Id, limit, cancellation);
                return page.OrEmpty();
            }
        );
        ParticipantActionsQuery query = new([.. people.Select(it => it.Id)]);
        var actions = await grains
            .Activity(activity.Id)
            .ListAllowedRegistrationActions(request.By, query, cancellation);
        return new(activity, people, actions.ByRegistration());
    }

    private async Task<DeskResponse> RegisterOrCancelParticipant(
        DeskRequest request,
        PartnerListModel model,
        CancellationToken cancellation
    )
    {
        var activity = grains.Activity(model.Activity.Id);
        var isOnline = model.Activity.Format == ActivityFormat.Digital || request.HasField("nett");
        // A partner owns a registration through an id of its own.
        var details = request.ReadRegistrant() with { ExternalId = request.DeriveId<RegistrationId>("reg").Value };
        NewRegistration entered = new(
            isOnline ? AttendanceMode.Digital : AttendanceMode.Physical,
            Party: 1,
            ShareOf: null,
            Organisation: null,
            Person: null,
            details
        );
        var isCancelling = RegistrationId.TryFrom(request.ReadText("meld-av"), out var leaving);
        var outcome = isCancelling
            ? await activity.CancelRegistration(
                request.CreateCommand(),
                new RegistrationCancellation(leaving),
                cancellation
            )
            : await activity.RegisterByName(request.CreateCommand(), entered, cancellation);
        return outcome.Succeeded
            ? ParticipantConfirmation.Redirect(request.Path, outcome.Value, ActivityMessages.ListUpdated)
            : await renderer.RenderDeskPage<PartnerListPage>(request.Context.WithError(outcome.Refusal), model);
    }
}
