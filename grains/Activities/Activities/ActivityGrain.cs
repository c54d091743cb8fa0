using NetworkBackend.Activities.Actions;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Calendars;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Activities;

/// <summary>Holds an activity: its description, days, organisers, seats and waiting list.</summary>
/// <remarks>
/// Reentrant, so that registrations that arrive during a commit join the next one.
/// Each decision is one synchronous step on immutable state.
/// </remarks>
[GrainType("activity"), Reentrant]
internal sealed partial class ActivityGrain(
    IJournal<Activity, ActivityEvent> journal,
    IEventStore store,
    Registrants registrants,
    ActivityOutbox outbox,
    AgendaSourcesCopy agenda,
    FollowUpRows followUps,
    MailAvailability mail,
    TimeProvider clock
) : ScheduledGrain<Activity, ActivityEvent>(journal, clock), IActivityGrain
{
    private StoredText? _reason;

    private ActivityId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextAutomaticChangeAt;

    public async Task<Outcome<ActivityView>> Propose(
        Command command,
        NewActivity activity,
        CancellationToken cancellation
    )
    {
        var profile = activity.Profile;
        var references = await LookUpPictureAndOffering(command.By, profile.Picture, profile.Offering, cancellation);
        if (Activity.CheckPictureAndOfferingExist(references) is { } refusal)
        {
            return refusal;
        }

        profile = profile with { Picture = PictureOrNull(profile.Picture), Questions = profile.QuestionsAfter(null) };
        activity = activity with { Profile = profile };
        var (context, checks) = await LoadProposalContext(command.By, activity, cancellation);
        var outcome = await RecordOrganiserCommand(
            command,
            checks,
            it => it.Propose(command.By, activity, context, Clock.Now()),
            cancellation
        );
        await context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;
    }

    public async Task<Outcome<ActivityView>> Get(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var activity = Committed;
        return activity.CheckVisible(by) is { } refusal
            ? refusal
            : ActivityViews.Of(Id, activity, await LoadReasonText(activity, cancellation), by);
    }

    public async Task<Outcome<ActivityView>> GetWithActions(Caller by, CancellationToken cancellation)
    {
        var outcome = await Get(by, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome;
        }

        var activity = Committed;
        var checks = await LoadOrganiserCommandChecks(by, [], cancellation);
        AllowedActivityActions allowed = new(activity, checks, Clock.Now());
        return outcome.Value with { Actions = allowed.List(), CancellableDays = allowed.ListCancellableDays() };
    }

    public async Task<Outcome<ActivityAccount>> Account(Caller by, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        var activity = Committed;
        if (activity.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        string[] hashes = [.. activity.Shapes.Select(it => it.ReasonHash).Distinct()];
        var reasons = hashes is []
            ? ImmutableDictionary<string, StoredText>.Empty
            : await store.ReadTexts(Journal.Stream, hashes, cancellation);
        var view = ActivityViews.Of(Id, activity, await LoadReasonText(activity, cancellation), by);
        var shapes = activity.Shapes.Select(shape => new PastShape(
            shape.To,
            shape.At,
            reasons.GetValueOrDefault(shape.ReasonHash)?.Body
        ));
        return new ActivityAccount(view, [.. shapes]);
    }

    public Task<Outcome<ActivityView>> Accept(Command command, OrganisationId centre, CancellationToken cancellation) =>
        RecordAcceptanceOrDecline(command, centre, agrees: true, cancellation);

    public Task<Outcome<ActivityView>> Acknowledge(
        Command command,
        OrganisationId centre,
        long revision,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.AcknowledgeReshape(command.By, centre, revision), cancellation);

    public Task<Outcome<ActivityView>> AddDate(Command command, ActivityTime time, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.AddProposedDate(command.By, time), cancellation);

    public Task<Outcome<ActivityView>> ChooseDate(
        Command command,
        DateTimeOffset starts,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.ChooseProposedDate(command.By, starts, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> AnswerDates(
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.RecordSuitableDates(command.By, centre, suiting), cancellation);

    public Task<Outcome<ActivityView>> Leave(Command command, OrganisationId centre, CancellationToken cancellation) =>
        RecordAcceptanceOrDecline(command, centre, agrees: false, cancellation);

    public async Task<Refusal?> AnswerMention(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordOrganiserCommand(
            command,
            it => it.AnswerAsPartnerOrHost(command.By, organisation, agrees, Clock.Now()),
            cancellation
        );
        return outcome.Refusal;
    }

    public Task<Outcome<ActivityView>> Confirm(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.Confirm(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> ConfirmQuietly(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(
            command,
            it => it.Confirm(command.By, basedOn, Clock.Now(), isQuiet: true),
            cancellation
        );

    public Task<Outcome<ActivityView>> Open(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.OpenRegistration(command.By, basedOn, Clock.Now()), cancellation);

    public async Task<Outcome<ActivityView>> GoOn(
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await RecordOrganiserCommand(
            command,
            checks,
            it => it.OverruleClosing(command.By, day, goesOn, checks.Venues, Clock.Now()),
            cancellation
        );
    }

    public Task<Outcome<ActivityView>> Hold(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.MarkAsHeld(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> HoldCounted(
        Command command,
        long? basedOn,
        HeadCount counted,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.MarkAsHeld(command.By, basedOn, Clock.Now(), counted), cancellation);

    public Task<Outcome<ActivityView>> HoldAndAsk(
        Command command,
        long? basedOn,
        HeadCount? counted,
        CancellationToken cancellation
    ) =>
        RecordOrganiserCommand(
            command,
            it => it.MarkAsHeld(command.By, basedOn, Clock.Now(), counted, asksParticipants: true),
            cancellation
        );

    public Task<Outcome<ActivityView>> Report(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.MarkAsReported(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> SaveReport(Command command, ReportStep report, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.SaveReport(command.By, report, Clock.Now()), cancellation);

    public async Task<Outcome<ShapeOutcome>> Reshape(
        Command command,
        long? basedOn,
        ShapeChange change,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(change.Reason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        var isVenueMissing = await IsVenueMissing(change.Location, cancellation);
        var before = Committed;
        change = change with { Reason = reason.Body };
        if (isDryRun)
        {
            var decision = checks.EnforceAndAddNotifications(before, Decide(before), Clock.Now());
            if (decision.Refusal is not null)
            {
                return decision.Refusal;
            }

            var preview = ShapeOutcomeOf(before, before.With(decision.Events), reason.Body, command.By, isDryRun);
            return preview with { Affected = await AffectedParticipants(decision.Events, cancellation) };
        }

        var extras = AppendExtras.None with { Texts = [reason] };
        var outcome = await RecordWithCommandChecks(command, checks, Decide, extras, cancellation);
        await DispatchOutboxWithBriefWait(outcome, cancellation);
        return outcome.Select(after =>
            ShapeOutcomeOf(
                outcome.Replayed ? after.State : before,
                after.State,
                reason.Body,
                command.By,
                isDryRun: false
            )
        );

        Decision<ActivityEvent> Decide(Activity activity)
        {
            before = activity;
            return activity.Reshape(
                command.By,
                basedOn,
                change,
                reason.Hash,
                Clock.Now(),
                checks.Venues,
                isVenueMissing
            );
        }
    }

    protected override async Task RecordDueEvents(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        var now = Clock.Now();
        await RenewUnsentOffers(now, cancellation);
        Command command = new(Caller.System, $"{Id}:due@{Journal.LastCommit.Version}", "") { IsExpiry = true };
        var erased = RegistrantErasure.Of(Committed.ApplyDueChanges(now));
        var messages = erased.ErasesEverybody ? await StatementsToDeleteMessages(cancellation) : [];
        AppendExtras extras = new(Texts: [], [.. erased.ToStatements(Id), .. messages], SkipsEmptyCommand: true);
        await Record(command, Decide, extras, cancellation);

        // A change since the check can have moved a deadline. Then the next call handles it.
        Decision<ActivityEvent> Decide(Activity activity)
        {
            var due = activity.ApplyDueChanges(now);
            return RegistrantErasure.Of(due).IsSameAs(erased) ? due : Decision.AlreadySo;
        }
    }

    /// <summary>
    /// Also releases the seats of people who were erased since the last call: their erasure sets a deadline of the
    /// activity.
    /// </summary>
    async Task IActsWhenDue.Act(CancellationToken cancellation)
    {
        await Act(cancellation);
        if (!await registrants.HasUnreleasedErasure(Journal.Stream, cancellation))
        {
            return;
        }

        // First the registrations, then the people: whoever registers meanwhile is in neither list.
        var (activity, version) = Journal.LastCommit;
        var registered = activity
            .Seats.All.Values.Where(it => it.State != RegistrationState.Cancelled)
            .Select(it => it.Id);
        ImmutableArray<RegistrationId> erased =
        [
            .. registered.Except(await registrants.RegistrationsNotErased(Id, cancellation)),
        ];
        await Record(
            new Command(Caller.System, $"{Id}:erased@{version}", ""),
            it => it.ReleaseSeatsOfErased(erased, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        await store.Write(
            RegistrantErasureStatements.ResetDeadline(Journal.Stream, NextDeadline),
            Clock.Now(),
            cancellation
        );
    }

    public Task<bool> Tell(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public Task<bool> RefreshAnnouncement(CancellationToken cancellation) =>
        outbox.RefreshAnnouncementText(Id, Journal, cancellation);

    public Task<ImmutableArray<UpdateView>> Announcements(Caller by, CancellationToken cancellation) =>
        outbox.LoadAnnouncements(Id, Committed, by, cancellation);

    private ShapeOutcome ShapeOutcomeOf(Activity before, Activity after, string reason, Caller by, bool isDryRun)
    {
        var concerned = before
            .Seats.All.Values.Where(it => it.IsSeatedOrWaiting)
            .Select(it => (Before: it, After: after.Seats.FindRegistration(it.Id)!))
            .ToArray();
        var changed = concerned.Where(it => HasChanged(it.Before, it.After)).ToArray();
        return new(
            ActivityViews.Of(Id, after, reason, by),
            concerned.Length - changed.Length,
            changed.Count(it => it.After.ChooseUntil is not null),
            changed.Select(it => it.After.ChooseUntil).Max(),
            [.. changed.Select(it => ConsequenceOf(it.Before, it.After))],
            isDryRun
        );

        static bool HasChanged(Registration before, Registration after) =>
            (before.State, before.Mode) != (after.State, after.Mode)
            || (after.ChooseUntil is not null && after.ChooseUntil != before.ChooseUntil);

        static ShapeConsequence ConsequenceOf(Registration before, Registration after) =>
            new(after.Id, before.State, before.Mode, after.State, after.Mode, after.ChooseUntil is not null);
    }

    private async Task<Outcome<ActivityView>> RecordAcceptanceOrDecline(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await RecordOrganiserCommand(
            command,
            checks,
            it => it.AnswerInAllRoles(command.By, organisation, agrees, checks.Venues, Clock.Now()),
            cancellation
        );
    }

    /// <summary>The path of organisers' commands. Sign-ups have their own, which looks nothing up.</summary>
    private async Task<Outcome<ActivityView>> RecordOrganiserCommand(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    ) =>
        await RecordOrganiserCommand(
            command,
            await LoadOrganiserCommandChecks(command.By, [], cancellation),
            decide,
            cancellation
        );

    private async Task<Outcome<ActivityView>> RecordOrganiserCommand(
        Command command,
        OrganiserCommandChecks checks,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordWithCommandChecks(command, checks, decide, AppendExtras.None, cancellation);
        return await DispatchOutboxAndBuildView(outcome, command.By, cancellation);
    }

    private Task<Outcome<Versioned<Activity>>> RecordWithCommandChecks(
        Command command,
        OrganiserCommandChecks checks,
        Func<Activity, Decision<ActivityEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    ) => Record(command, it => checks.EnforceAndAddNotifications(it, decide(it), Clock.Now()), extras, cancellation);

    /// <summary>Reads what the checks need of other grains, also about organisations that a command names.</summary>
    private async Task<OrganiserCommandChecks> LoadOrganiserCommandChecks(
        Caller by,
        OrganisationId[] namedIds,
        CancellationToken cancellation
    )
    {
        var activity = Committed;
        OrganisationId[] centres = [activity.Owner, .. activity.Others.Select(it => it.Id), .. namedIds];
        var closed = await GrainFactory.ClosedAmong(centres, by, cancellation);
        return new(by, closed, await OpenNetworks(by, cancellation), await LoadVenueLookup(cancellation));
    }

    private async Task<Outcome<ActivityView>> DispatchOutboxAndBuildView(
        Outcome<Versioned<Activity>> outcome,
        Caller by,
        CancellationToken cancellation
    )
    {
        await DispatchOutboxWithBriefWait(outcome, cancellation);
        var reason = outcome.Succeeded ? await LoadReasonText(outcome.Value.State, cancellation) : null;
        return outcome.Select(it => ActivityViews.Of(Id, it.State, reason, by));
    }

    /// <summary>
    /// Called after changes by organisers only, so that registrations never wait for the delivery of messages.
    /// </summary>
    private Task DispatchOutboxWithBriefWait(Outcome<Versioned<Activity>> outcome, CancellationToken cancellation)
    {
        if (outcome is { Succeeded: true, Value.State.Seats.All.IsEmpty: false })
        {
            WakeMailer();
        }

        return outcome.Succeeded ? outbox.DispatchWithBriefWait(Id, Journal, cancellation) : Task.CompletedTask;
    }

    /// <summary>The text of the reason for the last format or schedule change.</summary>
    private async Task<string?> LoadReasonText(Activity activity, CancellationToken cancellation)
    {
        if (activity.ReasonHash is { } hash && _reason?.Hash != hash)
        {
            _reason = (await store.ReadTexts(Journal.Stream, [hash], cancellation)).GetValueOrDefault(hash);
        }

        return activity.ReasonHash is null ? null : _reason?.Body;
    }
}
