using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Copies;

/// <summary>Starts an activity again on another day, here or at another centre of the same person.</summary>
internal static class ActivityRepetition
{
    /// <summary>The caller's other centres, as far as this browser is signed in to them.</summary>
    public static IEnumerable<OrganisationId> OtherOwnCentres(DeskRequest request) =>
        request
            .BrowserSessions.Select(session => session.Organisation)
            .OfType<OrganisationId>()
            .Where(other =>
                other != request.Organisation && request.Context.Site.Centres.Any(centre => centre.Id == other)
            );

    /// <summary>
    /// Proposes the activity again, at the same time of the day. The new one belongs to the chosen centre.
    /// </summary>
    public static async Task<DeskResponse> ProposeCopy(
        IGrainFactory grains,
        DeskRequest request,
        ActivityView activity,
        Func<DeskRequest, Task<DeskResponse>> refused,
        CancellationToken cancellation
    )
    {
        if (HoursForm.ParseDate(request.ReadText("dag")) is not { } day || activity.Starts is not { } before)
        {
            return await refused(request.WithError(request.Context.Words.SayFirstDay));
        }

        var owner = OrganisationId.TryFrom(request.ReadText("hos"), out var chosenOrganisation)
            ? chosenOrganisation
            : request.Organisation;
        ActivityCopyRequest again = new(
            new Moment(null, day.ToDateTime(TimeOnly.FromDateTime(NorwegianDates.ToLocal(before)))),
            null,
            owner
        );
        var plan = await grains.Activity(activity.Id).PreviewCopy(request.By, again, cancellation);
        if (!plan.Succeeded)
        {
            return await refused(request.WithError(plan.Refusal));
        }

        var id = request.DeriveId<ActivityId>("act");
        var proposed = await grains
            .Activity(id)
            .Propose(
                request.CreateCommand() with
                {
                    By = await CallerForCentre(grains, request, owner, cancellation),
                },
                plan.Value,
                cancellation
            );
        return proposed.Succeeded
            ? DeskResponse.Redirect(DeskLinks.Of(owner).Activity(id), ActivityMessages.Copied)
            : await refused(request.WithError(proposed.Refusal));
    }

    /// <summary>The same person, acting for another centre with the session that this browser has there.</summary>
    private static async Task<Caller> CallerForCentre(
        IGrainFactory grains,
        DeskRequest request,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        centre != request.Organisation
        && request.BrowserSessions.FirstOrDefault(session => session.Organisation == centre) is { } session
        && KeyId.In(session.SessionKey) is { } key
        && (await grains.ApiKey(key).Authenticate(session.SessionKey, cancellation)).Value is { } there
            ? there
            : request.By;
}
