using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The model of an activity's edit form.</summary>
/// <param name="Activity">The stored activity; null for a new one.</param>
/// <param name="Elsewhere">The caller's other centres, where the same activity can take place again.</param>
/// <param name="IsCourse">True if the caller has said that a new activity takes place several times.</param>
public sealed record ActivityFormModel(
    ActivityView? Activity,
    Form<ActivityProfile> Form,
    ImmutableArray<OrganisationId> Elsewhere,
    bool IsCourse
) : IFormModel<ActivityProfile>
{
    /// <summary>True if a task has led here to complete the form.</summary>
    public bool IsAsked { get; init; }

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>Its days, once it is public.</summary>
    public ImmutableArray<Occurrence> Days { get; init; } = [];
}

/// <summary>Creates and edits activities, and changes their format or schedule.</summary>
internal sealed class ActivityEditPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ActivityWriter writer
) : IDeskSection
{
    private static readonly ImmutableArray<string> buttons =
    [
        ActivityButtons.Publish,
        ActivityButtons.Cancel,
        ActivityButtons.Postpone,
        ActivityButtons.Resume,
        ActivityButtons.OnlySave,
        ActivityButtons.Open,
        ActivityButtons.Confirm,
    ];

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("newActivityPage", "GET", DeskLinks.Routes.NewActivity, Role.Editor, ShowNew),
        new("proposeActivity", "POST", DeskLinks.Routes.NewActivity, Role.Editor, Save) { Buttons = buttons },
        new("unclearPage", "GET", DeskLinks.Routes.UnclearActivities, Role.Reader, ShowUnclear),
        new("activityPage", "GET", ActivityLinks.Route, Role.Reader, Show),
        new("saveActivity", "POST", ActivityLinks.Route, Role.Editor, Save) { Buttons = buttons },
        new("moveActivity", "POST", ActivityLinks.Route.Step, Role.Editor, With(Find, Move))
            { Publishes = ProceedingsPages.PublicWithReport, Buttons = ActivityButtons.Steps },
        new("startAgain", "POST", ActivityLinks.Route.StartAgain, Role.Editor, With(Find, StartAgain)),
        new("changeDates", "POST", ActivityLinks.Route.Dates, Role.Editor, With(Find, ChangeDates))
            { Buttons = [ActivityButtons.ProposeDate, ActivityButtons.AnswerDates] },

        // Earlier releases had a page of its own for changes.
        new("shapePage", "GET", ActivityLinks.Route.LegacyEdit, Role.Editor, With(Find, ToForm)),
        new("changeShape", "POST", ActivityLinks.Route.LegacyEdit, Role.Editor, SayFormHasMoved)
            { Buttons = [ActivityButtons.LegacyApply] },
    ];

    private DeskHandler Show =>
        (request, cancellation) =>
            renderer.Shows<PlanningPage, ActivityFormModel>(Load)(SaveResult.Describe(request), cancellation);

    private DeskHandler Save =>
        (request, cancellation) =>
            editor.Saves<PlanningPage, ActivityFormModel>(Load, writer.Write)(
                PendingStep.Continue(request),
                cancellation
            );

    /// <summary>An empty form, or one for a date of an offering that needs seats.</summary>
    private async Task<DeskResponse> ShowNew(DeskRequest request, CancellationToken cancellation) =>
        request.At.IsMember && (await grains.NetworkQueries.OpenToNews(request.Organisation, cancellation)).IsEmpty
            ? await renderer.Desk<NoOpenNetworkPage>(request.At)
            : await Show(await OfferingDates.Begin(grains, request, cancellation), cancellation);

    private async Task<DeskResponse> ShowUnclear(DeskRequest request, CancellationToken cancellation) =>
        await renderer.Desk<UnclearPage>(
            request.At,
            await grains.AgendaQueries.Unclear(request.By, request.Organisation, cancellation)
        );

    private async Task<ActivityFormModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var activity = await Find(request, cancellation);
        var stored = activity is null ? null : new[] { activity.Profile.Network }.OfType<NetworkId>();
        var open = activity is null
            ? await grains.NetworkQueries.OpenToNews(request.Organisation, cancellation)
            : await grains.Activity(activity.Id).OpenNetworks(request.By, cancellation);
        var networks = await NetworkChoice.Among(request, open, stored, cancellation);
        if (activity is null && request.Values.ContainsKey("id"))
        {
            return null;
        }

        var id = activity?.Id.Value ?? DeskLinks.New;
        var typed = await UnsavedForms.WithText(request, $"{request.At.Links.Activity(new(id))}#aktivitet-{id}");
        var days = activity is null ? [] : (await grains.AgendaQueries.OfActivity(activity.Id, cancellation)).OrEmpty();
        var picture = await PictureUploads.Fields(request.At, activity?.Profile.Picture, cancellation);
        var form = ActivityForm.Of(typed, activity, networks).AddEach(picture);
        var isCourse = request.Query.ContainsKey("ganger") || CourseDates.Numbers.Any(it => typed.Has($"dato-{it}"));
        return new(activity, form, [.. StartingAgain.Elsewhere(request)], isCourse)
        {
            IsAsked = request.Query.ContainsKey("rett"),
            Networks = networks,
            Days = days,
        };
    }

    private static Task<DeskResponse> ToForm(DeskRequest request, ActivityView activity, CancellationToken _) =>
        Task.FromResult(DeskResponse.To(request.At.Links.Activity(activity.Id).Edit));

    private Task<DeskResponse> SayFormHasMoved(DeskRequest request, CancellationToken cancellation) =>
        Show(request.With(request.At.Words.FormHasMoved), cancellation);

    private static ActivityStep StepIn(DeskRequest request) =>
        request.Button == ActivityButtons.Open ? ActivityStep.Open : ActivityStep.Confirm;

    /// <summary>Confirms the activity, opens registration, overrules a closing, records that it was held, or publishes its report.</summary>
    private async Task<DeskResponse> Move(DeskRequest request, ActivityView activity, CancellationToken cancellation)
    {
        if (
            request.Button == ActivityButtons.GoAhead
            && await AskAboutHost(request, activity.Id, cancellation) is { } question
        )
        {
            return question;
        }

        var grain = grains.Activity(activity.Id);
        var moved = request.Button switch
        {
            ActivityButtons.MarkHeld or ActivityButtons.SaveCount => await Hold(request, grain, cancellation),
            ActivityButtons.GoAhead or ActivityButtons.Undo when HoursForm.Day(request.Line("dag")) is { } day =>
                await grain.GoOn(
                    request.Command(),
                    day,
                    goesOn: request.Button == ActivityButtons.GoAhead,
                    cancellation
                ),
            ActivityButtons.PublishReport => await grain.Report(request.Command(), null, cancellation),
            ActivityButtons.Open or ActivityButtons.Confirm => await grain.Change(
                request.Command(),
                null,
                ActivityChange.None with
                {
                    Then = StepIn(request),
                },
                cancellation
            ),
            _ => request.At.Words.UnknownButton,
        };
        await grains.Mailer.LookNow(cancellation);
        return moved.Succeeded
            ? DeskResponse.To(request.At.Links.Activity(activity.Id), SharedMessages.Saved)
            : await Show(request.With(moved.Refusal), cancellation);
    }

    private static async Task<Outcome<ActivityView>> Hold(
        DeskRequest request,
        IActivityGrain activity,
        CancellationToken cancellation
    )
    {
        if (!HeadCountFields.AreReadable(request))
        {
            return DeskWords.Unreadable(request.At.Words.NotANumberOfPeople);
        }

        var counted = HeadCountFields.Read(request);
        if (request.Button == ActivityButtons.SaveCount)
        {
            return await activity.HoldCounted(request.Command(), basedOn: null, counted, cancellation);
        }

        // Empty fields must not remove a count that a colleague has just entered.
        var isEmpty = counted is { Physical: null, Digital: null };
        return await activity.HoldAndAsk(request.Command(), basedOn: null, isEmpty ? null : counted, cancellation);
    }

    private async Task<DeskResponse?> AskAboutHost(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var days = (await grains.AgendaQueries.OfActivity(id, cancellation)).OrEmpty();
        var house = days.LastOrDefault()?.Place.House;
        return await HostQuestion.Ask(renderer, request, house, request.At.Links.Activity(id));
    }

    private Task<DeskResponse> StartAgain(DeskRequest request, ActivityView activity, CancellationToken cancellation) =>
        StartingAgain.Propose(grains, request, activity, refused => Show(refused, cancellation), cancellation);

    /// <summary>Proposes a date, records which dates suit the organisation, or chooses one.</summary>
    private async Task<DeskResponse> ChangeDates(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var grain = grains.Activity(activity.Id);
        var chosen = activity.Dates.FirstOrDefault(date => NorwegianDates.Machine(date.Starts) == request.Text("velg"));
        var changed = await Change();
        return changed.Succeeded
            ? DeskResponse.To(request.At.Links.Activity(activity.Id), SharedMessages.Saved)
            : await Show(request.With(changed.Refusal), cancellation);

        async Task<Outcome<ActivityView>> Change()
        {
            if (chosen is not null)
            {
                return await grain.ChooseDate(request.Command(), chosen.Starts, cancellation);
            }

            if (request.Has("velg"))
            {
                return request.At.Words.UnknownButton;
            }

            if (request.Has("dato-fra"))
            {
                return await grain.AddDate(
                    request.Command(),
                    new(request.Time("dato-fra"), request.Time("dato-til"), null),
                    cancellation
                );
            }

            var suitable = activity
                .Dates.Select(date => date.Starts)
                .Where(date => request.Form["passer"].Contains(NorwegianDates.Machine(date)));
            return await grain.AnswerDates(request.Command(), request.Organisation, [.. suitable], cancellation);
        }
    }

    private async Task<ActivityView?> Find(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ActivityId>() is { } id
        && (await grains.Activity(id).Get(request.By, cancellation)).Value is { } activity
        && activity.OrganisersAndMembers().Any(centre => centre.Id == request.Organisation)
            ? activity
            : null;
}
