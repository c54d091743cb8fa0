using NetworkBackend.Agendas;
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
    OfferingLookup lookup,
    OfferingSignUps signUps,
    TimeProvider clock
) : ScheduledGrain<Offering, OfferingEvent>(journal, clock), IOfferingGrain
{
    protected override DateTimeOffset? NextDeadline => Committed.Facts?.NextExpiryTime;

    private OfferingId Id => new(IdText);

    private DateTimeOffset Now => Clock.GetUtcNow();

    private DateOnly Today => Oslo.DayOf(Now);

    public async Task<Outcome<OfferingView>> Create(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        bool publish,
        CancellationToken cancellation
    )
    {
        if (await lookup.CheckOwnerIsActiveCentre(owner, cancellation) is { } refusal)
        {
            return refusal;
        }

        var stored = await LoadVisibleFacts(command.By, cancellation);
        return await SaveFacts(
            command,
            new SentFacts(owner, ChooseReasons(facts, stored), stored),
            (it, prepared) => it.Create(command.By, owner, prepared, publish, Now),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> Edit(
        Command command,
        OfferingFacts facts,
        OfferingEditOptions options,
        CancellationToken cancellation
    )
    {
        var stored = await LoadVisibleFacts(command.By, cancellation);
        var sent = Committed.ToSentFacts(ChooseReasons(facts, stored), stored, options);
        return sent.Succeeded
            ? await SaveFacts(
                command,
                sent.Value,
                (it, prepared) => it.Edit(command.By, prepared, options, Now),
                cancellation
            )
            : sent.Refusal;
    }

    public async Task<Outcome<OfferingView>> EditAndPublish(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        var stored = await LoadVisibleFacts(command.By, cancellation);
        var sent = Committed.ToSentFacts(facts, stored, OfferingEditOptions.KeepsDates);
        var refusal = sent.Refusal ?? await lookup.CheckOwnerIsOpen(Committed, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        return await SaveFacts(
            command,
            sent.Value!,
            (it, prepared) => it.ChangeAndPublish(command.By, prepared, Now),
            cancellation
        );
    }

    public async Task<Outcome<OfferingView>> Redact(Command command, string reason, CancellationToken cancellation) =>
        await LoadVisibleFacts(command.By, cancellation) is { } stored
            ? await Execute(command, it => it.RedactTextsAfterEnd(command.By, Id, stored, reason, Now), cancellation)
            : OfferingRefusals.NotFound;

    public Task<Outcome<OfferingView>> AddTime(
        Command command,
        DateOnly date,
        TimeOfDay time,
        CancellationToken cancellation
    ) =>
        ChangeStoredFacts(
            command,
            facts => facts.WithTimeAdded(date, time),
            (it, prepared) => it.ChangeSingleDate(command.By, prepared, Now),
            cancellation
        );

    public async Task<Outcome<OfferingView>> SetState(Command command, OfferingState to, CancellationToken cancellation)
    {
        if (to == OfferingState.Published && await lookup.CheckOwnerIsOpen(Committed, cancellation) is { } refusal)
        {
            return refusal;
        }

        return await Execute(command, it => it.ChangeState(command.By, to, Now), cancellation);
    }

    public async Task<Refusal?> SetPrivate(Command command, bool isPrivate, CancellationToken cancellation)
    {
        if (!isPrivate && await lookup.CheckOwnerIsOpen(Committed, cancellation) is { } refusal)
        {
            return refusal;
        }

        // A host gets no notice, because the group still meets in its house.
        var outcome = await Execute(
            command,
            it => it.SetPrivate(command.By, isPrivate, Now),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Refusal;
    }

    public Task<Outcome<OfferingView>> ChangeDate(
        Command command,
        WeeklyException date,
        CancellationToken cancellation
    ) =>
        ChangeStoredFacts(
            command,
            facts => facts.WithDateChanged(PublicReasons.Choose(date, facts.Times)),
            (it, prepared) => it.ChangeSingleDate(command.By, prepared, Now),
            cancellation
        );

    public Task<Outcome<OfferingView>> SetDateNote(Command command, DateNote note, CancellationToken cancellation) =>
        ChangeStoredFacts(
            command,
            facts => facts.WithNote(note, Today),
            (it, prepared) => it.ChangeSeriesOrCorrectTexts(command.By, prepared, Now),
            cancellation
        );

    public async Task<Refusal?> CancelTimes(Command command, TimeCancellation request, CancellationToken cancellation)
    {
        var outcome = await ChangeStoredFacts(
            command,
            facts => facts.WithTimesCancelled(request),
            (it, prepared) => it.ChangeSeries(command.By, prepared, Now),
            cancellation
        );
        return outcome.Refusal;
    }

    public Task<Outcome<OfferingView>> ExemptFromClosing(
        Command command,
        ImmutableArray<DateOnly> days,
        bool goesOn,
        CancellationToken cancellation
    ) =>
        ChangeStoredFacts(
            command,
            facts => facts.WithClosingOverruled(days, goesOn),
            (it, prepared) => it.ChangeSeries(command.By, prepared, Now),
            cancellation
        );

    public Task<Outcome<OfferingView>> RecordHeadCounts(
        Command command,
        ImmutableArray<OfferingCountChange> counts,
        CancellationToken cancellation
    ) => Execute(command, it => it.Count(command.By, counts, Today), cancellation);

    public Task<Outcome<OfferingView>> RestoreDate(Command command, DateOnly date, CancellationToken cancellation) =>
        ChangeStoredFacts(
            command,
            facts => facts.WithDateRestored(date),
            (it, prepared) => it.ChangeSingleDate(command.By, prepared, Now),
            cancellation
        );

    public Task<Outcome<OfferingView>> ConfirmUpToDate(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.MarkAsStillCurrent(command.By, Today), cancellation);

    public Task<Outcome<bool>> AnswerAsHost(
        Command command,
        OrganisationId centre,
        bool agrees,
        CancellationToken cancellation
    ) => Execute(command, it => it.AnswerAsHost(command.By, centre, agrees, Clock.Now()), _ => agrees, cancellation);

    public async Task ApplyVenueChange(Command command, WatchedChange change, CancellationToken cancellation)
    {
        var stored = await LoadVisibleFacts(command.By, cancellation);
        if (stored?.AfterVenueChange(change) is { } moved)
        {
            await Execute(command, it => it.FollowVenue(command.By, moved, Now), cancellation);
        }
    }

    public Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        return GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);

        Task<Outcome<Versioned<Offering>>> Remove(StoredText reason) =>
            Execute(
                command,
                it => it.RemoveNetwork(removal.Network, reason, Clock.Now()),
                cancellation,
                CommandOptions.SkipsEmptyCommand
            );
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            it => it.AcknowledgeNetworkRemoval(command.By, network, Journal.Stream),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Refusal;
    }

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await LoadVisibleFacts(command.By, cancellation) is { } left)
        {
            await Execute(command, it => it.ReplaceMissingTexts(left, Now), cancellation);
        }
    }

    public async Task<Outcome<OfferingView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var isVisible = await lookup.IsVisibleTo(current.State, by, cancellation);
        return isVisible ? await LoadView(current, by, cancellation) : OfferingRefusals.NotFound;
    }

    public async Task<OrganisationId?> GetCentreIfEnded(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.IsEndPublic ? current.State.Owner : null;
    }

    public async Task<bool> IsCancelledBySender(Caller by, DateOnly day, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists && by.MayReadFor(current.State.Owner) && current.State.IsCancelledBySender(day);
    }

    public async Task<PastDateChanges> GetPastDateChanges(Caller by, DateOnly first, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (!current.State.HasChangesToShow(by, since: first))
        {
            return PastDateChanges.None;
        }

        var history = await Journal.ReadHistory(cancellation).Select(it => it.After).ToListAsync(cancellation);
        var hours = await lookup.LoadVenueHours(current.State, cancellation);
        return PastDateComparison.Compare(history, first, hours, Now);
    }

    public async Task<bool> HasBeenPublic(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.HasBeenPublic;
    }

    protected override void OnCommitted(Decision<OfferingEvent> decision)
    {
        base.OnCommitted(decision);
        GrainFactory.VenueChangeRelay.TriggerPoll(CancellationToken.None).Ignore();
    }

    protected override Task RecordDueEvents(CancellationToken cancellation)
    {
        var version = Journal.LastCommit.Version;
        var today = Today;
        Command command = new(Caller.System, $"offering:{IdText}:tidy@{version}", "", version);
        return base.Execute(command, it => it.RemoveOldExceptions(today), cancellation);
    }

    private static OfferingFacts ChooseReasons(OfferingFacts sent, OfferingFacts? stored)
    {
        var exceptions = PublicReasons.Choose(sent.Times.Exceptions, stored?.Times);
        return sent with { Times = sent.Times with { Exceptions = exceptions } };
    }

    /// <summary>Saves facts that follow from the stored ones, which the caller must be able to see.</summary>
    private async Task<Outcome<OfferingView>> ChangeStoredFacts(
        Command command,
        Func<OfferingFacts, Outcome<OfferingFacts>> change,
        Func<Offering, PreparedOffering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        var stored = await LoadVisibleFacts(command.By, cancellation);
        var changed = stored is null ? OfferingRefusals.NotFound : change(stored);
        return changed.Succeeded
            ? await SaveFacts(command, new SentFacts(Committed.Owner, changed.Value, stored), decide, cancellation)
            : changed.Refusal;
    }

    /// <summary>Facts are validated before the decision, so that invalid ones also refuse a repeated command.</summary>
    private async Task<Outcome<OfferingView>> SaveFacts(
        Command command,
        SentFacts sent,
        Func<Offering, PreparedOffering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        var prepared = await lookup.PrepareFacts(command.By, sent, cancellation);
        return prepared.Succeeded
            ? await Execute(command, it => decide(it, prepared.Value), cancellation)
            : prepared.Refusal;
    }

    /// <summary>Adds the notice to a host centre, and answers with the view.</summary>
    private Task<Outcome<OfferingView>> Execute(
        Command command,
        Func<Offering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    ) => Execute(command, it => it.WithHostNotice(decide(it)), LoadView, cancellation);

    /// <summary>The current facts with their texts; null if the caller may not see them.</summary>
    private async Task<OfferingFacts?> LoadVisibleFacts(Caller by, CancellationToken cancellation)
    {
        var view = await Get(by, cancellation);
        return view.Value?.Facts;
    }

    private Task<OfferingView> LoadView(Versioned<Offering> current, Caller by, CancellationToken cancellation) =>
        lookup.LoadView(Id, Journal.Stream, current, by, cancellation);
}
