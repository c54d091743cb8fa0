using System.Collections.Immutable;
using NetworkBackend.Activities.Access;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>
/// Registration of participants. What people do with their own registration is recorded anonymously: only a separate table, outside the journal, links a
/// registration to a person. For other callers than the registrant and organisers, an existing registration returns the same as one that does not exist.
/// </summary>
internal sealed partial class ActivityGrain
{
    private const int PageOfEvents = 500;

    /// <summary>The persons with a registration in progress.</summary>
    private readonly Dictionary<PersonId, Task> _coming = [];

    public async Task<Outcome<RegistrationView>> Register(Command command, NewRegistration registration, CancellationToken cancellation)
    {
        var isForOther = registration.Person is not null && registration.Person != command.By.Person;
        if (isForOther && !IsOrganiser(command.By))
        {
            // Refuse before any look-up about the person, so that neither the response nor its duration reveals whether they exist.
            ForgetIfUnknown();
            return Journal.Durable.State.Hidden(command.By) ?? NotEvenReading(command.By, ActivityRefusals.ForOthers);
        }

        if ((registration.Person ?? command.By.Person) is not { } person || (isForOther && !await GrainFactory.Person(person).IsKnown(cancellation)))
        {
            ForgetIfUnknown();
            return Journal.Durable.State.Hidden(command.By) ?? (isForOther ? ActivityRefusals.NoSuchPerson : ActivityRefusals.NeedsAPerson);
        }

        return await OneAtATime(person, async () => await Register(
            command, person, isForOther, registration, cancellation,
            repeats: isForOther ? await FirstAmong(await registrants.Of(Id, person, cancellation), command.By, cancellation) : null));
    }

    public async Task<Outcome<RegistrationView>> Registration(Caller by, RegistrationId id, CancellationToken cancellation)
    {
        var (who, refusal) = await Authorize(by, id, cancellation);
        if ((refusal ?? (Journal.Durable.State.Seats.Find(id) is null ? ActivityRefusals.NoRegistration : null)) is { } no)
        {
            return no;
        }

        var found = Journal.Durable.State.Seats.Find(id)!;
        if (who is null || !ReadsParticipants(by))
        {
            return View(Journal.Durable, found) with { Details = IsPartnerOf(by, who) ? AsSent(who) : null };
        }

        return WithRepeats(
            View(Journal.Durable, found, await WithName(by, who, cancellation), await BeforeJoining(by, cancellation)), await Repeats(by, [id], cancellation));
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> Registrations(
        Caller by, RegistrationState? state, RegistrationId? after, int limit, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        var (of, durable) = (Journal.Durable.State, Journal.Durable);
        if ((of.HidesParticipants(by) ?? (IsOrganiser(by) ? null : NotEvenReading(by, ActivityRefusals.ListOfOthers))) is { } refusal)
        {
            return refusal;
        }

        var last = after is { } id && of.Seats.Find(id) is { } there ? there.Order : 0;
        var page = of.Seats.After(last).Where(it => it.RepeatOf is null && (state is null || it.State == state)).Take(limit).ToArray();
        var known = await WithNames(by, await registrants.Of([.. page.Select(it => it.Id)], cancellation), cancellation);
        var before = await BeforeJoining(by, cancellation);
        var again = await Repeats(by, [.. page.Select(it => it.Id)], cancellation);
        return page.Select(it => WithRepeats(View(durable, it, known.GetValueOrDefault(it.Id), before), again)).ToImmutableArray();
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> OwnRegistrations(Caller by, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        if ((Journal.Durable.State.Hidden(by) ?? (by.Person is null ? ActivityRefusals.NeedsAPerson : null)) is { } refusal)
        {
            return refusal;
        }

        var mine = await registrants.MadeBy(Id, by, cancellation);
        var durable = Journal.Durable;
        var found = mine.Select(durable.State.Seats.Find).OfType<Seating.Registration>().OrderByDescending(it => it.Order).ToArray();
        if (by.Key is not null)
        {
            // Programs with a key get the names as organisers only.
            return found.Select(it => View(durable, it)).ToImmutableArray();
        }

        var known = await registrants.WithNames(await registrants.Of(mine, cancellation), cancellation);
        var views = ImmutableArray.CreateBuilder<RegistrationView>();
        foreach (var registration in found)
        {
            var who = known.GetValueOrDefault(registration.Id);
            var view = who?.LinkOf(by) == LinkKind.Own ? View(durable, registration, registrants.ForOwnLink(who))
                : View(durable, registration) with { IsSeatOnly = true };
            views.Add(view);
        }

        return views.ToImmutable();
    }

    public async Task<Outcome<ActivityStanding>> Standing(Caller by, CancellationToken cancellation)
    {
        await Journal.Settled(cancellation);
        ForgetIfUnknown();
        if (Journal.Durable.State.Hidden(by) is { } hidden)
        {
            return hidden;
        }

        var mine = await registrants.MadeBy(Id, by, cancellation);
        return Journal.Durable.State.StandingOf(by, mine, Clock.Now());
    }

    public Task<Outcome<RegistrationView>> Cancel(Command command, RegistrationId id, CancellationToken cancellation) =>
        OfRegistrant(command, id, (it, isOwn) => it.Cancel(id, isOwn, Clock.Now()), cancellation, new([], [Registrants.ForgetNotes([id])]));

    public Task<Outcome<RegistrationView>> AcceptOffer(Command command, RegistrationId id, CancellationToken cancellation) =>
        OfRegistrant(command, id, (it, _) => it.AcceptOffer(id, Clock.Now()), cancellation);

    public Task<Outcome<RegistrationView>> Choose(Command command, RegistrationId id, AttendanceMode mode, CancellationToken cancellation) =>
        OfRegistrant(command, id, (it, _) => it.Choose(id, mode, Clock.Now()), cancellation);

    public Task<Outcome<RegistrationView>> Attend(Command command, RegistrationId id, CancellationToken cancellation) =>
        Ticked(command, id, it => it.Attend(command.By, id, Clock.Now()), cancellation);

    public Task<Outcome<RegistrationView>> AttendOn(Command command, RegistrationId id, DateOnly day, CancellationToken cancellation) =>
        Ticked(command, id, it => it.Attend(command.By, id, Clock.Now(), day), cancellation);

    public Task<Outcome<RegistrationView>> TakeBackAttendance(Command command, RegistrationId id, CancellationToken cancellation) =>
        Ticked(command, id, it => it.TakeBackAttendance(command.By, id), cancellation);

    public Task<Outcome<RegistrationView>> TakeBackAttendanceOn(Command command, RegistrationId id, DateOnly day, CancellationToken cancellation) =>
        Ticked(command, id, it => it.TakeBackAttendance(command.By, id, day), cancellation);

    public async Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(Caller by, RegistrationId id, long after, int limit, CancellationToken cancellation)
    {
        var (_, refusal) = await Authorize(by, id, cancellation);
        return refusal is not null ? refusal
            : Journal.Durable.State.Seats.Find(id) is null ? ActivityRefusals.NoRegistration
            : await registrants.Notices(id, after, limit, cancellation);
    }

    public async Task<Outcome<ImmutableArray<SeatEntry>>> WaitlistJournal(Caller by, SeatCursor? after, int limit, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        if ((Journal.Durable.State.Hidden(by) ?? (IsOrganiser(by) ? null : NotEvenReading(by, ActivityRefusals.ListOfOthers))) is { } refusal)
        {
            return refusal;
        }

        var entries = ImmutableArray.CreateBuilder<SeatEntry>();
        for (var (last, page) = (Math.Max(0, (after?.Version ?? 1) - 1), PageOfEvents); page == PageOfEvents && entries.Count < limit;)
        {
            var events = await store.Read(Journal.Stream, last, PageOfEvents, cancellation);
            entries.AddRange(events.SelectMany(Entries).Where(it => after is null || (it.Version, it.Index).CompareTo((after.Version, after.Index)) > 0)
                .Take(limit - entries.Count));
            (last, page) = (events is [.., var end] ? end.Version : last, events.Length);
        }

        return entries.ToImmutable();
    }

    private async Task<Outcome<RegistrationView>> Ticked(
        Command command, RegistrationId id, Func<Activity, Decision<ActivityEvent>> decide, CancellationToken cancellation) =>
        (await Record(command, decide, AppendExtras.None, cancellation)).Select(it => View(it, it.State.Seats.Find(id)!));

    /// <param name="command">The caller and the idempotency key.</param>
    /// <param name="person">The person to register.</param>
    /// <param name="isForOther">True if an organiser registers them.</param>
    /// <param name="registration">The requested registration.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="besides">An additional statement for the same transaction.</param>
    /// <param name="repeats">The registration that the same person has already.</param>
    private async Task<Outcome<RegistrationView>> Register(
        Command command, PersonId person, bool isForOther, NewRegistration registration, CancellationToken cancellation,
        Func<RegistrationId, Statement>? besides = null, FirstRegistration? repeats = null)
    {
        var (id, requested) = (registrants.Made(command), registration with { Person = isForOther ? person : null });
        var recorded = !isForOther ? registrants.Nobodys(command) : registration.Details is null ? command : registrants.WithoutNames(command);
        Registrant who = new(id, person,
            registration.Organisation
            ?? (registration.Details is null ? command.By.Organisation
                : null))
        {
            Details = registration.Details, IsEntered = registration.Details is not null, MadeWith = isForOther ? null : command.By.Key,
            Sent = isForOther && registration.Details is { } sent && (sent.ExternalId is not null || !ReadsParticipants(command.By))
                ? registrants.Sent(registration) : null,
            Links = registrants.Links.First(id),
            Language = registration.Language,
        };
        var code = registrants.Links.FirstCode(id, isForOther ? LinkKind.Seat : LinkKind.Own);
        var tooLong = registration.Details is { } details ? RegistrantDetailsFields.All.Check(details) : null;
        for (var attempts = 5; ; attempts--)
        {
            var all = (await registrants.Of(Id, person, cancellation)).Remove(id);

            // A credential that somebody else made for the person must not tell that they are registered, so only its own registrations count.
            var earlier = isForOther ? await WithinScopes(command.By, all, cancellation)
                : (await registrants.MadeBy(Id, command.By, cancellation)).Remove(id);
            var remember = Registrants.Remember(Id, who, all.Length);
            var outcome = await Record(
                recorded,
                it => it.Register(command.By, id, requested, earlier, Clock.Now(), repeats).Unless(tooLong),
                new([], [remember, .. besides is null ? [] : new[] { besides(id) }]) { NeedsNoHistory = true },
                cancellation);
            if (outcome.Succeeded || outcome.Refusal.Code != ActivityRefusals.ComingMeanwhile.Code || attempts == 1)
            {
                return outcome.Select(it => View(it, it.State.Seats.Find(id)!, who.IsEntered ? who : null) with { PrivateCode = code });
            }

            // Another activation registered the same person after the look-up. Repeat it with the new state.
        }
    }

    /// <summary>
    /// Serialises registrations of one person. Two decisions based on the same look-up would conflict, and the conflict would fail other writes of the batch.
    /// </summary>
    private async Task<Outcome<RegistrationView>> OneAtATime(PersonId person, Func<Task<Outcome<RegistrationView>>> register)
    {
        while (_coming.TryGetValue(person, out var other))
        {
            await other;
        }

        TaskCompletionSource done = new();
        _coming.Add(person, done.Task);
        try
        {
            return await register();
        }
        finally
        {
            _coming.Remove(person);
            done.SetResult();
        }
    }

    private IEnumerable<SeatEntry> Entries(RecordedEvent recorded) => EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload) switch
    {
        Registered { RepeatOf: not null } => [],
        Registered it =>
            [new(recorded.Version, 0, recorded.At, it.Registration, it.Waits ? RegistrationState.Waitlisted : RegistrationState.Registered, it.Mode, it.Party,
            SeatCause.Free)],
        RepeatsConverted it =>
            from repeat in it.Repeats.Index()
            let who = Journal.Durable.State.Seats.Find(repeat.Item.Registration)!
            select new SeatEntry(recorded.Version, repeat.Index, recorded.At, who.Id, repeat.Item.State, who.Mode, who.Party, SeatCause.Free),
        // A further day of attendance is no decision about seats.
        SeatsChanged it => it.Changes.Index().Where(one => one.Item.Days is not { Length: > 1 }).Select(one => new SeatEntry(
            recorded.Version, one.Index, recorded.At, one.Item.Registration, one.Item.State, one.Item.Mode,
            Journal.Durable.State.Seats.Find(one.Item.Registration)!.Party, one.Item.Cause))
            .Where(it => Journal.Durable.State.Seats.Find(it.Id)!.RepeatOf is null),
        _ => [],
    };

    /// <summary>
    /// Adds the names of people with an account, as <see cref="Registrants.WithNames"/> does, and of those whom the leaders of the caller's organisation may
    /// read anyway.
    /// </summary>
    private async Task<ImmutableDictionary<RegistrationId, Registrant>> WithNames(
        Caller by, ImmutableDictionary<RegistrationId, Registrant> known, CancellationToken cancellation)
    {
        known = await registrants.WithNames(known, cancellation);
        var leader = by.IsOperator ? by : new Caller(null, by.Organisation, Role.Leader, [], null);
        foreach (var of in known.Values.Where(it => it.Details is null).GroupBy(it => it.Person).ToArray())
        {
            if ((await GrainFactory.Person(of.Key).Get(leader, cancellation)).Value?.Details is { } it)
            {
                known = known.SetItems(of.Select(who => KeyValuePair.Create(
                    who.Registration, who with { Details = new(it.Name, it.Email, null, null, null) })));
            }
        }

        return known;
    }

    private async Task<Registrant> WithName(Caller by, Registrant who, CancellationToken cancellation) =>
        (await WithNames(by, ImmutableDictionary<RegistrationId, Registrant>.Empty.Add(who.Registration, who), cancellation))[who.Registration];

    private bool IsOrganiser(Caller by) => Journal.Durable.State.ForOrganisers(by) is null;

    /// <summary>
    /// The registrant, for callers who may know. For all others the result is the same as for a registration that does not exist, after a look-up of their own
    /// registrations, so that the duration reveals nothing either.
    /// </summary>
    private async Task<(Registrant? Who, Refusal? Refusal)> Authorize(Caller by, RegistrationId id, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        if (Journal.Durable.State.HidesParticipants(by) is { } hidden)
        {
            return (null, hidden);
        }

        var who = await registrants.Of(id, cancellation);
        var isWithinScopes = !(await WithinScopes(by, [id], cancellation)).IsEmpty;
        if (isWithinScopes && (IsOrganiser(by) || IsPartnerOf(by, who)))
        {
            return (who, null);
        }

        var isOwn = (await registrants.MadeBy(Id, by, cancellation)).Contains(id);
        return isOwn && who is not null ? (who, null) : (null, ActivityRefusals.NoRegistration);
    }

    private async Task<Outcome<RegistrationView>> OfRegistrant(
        Command command, RegistrationId id, Func<Activity, bool, Decision<ActivityEvent>> decide, CancellationToken cancellation, AppendExtras? extras = null)
    {
        var (who, refusal) = await Authorize(command.By, id, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var isOwn = who is not null && (who.Person == command.By.Person || who.LinkOf(command.By) is not null);
        var outcome = await Record(isOwn ? registrants.Nobodys(command) : command, it => decide(it, isOwn), extras ?? AppendExtras.None, cancellation);
        SendMailSoon();
        return outcome.Select(it => View(it, it.State.Seats.Find(id)!));
    }
}
