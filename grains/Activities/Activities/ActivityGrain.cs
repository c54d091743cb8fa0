using NetworkBackend.Activities.Actions;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Deadlines;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Removals;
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
    RegistrationWebhooks registrationWebhooks,
    AgendaSourcesCopy agenda,
    FollowUpRows followUps,
    MailAvailability mail,
    LastRestore lastRestore,
    TimeProvider clock
) : ScheduledGrain<Activity, ActivityEvent>(journal, clock), IActivityGrain
{
    private StoredText? _reason;

    private ActivityId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextAutomaticChangeAt;

    public async Task<Outcome<ActivityView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckVisible(by) is { } refusal ? refusal : await BuildView(current, by, cancellation);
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

    public async Task<Outcome<ActivityView>> GetWithScheduleHistory(Caller by, CancellationToken cancellation)
    {
        var outcome = await Get(by, cancellation);
        return await outcome.Then(async it =>
            it with
            {
                ScheduleHistory = await LoadScheduleHistory(Committed, cancellation),
            }
        );
    }

    public async Task<Outcome<ActivityAccess>> GetAccess(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        var ownRegistrations = await registrants.FindOwnRegistrations(Id, by, cancellation);
        return Committed.StatusForCaller(by, ownRegistrations, Clock.Now());
    }

    protected override async Task RecordDueEvents(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        var now = Clock.Now();
        await RenewUnsentOffers(now, cancellation);
        var command = Command.Internal(Caller.System, $"{Id}:due@{Journal.LastCommit.Version}") with
        {
            IsExpiry = true,
        };
        var expected = RegistrantErasure.Of(Committed.ApplyDueChanges(now));
        var messages = expected.ErasesEverybody ? await TextHistory.FindMessages(cancellation) : [];
        await Execute(
            command,
            it => DueChanges.ApplyAndErase(Id, it, expected, messages, now),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
    }

    /// <summary>
    /// Also releases the seats of people who were erased since the last call: their erasure sets a deadline of the
    /// activity.
    /// </summary>
    async Task IHasDeadlines.RunDueWork(CancellationToken cancellation)
    {
        await RunDueWork(cancellation);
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
        await Execute(
            Command.Internal(Caller.System, $"{Id}:erased@{version}"),
            it => it.Bookings.ReleaseSeatsOfErased(erased, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        await store.Write(
            RegistrantErasureStatements.ResetDeadline(Journal.Stream, NextDeadline),
            Clock.Now(),
            cancellation
        );
    }

    /// <summary>Every decision passes here, so none can change a seat unreported, or a place unmarked.</summary>
    protected override async Task<Outcome<Versioned<Activity>>> AppendDecision(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        var outcome = await base.AppendDecision(
            command,
            it => RegistrationChanges.AddToDecision(Id, ErasablePlaces.MarkChanges(it, decide(it))),
            options,
            cancellation
        );

        // Organisers' changes can queue mail to participants, which must not wait for the outbox as well.
        var waitsForOutbox = options.HasFlag(CommandOptions.WaitsForOutbox);
        if (waitsForOutbox && outcome is { Succeeded: true, Value.State.Seats.All.IsEmpty: false })
        {
            WakeMailer();
        }

        return outcome;
    }

    /// <summary>The path of organisers' commands. Sign-ups have their own, which looks nothing up.</summary>
    /// <param name="checks">Given by a command that names organisations, or whose decision needs the venues.</param>
    private async Task<Outcome<ActivityView>> ExecuteAsOrganiser(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation,
        OrganiserCommandChecks? checks = null,
        CommandOptions options = CommandOptions.None,
        ErasureSearch<Activity, ActivityEvent>? erasure = null
    )
    {
        checks ??= await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await Execute(
            command,
            it => checks.EnforceAndAddNotifications(it, decide(it), Clock.Now()),
            BuildView,
            cancellation,
            options | CommandOptions.WaitsForOutbox,
            erasure
        );
    }

    private async Task<ActivityView> BuildView(Versioned<Activity> current, Caller by, CancellationToken cancellation)
    {
        var reason = await LoadReasonText(current.State, cancellation);
        return ActivityViews.Of(Id, current.State, reason, by);
    }

    /// <summary>Reads what the checks need of other grains, also about organisations that a command names.</summary>
    private async Task<OrganiserCommandChecks> LoadOrganiserCommandChecks(
        Caller by,
        OrganisationId[] namedIds,
        CancellationToken cancellation
    )
    {
        var activity = Committed;
        OrganisationId[] centres = [activity.Owner, .. activity.CoOrganiserConsents.Select(it => it.Id), .. namedIds];
        var closed = await GrainFactory.ClosedAmong(centres, by, cancellation);
        var networks = await LoadNetworksOpenTo(by, activity, cancellation);
        return new(by, closed, networks, await LoadVenueLookup(cancellation));
    }

    protected override Task Deliver(long version, string message) => outbox.Deliver(Id, Journal, version, message);

    private async Task<ImmutableArray<PastScheduleChange>> LoadScheduleHistory(
        Activity activity,
        CancellationToken cancellation
    )
    {
        if (activity.FormatChanges.IsEmpty)
        {
            return [];
        }

        string[] hashes = [.. activity.FormatChanges.Select(it => it.ReasonHash).Distinct()];
        var reasons = await store.ReadTexts(Journal.Stream, hashes, cancellation);
        return
        [
            .. from change in activity.FormatChanges
            select new PastScheduleChange(change.To, change.At, reasons.GetValueOrDefault(change.ReasonHash)?.Body),
        ];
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
