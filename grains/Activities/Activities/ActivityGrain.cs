using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using Orleans.Concurrency;

namespace NetworkBackend.Activities;

/// <summary>Reentrant, so that registrations that arrive during a commit join the next one. Each decision is one synchronous step on immutable state.</summary>
[GrainType("activity"), Reentrant]
internal sealed partial class ActivityGrain(
    IJournal<Activity, ActivityEvent> journal, IEventStore store, Registrants registrants, ActivityOutbox outbox,
    AgendaSourcesCopy agenda, FollowUpRows followUps, TimeProvider clock)
    : ScheduledGrain<Activity, ActivityEvent>(journal, clock), IActivityGrain
{
    private StoredText? _reason;

    private ActivityId Id => new(IdText);

    protected override DateTimeOffset? NextDue => Journal.Durable.State.NextDue;

    public async Task<Outcome<ActivityView>> Propose(Command command, NewActivity activity, CancellationToken cancellation)
    {
        if (await Missing(command.By, activity.Profile.Picture, activity.Profile.Offering, cancellation) is { } missing)
        {
            return missing;
        }

        activity = activity with
        {
            Profile = activity.Profile with { Picture = PictureOf(activity.Profile.Picture), Questions = activity.Profile.QuestionsAfter(null) },
        };
        var context = await ContextFor(activity.Profile, [.. activity.Organisers, activity.Owner], activity.Programme, cancellation);
        var members = await GrainFactory.MembersAmong([activity.Owner, .. activity.InviteMembers], cancellation);
        context = context with { NotCentres = context.NotCentres.RemoveAll(it => it == activity.Owner && members.Contains(it)) };
        context = context with { IsOfMember = members.Contains(activity.Owner) };
        var open = context.IsOfMember ? await GrainFactory.NetworkQueries.OpenTo(activity.Owner, cancellation) : [];
        var alt = await AltTextChange.Find(GrainFactory, command.By, activity.Profile.Picture, activity.PictureAlt, cancellation);
        var noHouse = await MissingHouse(activity.Profile.Location, cancellation);
        var outcome = await UnlessClosed(
            command, [activity.Owner, .. activity.Organisers, .. activity.Profile.Partners.Select(it => it.Id)],
            Decide, cancellation);
        await alt.Announce(outcome.Succeeded);
        return outcome;

        Decision<ActivityEvent> Decide(Activity none)
        {
            var decision = none.Propose(command.By, activity, context, Clock.Now()).Unless(noHouse);
            decision = none.Inviting(decision, activity.InviteMembers, members);
            return alt.AddTo(none.WithinNetwork(decision, command.By, open), Clock.Now());
        }
    }

    public async Task<Outcome<ActivityView>> Get(Caller by, CancellationToken cancellation)
    {
        await Journal.Settled(cancellation);
        ForgetIfUnknown();
        var it = Journal.Durable.State;
        return it.Hidden(by) is { } hidden ? hidden : ActivityViews.Of(Id, it, await Reason(it, cancellation), by);
    }

    public async Task<Outcome<ActivityAccount>> Account(Caller by, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        var it = Journal.Durable.State;
        if (it.Hidden(by) is { } hidden)
        {
            return hidden;
        }

        var reasons = it.Shapes.IsEmpty ? ImmutableDictionary<string, StoredText>.Empty
            : await store.ReadTexts(Journal.Stream, [.. it.Shapes.Select(shape => shape.ReasonHash).Distinct()], cancellation);
        return new ActivityAccount(
            ActivityViews.Of(Id, it, await Reason(it, cancellation), by),
            [.. it.Shapes.Select(shape => new PastShape(shape.To, shape.At, reasons.GetValueOrDefault(shape.ReasonHash)?.Body))]);
    }

    public async Task<Outcome<ActivityView>> Change(Command command, long? basedOn, ActivityChange change, CancellationToken cancellation)
    {
        if (await Missing(
            command.By, change.Fields?.Picture ?? change.Profile?.Picture, change.Fields?.Offering ?? change.Profile?.Offering, cancellation) is { } missing)
        {
            return missing;
        }

        var now = Journal.Durable.State.Facts?.Profile;
        if (change.Profile is { } profile)
        {
            change = change with
            {
                Profile = profile with { Picture = PictureOf(profile.Picture ?? now?.Picture), Questions = profile.QuestionsAfter(now?.Questions) },
            };
        }

        var context = await ContextFor(change.ProfileFrom(now), change.Organisers ?? [], change.Programme ?? [], cancellation);
        context = context with { Surroundings = await CurrentSurroundings(cancellation) };
        var noHouse = await MissingHouse(change.ProfileFrom(now)?.Location, cancellation);
        var members = await GrainFactory.MembersAmong(change.InviteMembers, cancellation);
        var open = await OpenNetworks(cancellation);
        OrganisationId[] beginning = change.Then == ActivityStep.None ? [] : [.. Journal.Durable.State.Organisers];
        var closed = await GrainFactory.ClosedAmong(
            [.. beginning, .. change.Organisers ?? [], .. (change.ProfileFrom(now)?.Partners ?? []).Select(it => it.Id)], command.By, cancellation);
        var picture = (change.ProfileFrom(now) ?? now)?.Picture;
        var alt = await AltTextChange.Find(GrainFactory, command.By, picture, change.PictureAlt, cancellation);
        var outcome = change.ErasesEarlier ? await EraseEarlier(command, Decide, ErasedTexts.AfterCorrection, cancellation)
            : await Shown(command, Decide, AppendExtras.None, cancellation);
        await alt.Announce(outcome.Succeeded);
        return outcome;

        Decision<ActivityEvent> Decide(Activity activity)
        {
            var decision = activity
                .WithoutClosed(activity.Change(command.By, basedOn, change, context, Clock.Now()), [.. closed.Intersect(beginning)])
                .UnlessClosed(closed, activity.Joining)
                .Unless(noHouse);
            decision = activity.Inviting(decision, change.InviteMembers, members);
            decision = activity.WithinNetwork(decision, command.By, open);
            decision = activity.WithNotices(decision, command.By, context.Surroundings, Clock.Now(), change.IsPlaceCorrection);
            return alt.AddTo(decision, Clock.Now());
        }
    }

    public Task<Outcome<ActivityView>> Accept(Command command, OrganisationId centre, CancellationToken cancellation) =>
        UnlessClosed(command, [centre], it => it.AsMember(it.Accept(command.By, centre), centre, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> Acknowledge(Command command, OrganisationId centre, long revision, CancellationToken cancellation) =>
        Shown(command, it => it.Acknowledge(command.By, centre, revision), AppendExtras.None, cancellation);

    public Task<Outcome<ActivityView>> AddDate(Command command, ActivityTime time, CancellationToken cancellation) =>
        Shown(command, it => it.AddDate(command.By, time), AppendExtras.None, cancellation);

    public Task<Outcome<ActivityView>> ChooseDate(Command command, DateTimeOffset starts, CancellationToken cancellation) =>
        Shown(command, it => it.ChooseDate(command.By, starts, Clock.Now()), AppendExtras.None, cancellation);

    public Task<Outcome<ActivityView>> AnswerDates(
        Command command, OrganisationId centre, ImmutableArray<DateTimeOffset> suiting, CancellationToken cancellation) =>
        Shown(command, it => it.AnswerDates(command.By, centre, suiting), AppendExtras.None, cancellation);

    public async Task<Outcome<ActivityView>> Leave(Command command, OrganisationId centre, CancellationToken cancellation)
    {
        var surroundings = await CurrentSurroundings(cancellation);
        return await Shown(
            command, it => it.WithNotices(it.AsMember(it.Leave(command.By, centre), centre, Clock.Now()), command.By, surroundings, Clock.Now()),
            AppendExtras.None, cancellation);
    }

    public Task<Outcome<ActivityView>> Confirm(Command command, long? basedOn, CancellationToken cancellation) =>
        Begin(command, it => it.Confirm(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> ConfirmQuietly(Command command, long? basedOn, CancellationToken cancellation) =>
        Begin(command, it => it.Confirm(command.By, basedOn, Clock.Now(), isQuiet: true), cancellation);

    public Task<Outcome<ActivityView>> Open(Command command, long? basedOn, CancellationToken cancellation) =>
        Begin(command, it => it.Open(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> Hold(Command command, long? basedOn, CancellationToken cancellation) =>
        Shown(command, it => it.Hold(command.By, basedOn, Clock.Now()), Thanks(), cancellation);

    public Task<Outcome<ActivityView>> HoldCounted(Command command, long? basedOn, HeadCount counted, CancellationToken cancellation) =>
        Shown(command, it => it.Hold(command.By, basedOn, Clock.Now(), counted), Thanks(), cancellation);

    public Task<Outcome<ActivityView>> HoldAndAsk(Command command, long? basedOn, HeadCount? counted, CancellationToken cancellation) =>
        Shown(command, it => it.Hold(command.By, basedOn, Clock.Now(), counted, asksParticipants: true), Thanks(), cancellation);

    public Task<Outcome<ActivityView>> Report(Command command, long? basedOn, CancellationToken cancellation) =>
        Shown(command, it => it.Report(command.By, basedOn, Clock.Now()), AppendExtras.None, cancellation);

    public async Task<Outcome<ShapeOutcome>> Reshape(Command command, long? basedOn, ShapeChange change, bool isDryRun, CancellationToken cancellation)
    {
        var (written, refusal) = NormalisedText.Of(change.Reason);
        if (written is null)
        {
            return refusal!;
        }

        var reason = WrittenText.Of("", written.Text.Trim());
        var closed = await GrainFactory.ClosedAmong([Journal.Durable.State.Owner], command.By, cancellation);
        var surroundings = await CurrentSurroundings(cancellation);
        var noHouse = await MissingHouse(change.Location, cancellation);
        Decision<ActivityEvent> Decide(Activity activity)
        {
            var reshaped = activity.Reshape(command.By, basedOn, change with { Reason = reason.Body }, reason.Hash, Clock.Now(), surroundings)
                .UnlessClosed(closed, activity.Joining)
                .Unless(noHouse);
            reshaped = activity.WithinNetwork(reshaped, command.By, open: []);
            return activity.WithNotices(reshaped, command.By, surroundings, Clock.Now());
        }

        if (isDryRun)
        {
            var (before, decision) = (Journal.Durable.State, Decide(Journal.Durable.State));
            return decision.Refusal is { } no ? no
                : Outcome(before, decision.Events.Aggregate(before, (it, next) => it.With(next)), reason.Body, command.By, true)
                    with { Affected = AffectedIn(decision.Events) };
        }

        var was = Journal.Durable.State;
        var outcome = await Record(
            command,
            it =>
            {
                was = it;
                return Decide(it);
            },
            AppendExtras.None with { Texts = [reason] }, cancellation);
        await DispatchSoon(outcome, cancellation);
        return outcome.Select(it => Outcome(outcome.Replayed ? it.State : was, it.State, reason.Body, command.By, false));
    }

    protected override async Task HandleDue(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        var now = Clock.Now();
        Command command = new(Caller.System, $"{Id}:due@{Journal.Durable.Version}", "") { IsExpiry = true };
        var erased = RegistrantErasure.Of(Journal.Durable.State.Due(now));
        var messages = erased.IsOfAll ? await DeleteMessages(cancellation) : [];

        // A change since the check can have moved a deadline. Then the next call handles it.
        await Record(
            command, it => it.Due(now) is var due && RegistrantErasure.Of(due).IsSameAs(erased) ? due : Decision.AlreadySo,
            new([], [.. erased.Statements(Id), .. messages], true), cancellation);
    }

    /// <summary>Also releases the seats of people who were erased since the last call: their erasure sets a deadline of the activity.</summary>
    async Task IActsWhenDue.Act(CancellationToken cancellation)
    {
        await Act(cancellation);
        if (!await registrants.HasErased(Journal.Stream, cancellation))
        {
            return;
        }

        // First the registrations, then the people: whoever registers meanwhile is in neither list.
        var (activity, version) = Journal.Durable;
        var registered = activity.Seats.All.Values.Where(it => it.State != RegistrationState.Cancelled).Select(it => it.Id);
        ImmutableArray<RegistrationId> erased = [.. registered.Except(await registrants.Known(Id, cancellation))];
        await Record(
            new(Caller.System, $"{Id}:erased@{version}", ""), it => it.Release(erased, Clock.Now()), AppendExtras.Silent, cancellation);
        await store.Write(Registrants.Released(Journal.Stream, NextDue), Clock.Now(), cancellation);
    }

    public Task<bool> Tell(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public Task<bool> RefreshAnnouncement(CancellationToken cancellation) => outbox.Refresh(Id, Journal, cancellation);

    private ShapeOutcome Outcome(Activity before, Activity after, string reason, Caller by, bool isDryRun)
    {
        var concerned = before.Seats.All.Values.Where(it => it.TakesPart)
            .Select(it => (Was: it, Is: after.Seats.Find(it.Id)!)).ToArray();
        var changed = concerned.Where(it => (it.Was.State, it.Was.Mode) != (it.Is.State, it.Is.Mode)
            || (it.Is.ChooseUntil is not null && it.Is.ChooseUntil != it.Was.ChooseUntil)).ToArray();
        return new(
            ActivityViews.Of(Id, after, reason, by), concerned.Length - changed.Length, changed.Count(it => it.Is.ChooseUntil is not null),
            changed.Select(it => it.Is.ChooseUntil).Max(),
            [.. changed.Select(it => new ShapeConsequence(it.Is.Id, it.Was.State, it.Was.Mode, it.Is.State, it.Is.Mode, it.Is.ChooseUntil is not null))],
            isDryRun);
    }

    private async Task<Outcome<ActivityView>> Shown(
        Command command, Func<Activity, Decision<ActivityEvent>> decide, AppendExtras extras, CancellationToken cancellation) =>
        await Shown(await Record(command, decide, extras, cancellation), command.By, cancellation);

    private async Task<Outcome<ActivityView>> Shown(Outcome<Versioned<Activity>> outcome, Caller by, CancellationToken cancellation)
    {
        await DispatchSoon(outcome, cancellation);
        var reason = outcome.Succeeded ? await Reason(outcome.Value.State, cancellation) : null;
        return outcome.Select(it => ActivityViews.Of(Id, it.State, reason, by));
    }

    private async Task<Outcome<ActivityView>> UnlessClosed(
        Command command, OrganisationId[] named, Func<Activity, Decision<ActivityEvent>> decide, CancellationToken cancellation)
    {
        var closed = await GrainFactory.ClosedAmong(named, command.By, cancellation);
        return await Shown(command, it => decide(it).UnlessClosed(closed, it.Joining), AppendExtras.None, cancellation);
    }

    /// <summary>Makes the activity public, or opens it. A closed owner cannot, and co-organisers that were closed meanwhile are left behind.</summary>
    private async Task<Outcome<ActivityView>> Begin(Command command, Func<Activity, Decision<ActivityEvent>> decide, CancellationToken cancellation)
    {
        var closed = await GrainFactory.ClosedAmong(Journal.Durable.State.Organisers, command.By, cancellation);
        var open = await OpenNetworks(cancellation);
        Decision<ActivityEvent> Decide(Activity activity) => activity.WithinNetwork(decide(activity), command.By, open);
        return await Shown(command, it => it.WithoutClosed(Decide(it), closed).UnlessClosed(closed, it.Joining), AppendExtras.None, cancellation);
    }

    /// <summary>Called after changes by organisers only, so that registrations never wait for the delivery of messages.</summary>
    private Task DispatchSoon(Outcome<Versioned<Activity>> outcome, CancellationToken cancellation)
    {
        if (outcome is { Succeeded: true, Value.State.Seats.All.IsEmpty: false })
        {
            SendMailSoon();
        }

        return outcome.Succeeded ? outbox.DispatchSoon(Id, Journal, cancellation) : Task.CompletedTask;
    }

    /// <summary>The text of the reason for the last format or schedule change.</summary>
    private async Task<string?> Reason(Activity of, CancellationToken cancellation)
    {
        if (of.ReasonHash is { } hash && _reason?.Hash != hash)
        {
            _reason = (await store.ReadTexts(Journal.Stream, [hash], cancellation)).GetValueOrDefault(hash);
        }

        return of.ReasonHash is null ? null : _reason?.Body;
    }

    private async Task<ActivityContext> ContextFor(
        ActivityProfile? profile, IReadOnlyCollection<OrganisationId> centres, IReadOnlyCollection<ProgrammeSession> programme, CancellationToken cancellation)
    {
        OrganisationId[] named = [
            .. (profile?.Partners ?? []).Select(it => it.Id).Concat(
                programme.SelectMany(it => it.Speakers).Select(it => it.Organisation).OfType<OrganisationId>()).Distinct()];
        return new(
            centres.Count == 0 ? [] : await GrainFactory.CentreQueries.Missing([.. centres.Distinct()], cancellation),
            named.Length == 0 ? [] : await GrainFactory.MemberQueries.Missing([.. named], cancellation),
            profile?.Network is not { } network || (await GrainFactory.NetworkQueries.Missing([network], cancellation)).IsEmpty);
    }

    /// <summary>An empty id removes the picture.</summary>
    private static PictureId? PictureOf(PictureId? picture) => picture is { Value.Length: > 0 } ? picture : null;

    /// <summary>Says which new picture or offering does not exist, or is not for the caller.</summary>
    private async Task<Refusal?> Missing(Caller by, PictureId? named, OfferingId? of, CancellationToken cancellation) =>
        named is { Value.Length: > 0 } picture && picture != Journal.Durable.State.Facts?.Profile.Picture
            && ((await GrainFactory.Picture(picture).Get(cancellation)).Value is not { } found || !by.MayEditFor(found.Owner)) ? ActivityRefusals.NoSuchPicture
        : of is { } offering && offering != Journal.Durable.State.Facts?.Profile.Offering
            && !(await GrainFactory.Offering(offering).Get(by, cancellation)).Succeeded ? ActivityRefusals.NoSuchOffering
        : null;
}
