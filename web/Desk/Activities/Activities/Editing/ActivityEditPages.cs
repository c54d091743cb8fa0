using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Activities.Copies;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Organisers;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>The model of an activity's edit form.</summary>
/// <param name="Activity">The stored activity; null for a new one.</param>
/// <param name="OtherOwnCentres">The caller's other centres, where the same activity can take place again.</param>
/// <param name="IsCourse">True if the caller has said that a new activity takes place several times.</param>
public sealed record ActivityFormModel(
    ActivityView? Activity,
    Form<ActivityProfile> Form,
    ImmutableArray<OrganisationId> OtherOwnCentres,
    bool IsCourse
) : IFormModel<ActivityProfile>
{
    /// <summary>True if a task has led here to complete the form.</summary>
    public bool IsOpenedFromTask { get; init; }

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice NetworkOptions { get; init; } = NetworkChoice.None;

    /// <summary>Its days, once it is public.</summary>
    public ImmutableArray<Occurrence> Days { get; init; } = [];

    /// <summary>The form of its report; null until that is due.</summary>
    public Form<PartText>? ReportFormIfDue { get; init; }
}

/// <summary>Creates and edits activities, and changes their format or schedule.</summary>
internal sealed class ActivityEditPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ActivityWriter writer,
    ReportWriter reports
) : IDeskSection
{
    private static readonly ImmutableArray<string> buttons =
    [
        ActivityButtons.Publish,
        ActivityButtons.Cancel,
        ActivityButtons.Postpone,
        ActivityButtons.Resume,
        ActivityButtons.OnlySave,
    ];

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("newActivityPage", "GET", DeskLinks.Routes.NewActivity, Role.Editor, ShowNew),
        new("proposeActivity", "POST", DeskLinks.Routes.NewActivity, Role.Editor, Save) { AllowedButtonValues = buttons },
        new("unclearPage", "GET", DeskLinks.Routes.UnclearActivities, Role.Reader, ShowUnclearActivities),
        new("activityPage", "GET", ActivityLinks.Route, Role.Reader, Show),
        new("saveActivity", "POST", ActivityLinks.Route, Role.Editor, Save) { AllowedButtonValues = buttons },
        new("moveActivity", "POST", ActivityLinks.Route.ChangeStatePath, Role.Editor,
            SaveReportOrChangeState) { AllowedButtonValues = ActivityButtons.StateChangeButtons },
        new("changeOrganisers", "POST", ActivityLinks.Route.Organisers, Role.Editor, WithRouteItemOrRedirect(FindOwnActivity, ChangeOrganisers))
            { AllowedButtonValues = OrganiserButtons.OfOwner },
        new("startAgain", "POST", ActivityLinks.Route.ProposeAgainPath, Role.Editor, WithRouteItemOrRedirect(FindOwnActivity, ProposeAgain)),
        new("changeDates", "POST", ActivityLinks.Route.DatePoll, Role.Editor, WithRouteItemOrRedirect(FindOwnActivity, ChangeDatePoll))
            { AllowedButtonValues = [ActivityButtons.ProposeDate, ActivityButtons.AnswerDates] },
    ];

    private DeskHandler Show =>
        (request, cancellation) =>
            renderer.CreateShowPageHandler<PlanningPage, ActivityFormModel>(LoadFormModel)(
                ActivitySaveFeedback.WithFullSuccessMessage(request),
                cancellation
            );

    private DeskHandler Save =>
        (request, cancellation) =>
            editor.CreateMergeAndSaveHandler<PlanningPage, ActivityFormModel>(LoadFormModel, writer.ValidateAndSave)(
                PendingStep.ResolveIntendedButton(request),
                cancellation
            );

    private Task<DeskResponse> SaveReportOrChangeState(DeskRequest request, CancellationToken cancellation)
    {
        var handler = ReportForm.IsReportSubmittedIn(request)
            ? editor.CreateMergeAndSaveHandler<ReportFormPage, ReportFormModel>(LoadReportModel, reports.Save)
            : WithRouteItemOrRedirect(FindOwnActivity, ChangeStateOrOverruleClosing);
        return handler(request, cancellation);
    }

    /// <summary>Also if the report is no longer due, so that the grain can say why.</summary>
    private async Task<ReportFormModel?> LoadReportModel(DeskRequest request, CancellationToken cancellation)
    {
        if (await LoadFormModel(request, cancellation) is not { Activity: { } activity } model)
        {
            return null;
        }

        var form = model.ReportFormIfDue ?? await ReportForm.Load(request, activity, cancellation);
        return new(model with { ReportFormIfDue = form }, form);
    }

    /// <summary>An empty form, or one for a date of an offering that needs seats.</summary>
    private async Task<DeskResponse> ShowNew(DeskRequest request, CancellationToken cancellation) =>
        request.Context.IsMember
        && (await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation)).IsEmpty
            ? await renderer.RenderDeskPage<NoOpenNetworkPage>(request.Context)
            : await Show(await OfferingDateActivity.PrefillForm(grains, request, cancellation), cancellation);

    private async Task<DeskResponse> ShowUnclearActivities(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<UnclearPage>(
            request.Context,
            await grains.AgendaQueries.ListUnclearItems(request.By, request.Organisation, cancellation)
        );

    private async Task<ActivityFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        var activity = await FindOwnActivity(request, cancellation);
        var storedNetworks = activity is null ? null : new[] { activity.Profile.Network }.OfType<NetworkId>();
        var open = activity is null
            ? await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation)
            : await grains.Activity(activity.Id).ListAvailableNetworks(request.By, cancellation);
        var networks = await NetworkChoice.LoadFromAllowedNetworks(request, open, storedNetworks, cancellation);
        if (activity is null && request.RouteValues.ContainsKey("id"))
        {
            return null;
        }

        var id = activity?.Id.Value ?? DeskLinks.New;
        var submittedRequest = await UnsavedForms.WithUnsavedText(
            request,
            $"{request.Context.Links.Activity(new(id))}#aktivitet-{id}"
        );
        var occurrences = activity is null
            ? []
            : (await grains.AgendaQueries.ListActivityOccurrences(activity.Id, cancellation)).OrEmpty();
        var picture = await PictureUploads.LoadFields(request.Context, activity?.Profile.Picture, cancellation);
        var form = ActivityForm.Build(submittedRequest, activity, networks).AddFields(picture);
        var isCourse =
            request.Query.ContainsKey("ganger")
            || CourseDates.DateInputNumbers.Any(it => submittedRequest.HasField($"dato-{it}"));
        var hasReport = activity is not null && activity.Allows(ActivityAction.Report);
        return new(activity, form, [.. ActivityRepetition.OtherOwnCentres(request)], isCourse)
        {
            IsOpenedFromTask = request.Query.ContainsKey("rett"),
            NetworkOptions = networks,
            Days = occurrences,
            ReportFormIfDue = hasReport ? await ReportForm.Load(request, activity!, cancellation) : null,
        };
    }

    /// <summary>Opens registration, or overrules a closing.</summary>
    private async Task<DeskResponse> ChangeStateOrOverruleClosing(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        if (
            request.PressedButton == ActivityButtons.GoAhead
            && await RenderHostQuestionIfNeeded(request, activity.Id, cancellation) is { } question
        )
        {
            return question;
        }

        var grain = grains.Activity(activity.Id);
        var moved = request.PressedButton switch
        {
            ActivityButtons.GoAhead
            or ActivityButtons.Undo when HoursForm.ParseDate(request.ReadLine("dag")) is { } day =>
                await grain.OverruleVenueClosing(
                    request.CreateCommand(),
                    day,
                    goesOn: request.PressedButton == ActivityButtons.GoAhead,
                    cancellation
                ),
            ActivityButtons.Open => await grain.Edit(
                request.CreateCommand(),
                null,
                ActivityChange.None with
                {
                    Then = ActivityStep.Open,
                },
                cancellation
            ),
            _ => request.Context.Words.UnknownButton,
        };
        await grains.Mailer.SendQueuedMail(cancellation);
        var message = request.PressedButton switch
        {
            ActivityButtons.Open => ActivityMessages.SignUpOpened,
            _ => ActivityMessages.ChangesSaved,
        };
        return moved.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Activity(activity.Id), message)
            : await Show(request.WithError(moved.Refusal), cancellation);
    }

    private async Task<DeskResponse?> RenderHostQuestionIfNeeded(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var occurrences = (await grains.AgendaQueries.ListActivityOccurrences(id, cancellation)).OrEmpty();
        var house = occurrences.LastOrDefault()?.Place.House;
        return await HostQuestion.RenderQuestionIfNeeded(renderer, request, house, request.Context.Links.Activity(id));
    }

    private async Task<DeskResponse> ChangeOrganisers(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var outcome = await OrganiserCommands.Send(request, activity.Id, cancellation);
        return outcome.Succeeded ? outcome.Value : await Show(request.WithError(outcome.Refusal), cancellation);
    }

    private Task<DeskResponse> ProposeAgain(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    ) =>
        ActivityRepetition.ProposeCopy(grains, request, activity, refused => Show(refused, cancellation), cancellation);

    /// <summary>Proposes a date, records which dates suit the organisation, or chooses one.</summary>
    private async Task<DeskResponse> ChangeDatePoll(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var grain = grains.Activity(activity.Id);
        var chosenOption = activity.Dates.FirstOrDefault(date =>
            NorwegianDates.FormatRfc3339(date.Starts) == request.ReadText("velg")
        );
        var changed = await Change();
        return changed.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Activity(activity.Id), ActivityMessages.DatesSaved)
            : await Show(request.WithError(changed.Refusal), cancellation);

        async Task<Outcome<ActivityView>> Change()
        {
            if (chosenOption is not null)
            {
                return await grain.ChooseProposedDate(request.CreateCommand(), chosenOption.Starts, cancellation);
            }

            if (request.HasField("velg"))
            {
                return request.Context.Words.UnknownButton;
            }

            if (request.HasField("dato-fra"))
            {
                return await grain.AddProposedDate(
                    request.CreateCommand(),
                    new ActivityTime(
                        request.ReadLocalDateTime("dato-fra"),
                        request.ReadLocalDateTime("dato-til"),
                        null
                    ),
                    cancellation
                );
            }

            var suitable = activity
                .Dates.Select(date => date.Starts)
                .Where(date => request.SubmittedFields["passer"].Contains(NorwegianDates.FormatRfc3339(date)));
            return await grain.RecordSuitableDates(
                request.CreateCommand(),
                request.Organisation,
                [.. suitable],
                cancellation
            );
        }
    }

    private async Task<ActivityView?> FindOwnActivity(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
        && (await grains.Activity(id).GetWithActions(request.By, cancellation)).Value is { } activity
        && activity.OrganisersAndMembers().Any(centre => centre.Id == request.Organisation)
            ? activity
            : null;
}
