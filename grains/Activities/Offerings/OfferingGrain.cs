using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Holds something that a centre offers every week: its description, times, state and head counts.</summary>
[GrainType("offering")]
internal sealed partial class OfferingGrain(
    IJournal<Offering, OfferingEvent> journal,
    IEventStore store,
    AgendaRows agenda,
    OfferingSignUps signUps,
    TimeProvider clock
) : ScheduledGrain<Offering, OfferingEvent>(journal, clock), IOfferingGrain
{
    protected override DateTimeOffset? NextDeadline => Committed.Facts?.NextExpiryTime;

    private DateOnly Today => Oslo.DayOf(Clock.GetUtcNow());

    public async Task<Outcome<OfferingView>> Create(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        bool publish,
        CancellationToken cancellation
    )
    {
        if (await CheckOwnerIsActiveCentre(owner, cancellation) is { } refusal)
        {
            return refusal;
        }

        return await ValidateAndStore(
            command,
            owner,
            facts,
            (it, prepared) => it.Create(command.By, owner, prepared, publish, Clock.GetUtcNow()),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> Edit(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (await LoadCurrent(cancellation) is not { } current)
        {
            return OfferingRefusals.NotFound;
        }

        return await ValidateAndStore(
            command,
            current.State.Owner,
            facts,
            (it, prepared) => it.ChangeSeries(command.By, prepared, Clock.GetUtcNow()),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> Correct(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (await LoadCurrent(cancellation) is not { } current)
        {
            return OfferingRefusals.NotFound;
        }

        return await ValidateAndStore(
            command,
            current.State.Owner,
            facts,
            (it, prepared) => it.ChangeSeriesOrCorrectTexts(command.By, prepared, Clock.GetUtcNow()),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> EditSeries(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } storedFacts)
        {
            return OfferingRefusals.NotFound;
        }

        var times = facts.Times with { Exceptions = storedFacts.Times.Exceptions };
        return await Edit(command, facts with { Times = times }, cancellation);
    }

    public async Task<Outcome<OfferingView>> EditAndPublish(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } storedFacts)
        {
            return OfferingRefusals.NotFound;
        }

        var owner = Committed.Owner;
        var now = Clock.GetUtcNow();
        if (Offering.CheckOwnerIsActiveCentre(await LoadOwnerContext(cancellation)) is { } refusal)
        {
            return refusal;
        }

        var changed = facts with { Times = facts.Times with { Exceptions = storedFacts.Times.Exceptions } };
        return await ValidateAndStore(
            command,
            owner,
            changed,
            (it, prepared) => it.ChangeAndPublish(command.By, prepared, now),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> Redact(Command command, string reason, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        var erased = OfferingFactsFields.All.Erase(facts) with { Texts = [new("nb", ErasedTexts.Untitled, reason)] };
        var hashed = OfferingTexts.ReplaceWithHashes(erased);
        return await RecordAndEraseEarlierTexts(
            command,
            erased,
            it => it.RedactTextsAfterEnd(command.By, hashed, reason, Clock.GetUtcNow()),
            cancellation,
            ExternalItems.EraseStatement(IdText)
        );
    }

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is { } left)
        {
            var facts = OfferingTexts.MarkUncheckedIfTextsLost(Committed.Facts!, left);
            var hashed = OfferingTexts.ReplaceWithHashes(facts);
            await RecordAndEraseEarlierTexts(
                command,
                facts,
                it => it.EraseTexts(hashed, Clock.GetUtcNow()),
                cancellation
            );
        }
    }

    public async Task<Outcome<OfferingView>> AddTime(
        Command command,
        DateOnly date,
        TimeOfDay time,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        return await ChangeDate(command, facts.Times.ExceptionAddingTime(date, time), cancellation);
    }

    public async Task<Outcome<OfferingView>> SetState(Command command, OfferingState to, CancellationToken cancellation)
    {
        var publishes = to == OfferingState.Published && Committed.Facts is not null;
        if (publishes && Offering.CheckOwnerIsActiveCentre(await LoadOwnerContext(cancellation)) is { } refusal)
        {
            return refusal;
        }

        return await RecordAndView(command, it => it.ChangeState(command.By, to, Clock.GetUtcNow()), cancellation);
    }

    public async Task<Outcome<OfferingView>> ChangeDate(
        Command command,
        WeeklyException date,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        if (Offering.CheckDateCanBeCancelled(facts.Times, date) is { } refusal)
        {
            return refusal;
        }

        var changed = facts with { Times = facts.Times.With(date) };
        return await ValidateAndStore(
            command,
            Committed.Owner,
            changed,
            (it, prepared) => it.ChangeSingleDate(command.By, prepared, Clock.GetUtcNow()),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> SetDateNote(Command command, DateNote note, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        var noted = facts.WithNote(note, Today);
        return noted.Succeeded ? await Correct(command, noted.Value, cancellation) : noted.Refusal;
    }

    public async Task<Refusal?> CancelTimes(Command command, TimeCancellation request, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        var times = request.Times.Aggregate(facts.Times, (week, time) =>
            week.WithTimeCancelled(time.Day, time.Starts, request.IsCancelled, request.Reason)
        );
        var changed = await Edit(command, facts with { Times = times }, cancellation);
        return changed.Refusal;
    }

    public async Task<Outcome<OfferingView>> ExemptFromClosing(
        Command command,
        ImmutableArray<DateOnly> days,
        bool goesOn,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        var changed = facts with
        {
            Times = days.Aggregate(facts.Times, (times, day) => times.OverruleClosing(day, goesOn)),
        };
        return await Edit(command, changed, cancellation);
    }

    public async Task<Outcome<OfferingView>> RecordHeadCount(
        Command command,
        DateOnly date,
        int? people,
        CancellationToken cancellation
    ) => await RecordAndView(command, it => it.Count(command.By, date, people, Today), cancellation);

    public Task<Outcome<OfferingView>> RecordHeadCounts(
        Command command,
        ImmutableArray<OfferingCountChange> counts,
        CancellationToken cancellation
    ) => RecordAndView(command, it => it.Count(command.By, counts, Today), cancellation);

    public async Task<Outcome<OfferingView>> RestoreDate(Command command, DateOnly date, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        var restored = facts with { Times = facts.Times.Without(date) };
        return await ValidateAndStore(
            command,
            Committed.Owner,
            restored,
            (it, prepared) => it.ChangeSingleDate(command.By, prepared, Clock.GetUtcNow()),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> ConfirmUpToDate(Command command, CancellationToken cancellation) =>
        await RecordAndView(command, it => it.MarkAsStillCurrent(command.By, Today), cancellation);

    public async Task<Outcome<OfferingView>> Get(Caller by, CancellationToken cancellation)
    {
        if (await LoadCurrent(cancellation) is not { } current)
        {
            return OfferingRefusals.NotFound;
        }

        var offering = current.State;
        var isVisible =
            offering.IsVisibleTo(by)
            || offering.IsVisibleTo(by, await IsInMembersOnlyAudience(offering, by, cancellation));
        return isVisible ? await LoadView(current, by, cancellation) : OfferingRefusals.NotFound;
    }

    public async Task<OrganisationId?> GetCentreIfEnded(CancellationToken cancellation) =>
        (await LoadCurrent(cancellation))?.State is { IsEndPublic: true } offering ? offering.Owner : null;

    public async Task<PastDateChanges> GetPastDateChanges(Caller by, DateOnly first, CancellationToken cancellation)
    {
        var offering = (await LoadCurrent(cancellation))?.State;
        if (offering is null || !by.MayReadFor(offering.Owner) || Oslo.DayOf(offering.Changed) < first)
        {
            return PastDateChanges.None;
        }

        var history = await Journal.ReadHistory(cancellation).Select(it => it.After).ToListAsync(cancellation);
        var hours = offering.Facts?.Place.Location?.Centre is { } house
            ? await GrainFactory.Hours(house).Get(cancellation)
            : null;
        return PastDateComparison.Compare(history, first, hours?.Value?.Hours, Clock.GetUtcNow());
    }

    public async Task<bool> HasBeenPublic(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { State.HasBeenPublic: true };

    public async Task<Outcome<bool>> AnswerAsHost(
        Command command,
        OrganisationId centre,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordAndView(
            command,
            it => it.AnswerAsHost(command.By, centre, agrees, Clock.Now()),
            cancellation
        );
        return outcome.Select(_ => agrees);
    }

    public async Task ApplyVenueChange(Command command, WatchedChange change, CancellationToken cancellation)
    {
        if (
            change is not { Before: { } before, After: { } after }
            || await LoadVisibleFacts(command.By, cancellation) is not { } facts
        )
        {
            return;
        }

        var place = OfferingPlaces.FollowCentreMove(facts.Place, before.AsCentreWithHours(), after.AsCentreWithHours());
        if (place != facts.Place)
        {
            var moved = facts with { Place = place };
            var hashed = OfferingTexts.ReplaceWithHashes(moved);
            await RecordAndEraseEarlierTexts(
                command,
                moved,
                it => it.ReplaceFacts(command.By, hashed, Clock.GetUtcNow()),
                cancellation
            );
        }
    }

    protected override void OnCommitted(Decision<OfferingEvent> decision)
    {
        base.OnCommitted(decision);
        GrainFactory.VenueChangeRelay.TriggerPoll(CancellationToken.None).Ignore();
    }

    /// <summary>Forgets days that differed long ago, with their reasons.</summary>
    protected override async Task RecordDueEvents(CancellationToken cancellation)
    {
        var version = Journal.LastCommit.Version;
        var facts = Committed.Facts!;
        var today = Today;
        var kept = OfferingTexts.HashesIn(facts.WithoutExpiredDates(today));
        Command command = new(Caller.System, $"offering:{IdText}:tidy@{version}", "", version);
        var extras = AppendExtras.None with { ExtraStatements = [EraseOtherTextsStatement(kept)] };
        await Record(command, it => it.RemoveOldExceptions(today), extras, cancellation);
    }

    /// <summary>Checks facts, and stores them.</summary>
    private async Task<Outcome<OfferingView>> ValidateAndStore(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        Func<Offering, PreparedOffering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        if (facts.CheckValid(Today) is { } refusal)
        {
            return refusal;
        }

        var context = await LoadContext(command.By, owner, facts, cancellation);
        var prepared = Offering.ValidateAndCompleteFacts(facts, context, Oslo.DayOf(ClockWatch.NowOrLastTrustedTime));
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        return await RecordAndEraseEarlierTexts(
            command,
            prepared.Value.Facts,
            it => decide(it, prepared.Value),
            cancellation
        );
    }

    private async Task<OfferingContext> LoadContext(
        Caller by,
        OrganisationId owner,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        var storedFacts = await LoadVisibleFacts(by, cancellation);
        var addedNetworks = (facts.ShownIn ?? storedFacts?.ShownIn ?? [])
            .RemoveRange(storedFacts?.ShownIn ?? [])
            .AddRange((facts.MembersOf ?? []).Except(storedFacts?.MembersOf ?? []));
        if (!await GrainFactory.MayAddNetworks(by, owner, addedNetworks, cancellation))
        {
            return new(storedFacts, MayNameNetworks: false, VenueCentre: null);
        }

        var location = facts.Place.Location ?? storedFacts?.Place.Location;
        var centres = location?.Centre is { } centre ? await agenda.LoadCentres([centre.Value], cancellation) : [];
        return new(storedFacts, MayNameNetworks: true, centres.FirstOrDefault());
    }

    /// <summary>The owner of an existing offering, which is always a centre.</summary>
    private async Task<OfferingOwnerContext> LoadOwnerContext(CancellationToken cancellation) =>
        new(IsCentre: true, await GrainFactory.IsClosed(Committed.Owner, cancellation));

    /// <summary>Records facts with their texts, and erases all earlier texts.</summary>
    private async Task<Outcome<OfferingView>> RecordAndEraseEarlierTexts(
        Command command,
        OfferingFacts facts,
        Func<Offering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation,
        params ImmutableArray<Statement> otherErasures
    )
    {
        var texts = OfferingTexts.ToStoredTexts(facts);
        AppendExtras extras = AppendExtras.None with
        {
            Texts = texts,
            ExtraStatements = [EraseOtherTextsStatement(texts.Select(it => it.Hash)), .. otherErasures],
        };
        var outcome = await Record(command, it => it.WithHostNotice(decide(it)), extras, cancellation);
        return await outcome.Then(it => LoadView(it, command.By, cancellation));
    }

    private async Task<Outcome<OfferingView>> RecordAndView(
        Command command,
        Func<Offering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, it => it.WithHostNotice(decide(it)), cancellation);
        return await outcome.Then(it => LoadView(it, command.By, cancellation));
    }

    /// <summary>The current facts with their texts; null if the caller may not see them.</summary>
    private async Task<OfferingFacts?> LoadVisibleFacts(Caller by, CancellationToken cancellation) =>
        (await Get(by, cancellation)).Value?.Facts;

    private async Task<bool> IsInMembersOnlyAudience(Offering offering, Caller by, CancellationToken cancellation) =>
        !offering.MembersOf.IsEmpty
        && by is { Organisation: { } organisation, Role: >= Role.Reader }
        && await GrainFactory.NetworkQueries.IsMember(offering.MembersOf, organisation, cancellation);

    private async Task<OfferingView> LoadView(Versioned<Offering> current, Caller by, CancellationToken cancellation)
    {
        var offering = current.State;
        var texts = await store.ReadTexts(Journal.Stream, [.. OfferingTexts.HashesIn(offering.Facts!)], cancellation);
        return new(
            new OfferingId(IdText),
            current.Version,
            offering.Owner,
            offering.State,
            OfferingTexts.WithTexts(offering.Facts!, hash => texts.GetValueOrDefault(hash)),
            offering.Changed,
            OfferingCounts.PastYearTotals(offering.Counts, Today),
            OfferingCounts.VisibleTo(by, offering.Owner, offering.Counts)
        )
        {
            IsHouseDeclined = offering.DeclinedHost is not null,
            IsUnconfirmed = offering.IsUnconfirmed,
        };
    }
}
