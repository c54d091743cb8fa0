using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The model of an activity's edit form.</summary>
/// <param name="Activity">The stored activity; null for a new one.</param>
/// <param name="Form">Its form.</param>
/// <param name="Elsewhere">The caller's other centres, where the same activity can take place again.</param>
/// <param name="IsCourse">True if the caller has said that a new activity takes place several times.</param>
public sealed record ActivityFormModel(
    ActivityView? Activity, Form<ActivityProfile> Form, ImmutableArray<OrganisationId> Elsewhere, bool IsCourse) : IFormModel<ActivityProfile>
{
    /// <summary>True if a task has led here to complete the form.</summary>
    public bool IsAsked { get; init; }

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;
}

/// <summary>The model of the form that changes an activity's format or schedule.</summary>
/// <param name="Activity">The current activity.</param>
/// <param name="Outcome">The result of the dry run; null before it.</param>
/// <param name="People">Those who would be told.</param>
/// <param name="Days">What the agenda says of its days now.</param>
public sealed record FormatChangeModel(ActivityView Activity, ShapeOutcome? Outcome, AffectedPeople People, ImmutableArray<Occurrence> Days)
{
    /// <summary>The participants who would lose their seats.</summary>
    public ImmutableArray<RegistrationView> Losing { get; } =
    [
        .. from change in Outcome?.Consequences ?? []
           where change is { Was: RegistrationState.Registered, State: RegistrationState.Waitlisted }
           join who in People.Mailed.Concat(People.ToRing) on change.Id equals who.Id
           select who,
    ];
}

/// <summary>Creates and edits activities, and changes their format or schedule.</summary>
internal sealed class ActivityEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int LongestProgramme = 40_000;

    public ImmutableArray<DeskPage> Pages =>
    [
        new("newActivityPage", "GET", "/desk/{organisation}/aktiviteter/ny", Role.Editor, ShowNew),
        new("proposeActivity", "POST", "/desk/{organisation}/aktiviteter/ny", Role.Editor, Save) { Buttons = ["apne", "bekreft"] },
        new("unclearPage", "GET", "/desk/{organisation}/aktiviteter/uklart", Role.Reader, ShowUnclear),
        new("activityPage", "GET", "/desk/{organisation}/aktiviteter/{id}", Role.Reader, Show),
        new("saveActivity", "POST", "/desk/{organisation}/aktiviteter/{id}", Role.Editor, Save) { Buttons = ["apne", "bekreft"] },
        new("moveActivity", "POST", "/desk/{organisation}/aktiviteter/{id}/trinn", Role.Editor, With(Find, Move))
            { Publishes = ProceedingsPages.PublicWithReport, Buttons = ["apne", "bekreft", "holdt", "rapport", "likevel", "angre"] },
        new("startAgain", "POST", "/desk/{organisation}/aktiviteter/{id}/igjen", Role.Editor, With(Find, StartAgain)),
        new("changeDates", "POST", "/desk/{organisation}/aktiviteter/{id}/datoer", Role.Editor, With(Find, ChangeDates))
            { Buttons = ["ny", "svar"] },
        new("shapePage", "GET", "/desk/{organisation}/aktiviteter/{id}/endre", Role.Editor, With(Find, ShowShape)) { NeedsRecentSignIn = true },
        new("changeShape", "POST", "/desk/{organisation}/aktiviteter/{id}/endre", Role.Editor, With(Find, ChangeShape))
        {
            NeedsRecentSignIn = true,
            ButtonName = "form",
            Buttons = ["gjor", ShapeForm.Moved, ShapeForm.Resized, ShapeForm.Relocated, .. Enum.GetNames<ActivityShape>()],
            Publishes = (it, _) => Task.FromResult(
                it.Button == "gjor" ? PublicForm.Of([it.Text("var-sted")], $"{it.Text("grunn")}\n\n{it.Text("sted")}") : null),
        },
    ];

    private DeskHandler Show => renderer.Shows<PlanningPage, ActivityFormModel>(Load);

    private DeskHandler Save => editor.Saves<PlanningPage, ActivityFormModel>(Load, Write);

    /// <summary>An empty form, or one for a date of an offering that needs seats.</summary>
    private async Task<DeskResponse> ShowNew(DeskRequest request, CancellationToken cancellation) =>
        request.At.IsMember && (await grains.NetworkQueries.OpenTo(request.Organisation, cancellation)).IsEmpty
            ? await renderer.Desk<NoOpenNetworkPage>(request.At)
            : await Show(await OfferingDates.Begin(grains, request, cancellation), cancellation);

    private async Task<DeskResponse> ShowUnclear(DeskRequest request, CancellationToken cancellation) =>
        await renderer.Desk<UnclearPage>(request.At, await grains.AgendaQueries.Unclear(request.By, request.Organisation, cancellation));

    private async Task<ActivityFormModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var activity = await Find(request, cancellation);
        var stored = activity is null ? null : new[] { activity.Profile.Network }.OfType<NetworkId>();
        var networks = await NetworkChoice.Load(request, activity?.Owner ?? request.Organisation, stored, cancellation);
        var form = ActivityForm.Of(request, activity, networks).AddEach(await PictureUploads.Fields(request.At, activity?.Profile.Picture, cancellation));
        return activity is null && request.Values.ContainsKey("id") ? null
            : new(activity, form, [.. StartingAgain.Elsewhere(request)], IsCourse: request.Query.ContainsKey("ganger"))
            {
                IsAsked = request.Query.ContainsKey("rett"),
                Networks = networks,
            };
    }

    private async Task<Outcome<DeskResponse>> Write(Edit edit, ActivityFormModel model, CancellationToken cancellation)
    {
        var (request, activity) = (edit.Request, model.Activity);
        var (programme, wrong) = ProgrammeIn(request, activity);
        if (wrong is not null || IsMovedTooLate(request, activity))
        {
            return DeskWords.Unreadable(wrong is null ? request.At.Words.PublishedMeanwhile : request.At.Words.ProgrammeLine(wrong));
        }

        var lastDay = HoursForm.Day(request.Line("frist"));
        if (lastDay < request.At.Site.Today && lastDay != activity?.SignUpUntil)
        {
            return DeskWords.Unreadable(request.At.Words.SignUpDayHasPassed);
        }

        if (request.Line("frist").Length > 0 && lastDay is null)
        {
            return DeskWords.Unreadable(request.At.Words.NoSuchDay);
        }

        var profile = model.Form.Bind(request) with { Picture = edit.Picture };
        var invited = request.Centres("spor").AddRange(request.Members("spor"));
        profile = profile with { Network = profile.Network ?? model.Networks.ForJoint(request, invited) };
        if (activity is not null && await AskBeforeTelling(edit, activity, ChangeIn(edit, activity, profile, programme), cancellation) is { } question)
        {
            return question;
        }

        var saved = activity is null ? await Propose(edit, profile, programme ?? [], cancellation)
            : await grains.Activity(activity.Id).Change(request.Command(), edit.Expected, ChangeIn(edit, activity, profile, programme), cancellation);
        if (saved.Succeeded && request.Has(ChangeQuestion.Answer))
        {
            return await AfterTelling(request, saved.Value.Id, cancellation);
        }

        return saved.Select(it => DeskResponse.To($"{request.At.Home}/aktiviteter/{it.Id}", StepIn(request) == default ? "lagret" : "aktivitet-publisert"));
    }

    /// <summary>The page that shows whom an edit touches; null if it touches nobody, has conflicts, or was confirmed there.</summary>
    private async Task<DeskResponse?> AskBeforeTelling(Edit edit, ActivityView activity, ActivityChange change, CancellationToken cancellation)
    {
        var request = edit.Request;
        if (!ChangeQuestion.IsDue(request))
        {
            return null;
        }

        var affected = await grains.Activity(activity.Id).AffectedBy(request.By, change, cancellation);
        return await ChangeQuestion.Ask(renderer, request, [new(activity, affected)], cancellation);
    }

    private async Task<Outcome<ActivityView>> Propose(
        Edit edit, ActivityProfile profile, ImmutableArray<ProgrammeSession> programme, CancellationToken cancellation)
    {
        var request = edit.Request;
        var format = LocationField.IsOnlineIn(request) ? ActivityFormat.Digital : request.Choice("format", ActivityFormat.Physical);
        PoolPlan seats = new(ActivitySeats.SeatsIn(request), []);
        SeatPlan plan = format == ActivityFormat.Digital ? new(null, seats, null)
            : new(seats, format == ActivityFormat.Hybrid ? PoolPlan.Unlimited : null, null);
        NewActivity once = new(request.Organisation, profile, format, TimeIn(request, null), programme, request.Centres("spor"), plan, SeatRules.Usual)
        {
            InviteMembers = request.Members("spor"),
            Meeting = request.Address("mote"),
            IsUnlisted = request.Text("synlig") == ActivityForm.WithLink,
            CertificateAfter = request.Number("bevis"),
            SignUpUntil = HoursForm.Day(request.Line("frist")),
            Then = StepIn(request),
            PictureAlt = edit.PictureAlt,
            Welcome = request.LineOrNull("mottak", NewActivityLimits.Welcome),
        };
        var activity = CourseDates.Repeat(once, request);
        return activity.Refusal ?? await grains.Activity(request.Made<ActivityId>("act")).Propose(request.Command(), activity.Value!, cancellation);
    }

    /// <summary>True if somebody published the activity while the caller gave it another time. Then the time changes together with the registrations.</summary>
    private static bool IsMovedTooLate(DeskRequest it, ActivityView? activity) => activity is { State: not ActivityState.Proposed } && it.Has("fra")
        && (it.Text("fra"), it.Text("til")) != (Field.Local(activity.Starts), Field.Local(activity.Ends));

    private static ActivityChange ChangeIn(Edit edit, ActivityView activity, ActivityProfile profile, ImmutableArray<ProgrammeSession>? programme)
    {
        var request = edit.Request;
        var time = activity.State == ActivityState.Proposed ? TimeIn(request, activity) : null;
        return new(
            profile with { Picture = profile.Picture ?? new PictureId("") }, time, programme,
            request.Centres("spor") is { IsEmpty: false } asked ? asked : null, ActivitySeats.PlanIn(request, activity), null)
        {
            InviteMembers = request.Members("spor"),
            Meeting = request.Has("mote") ? request.Address("mote") ?? "" : null,
            IsUnlisted = request.Text("synlig") == ActivityForm.WithLink,
            Then = StepIn(request),
            ErasesEarlier = request.ErasesEarlier,
            SignUpUntil = HoursForm.Day(request.Line("frist")),
            RemovesSignUpUntil = request.Line("frist").Length == 0,
            IsPlaceCorrection = ChangeQuestion.IsCorrection(request),
            PictureAlt = edit.PictureAlt,
            Welcome = request.Line("mottak", NewActivityLimits.Welcome),
            CertificateAfter = request.Number("bevis") != activity.CertificateAfter ? request.Number("bevis") ?? 0 : null,
        };
    }

    private static ActivityStep StepIn(DeskRequest request) =>
        request.Button switch { "apne" => ActivityStep.Open, "bekreft" => ActivityStep.Confirm, _ => default };

    /// <summary>Confirms the activity, opens registration, overrules a closing, records that it was held, or publishes its report.</summary>
    private async Task<DeskResponse> Move(DeskRequest it, ActivityView activity, CancellationToken cancellation)
    {
        var grain = grains.Activity(activity.Id);
        var moved = it.Button switch
        {
            "holdt" => await grain.HoldAndAsk(it.Command(), basedOn: null, counted: null, cancellation),
            "likevel" or "angre" when HoursForm.Day(it.Line("dag")) is { } day =>
                await grain.GoOn(it.Command(), day, goesOn: it.Button == "likevel", cancellation),
            "rapport" => await grain.Report(it.Command(), null, cancellation),
            "apne" or "bekreft" => await grain.Change(it.Command(), null, ActivityChange.None with { Then = StepIn(it) }, cancellation),
            _ => it.At.Words.UnknownButton,
        };
        await grains.Mailer.LookNow(cancellation);
        return moved.Succeeded ? DeskResponse.To($"{it.At.Home}/aktiviteter/{activity.Id}", "lagret") : await Show(it.With(moved.Refusal), cancellation);
    }

    private Task<DeskResponse> StartAgain(DeskRequest request, ActivityView activity, CancellationToken cancellation) =>
        StartingAgain.Propose(grains, request, activity, refused => Show(refused, cancellation), cancellation);

    /// <summary>Proposes a date, records which dates suit the organisation, or chooses one.</summary>
    private async Task<DeskResponse> ChangeDates(DeskRequest it, ActivityView activity, CancellationToken cancellation)
    {
        var grain = grains.Activity(activity.Id);
        var chosen = activity.Dates.FirstOrDefault(date => NorwegianDates.Machine(date.Starts) == it.Text("velg"));
        var changed = chosen is not null ? await grain.ChooseDate(it.Command(), chosen.Starts, cancellation)
            : it.Has("velg") ? it.At.Words.UnknownButton
            : it.Has("dato-fra") ? await grain.AddDate(it.Command(), new(it.Time("dato-fra"), it.Time("dato-til"), null), cancellation)
            : await grain.AnswerDates(
                it.Command(), it.Organisation,
                [.. activity.Dates.Select(date => date.Starts).Where(date => it.Form["passer"].Contains(NorwegianDates.Machine(date)))], cancellation);
        return changed.Succeeded ? DeskResponse.To($"{it.At.Home}/aktiviteter/{activity.Id}", "lagret") : await Show(it.With(changed.Refusal), cancellation);
    }

    private Task<DeskResponse> ShowShape(DeskRequest request, ActivityView activity, CancellationToken cancellation) =>
        Shape(request, activity, outcome: null, cancellation);

    /// <summary>Shows the result of a dry run, and applies the change after confirmation.</summary>
    private async Task<DeskResponse> ChangeShape(DeskRequest it, ActivityView activity, CancellationToken cancellation)
    {
        var change = ShapeForm.Read(it, activity);
        var isDryRun = it.Button != "gjor";
        var outcome = change.Refusal ?? await grains.Activity(activity.Id).Reshape(it.Command(), null, change.Value!, isDryRun, cancellation);
        return !outcome.Succeeded ? await Shape(it.With(outcome.Refusal), activity, null, cancellation)
            : isDryRun ? await Shape(it, activity, outcome.Value, cancellation)
            : await AfterTelling(it, activity.Id, cancellation);
    }

    /// <summary>Leads to the list of whom to ring, if there is anybody.</summary>
    private async Task<DeskResponse> AfterTelling(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var mail = await grains.Attention.Mail(request.By, request.Organisation, cancellation);
        var followUps = await grains.Activity(id).FollowUps(request.By, mail.IsAvailable, cancellation);
        var page = $"{request.At.Home}/aktiviteter/{id}";
        return DeskResponse.To(followUps.Any(it => it.Kind == FollowUpKind.Change) ? $"{page}/folk" : page, "lagret");
    }

    private async Task<ActivityView?> Find(DeskRequest it, CancellationToken cancellation) =>
        it.Id<ActivityId>() is { } id && (await grains.Activity(id).Get(it.By, cancellation)).Value is { } activity
            && activity.OrganisersAndMembers().Any(centre => centre.Id == it.Organisation) ? activity : null;

    private async Task<DeskResponse> Shape(DeskRequest it, ActivityView activity, ShapeOutcome? outcome, CancellationToken cancellation)
    {
        var people = await AffectedPeople.Of(it, activity, outcome?.Affected ?? [], cancellation);
        FormatChangeModel changing = new(activity, outcome, people, (await grains.AgendaQueries.OfActivity(activity.Id, cancellation)).OrEmpty());
        return await renderer.Desk<FormatChangePage>(it.At, changing);
    }

    /// <summary>Reads the programme, null if it is unchanged, or the line that is no part of one.</summary>
    private static (ImmutableArray<ProgrammeSession>? Programme, string? Wrong) ProgrammeIn(DeskRequest it, ActivityView? activity)
    {
        var text = it.Text("program", LongestProgramme).Trim();
        var isMoved = activity?.Starts is { } before && it.Time("fra")?.Local is { } from && from != NorwegianDates.Local(before);
        if (!it.Has("program") || (!isMoved && text == (activity is null ? "" : ProgrammeLines.Of(activity, it.At.Words))))
        {
            return (null, null);
        }

        var starts = it.Time("fra")?.Local ?? NorwegianDates.Local(activity?.Starts ?? it.At.Site.Now);
        var (sessions, wrong) = ProgrammeLines.Read(
            text, activity, starts, it.Time("til")?.Local ?? (activity?.Ends is { } ends ? NorwegianDates.Local(ends) : starts));
        return (wrong is null ? sessions : null, wrong);
    }

    /// <summary>The time or, before there is one, the year in which it will probably be.</summary>
    private static ActivityTime TimeIn(DeskRequest it, ActivityView? activity) =>
        it.Text("fra").Length > 0 || it.Text("til").Length > 0 ? new(it.Time("fra"), it.Time("til"), null)
            : new(null, null, activity?.Period ?? NorwegianDates.Local(it.At.Site.Now.AddDays(31)).Year.ToString(CultureInfo.InvariantCulture));
}
