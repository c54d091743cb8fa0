using System.Globalization;
using NetworkBackend.Calendars;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Cleaning;
using Orleans.Concurrency;

namespace NetworkBackend.Updates;

/// <summary>Holds an update: its revisions, its publication, and the consents of its co-publishers.</summary>
/// <remarks>
/// Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on
/// immutable state. There are far more updates than other grains, and most are used once, so they leave the memory
/// early.
/// </remarks>
[GrainType("update"), Reentrant, OnOldestSilo, CollectionAgeLimit(Minutes = 1.1)]
internal sealed partial class UpdateGrain(
    IJournal<Update, UpdateEvent> journal,
    UpdateHistory history,
    UpdateLookup lookup,
    UpdateFeeds feeds,
    ActiveUpdate active,
    LostItems lost,
    TimeProvider clock
) : ScheduledGrain<Update, UpdateEvent>(journal, clock), IUpdateGrain, ILoadsOnDemand
{
    private UpdateId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextDeadline;

    /// <summary>
    /// Nearly every draft has a new id, so reading its stream first would cost a round trip to the database for
    /// nothing.
    /// </summary>
    async Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context)
    {
        if (context.MethodName != nameof(Draft))
        {
            await Journal.Load(CancellationToken.None);
        }

        await context.Invoke();
    }

    public async Task<Outcome<UpdateView>> Get(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var viewer = await LoadViewer(by, cancellation);
        var durable = Journal.LastCommit;
        return CheckVisible(viewer) is { } refusal
            ? refusal
            : await history.LoadViewForCaller(Id, durable, by, cancellation);
    }

    public async Task<Outcome<ImmutableArray<RevisionSummary>>> Revisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        if (CheckVisible(await LoadViewer(by, cancellation)) is { } refusal)
        {
            return refusal;
        }

        var lastHidden = Committed.OldestRevisionReadableBy(by) - 1;
        return Committed.HidesTextsFrom(by)
            ? ImmutableArray<RevisionSummary>.Empty
            : await history.ListRevisions(by, Math.Max(after, lastHidden), limit, cancellation);
    }

    public async Task<Outcome<UpdateRevision>> Revision(Caller by, int number, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        if (CheckVisible(await LoadViewer(by, cancellation)) is { } refusal)
        {
            return refusal;
        }

        if (!Committed.IsRevisionVisibleTo(by, number))
        {
            return UpdateRefusals.NoRevision;
        }

        return await history.FindRevision(by, number, cancellation) is { } revision
            ? revision
            : UpdateRefusals.NoRevision;
    }

    public async Task<Outcome<UpdateView>> Publish(Command command, CancellationToken cancellation)
    {
        // Networks that a concurrent change adds are checked by that change.
        var before = Committed;
        var context = await lookup.LoadPublisherContext(
            before.Owner,
            centres: [],
            before.Hashes.Networks,
            cancellation
        ) with
        {
            ClosedCentres = await OwnerIfClosedDown(command.By, cancellation),
        };
        return await RecordAndView(
            command,
            (it, viewer) => it.Publish(viewer, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    public async Task<Outcome<UpdateView>> Schedule(Command command, Moment at, CancellationToken cancellation)
    {
        var context = UpdateContext.None with { ClosedCentres = await OwnerIfClosedDown(command.By, cancellation) };
        return await RecordAndView(
            command,
            (it, viewer) => it.Schedule(viewer, at, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> Unschedule(Command command, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.Unschedule(viewer), AppendExtras.None, cancellation);

    protected override async Task RecordDueEvents(CancellationToken cancellation)
    {
        var update = Committed;
        if (update.PublishAt is null)
        {
            await EraseDeletedDraft(update, cancellation);
            return;
        }

        var context = await lookup.LoadPublisherContext(update.Owner, [], update.Hashes.Networks, cancellation);
        Command command = new(update.SystemEditor, $"{Id}@{update.PublishAt:O}", "");
        await RecordAndView(
            command,
            (it, _) => it.PublishIfScheduledTimeReached(context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    protected override Task<Outcome<Versioned<Update>>> AppendDecision(
        Command command,
        Func<Update, Decision<UpdateEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    ) => feeds.RecordWithFeedEntries(Id, Journal, command, decide, extras, cancellation);

    protected override void OnRecorded(AppendExtras extras)
    {
        history.CacheTexts(extras.Texts);
        base.OnRecorded(extras);
    }

    public Task<Outcome<UpdateView>> Withdraw(Command command, string reason, CancellationToken cancellation)
    {
        var storedText = StoredTextFactory.FromBody(reason);
        if (Committed.State == UpdateState.Withdrawn)
        {
            return CorrectWithdrawalReason(command, storedText, cancellation);
        }

        var extras = AppendExtras.None with { Texts = [storedText] };
        return RecordAndView(
            command,
            (it, viewer) => it.Withdraw(viewer, reason, storedText.Hash, Clock.Now()),
            extras,
            cancellation
        );
    }

    public async Task<Outcome<UpdateView>> Redact(
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    )
    {
        var outcome = await OptimisticWrite.RetryWhileOutdated(() => TryRedact(command, redaction, cancellation));
        if (outcome.Succeeded)
        {
            await EraseMergedCopies();
        }

        return outcome;
    }

    public async Task<Outcome<UpdateView>> Erase(Command command, string reason, CancellationToken cancellation)
    {
        var outcome = Committed.IsAlreadyWithdrawnFor(command)
            ? await Get(command.By, cancellation)
            : await WithdrawForErasure(command, reason, cancellation);

        // Before the texts: a deleted draft is due until these are gone, so a crash leaves no comment behind.
        if (outcome.Succeeded && !(await history.CommentHashesOf(null, cancellation)).IsEmpty)
        {
            var stepCommand = command with { Id = $"{command.Id}:comments", Expected = null };
            outcome = await RedactComments(stepCommand, (OrganisationId?)null, cancellation);
        }

        if (outcome.Succeeded)
        {
            await GrainFactory
                .Recommendations(Id)
                .Erase(command with { Id = $"{command.Id}:recommendations", Expected = null }, cancellation);
        }

        var lastRevision = outcome.Succeeded ? outcome.Value.Revision : 0;
        for (var revision = lastRevision; outcome.Succeeded && revision > 0; revision--)
        {
            var stepCommand = command with
            {
                Id = string.Create(CultureInfo.InvariantCulture, $"{command.Id}:{revision}"),
                Expected = null,
            };
            outcome = await Redact(stepCommand, new RedactionRequest(revision, [], reason), cancellation);
        }

        return outcome;
    }

    public async Task<Outcome<UpdateView>> Import(Command command, ImportedNews news, CancellationToken cancellation)
    {
        var unmarked = news.Text with { Body = ExcerptMark.RemoveFrom(news.Text.Body) };
        await BlockReimportOfRemovedPost(
            news.Owner,
            [news.Text, unmarked],
            news.Source,
            externalId: null,
            cancellation
        );
        var (hashes, storedTexts) = UpdateTexts.ToHashesAndTexts(
            new UpdateContent([news.Text], Topics: [], Tags: [], Networks: [], Picture: news.Picture)
            {
                Media = news.Media,
            }
        );
        var link = news.Link is null ? null : StoredTextFactory.FromBody(news.Link);
        ImportedFrom from = new(news.Source, link?.Hash, hashes.Texts[0]);
        return await RecordAndView(
            command,
            (it, _) => it.Import(news, from, hashes, Clock.Now()),
            new AppendExtras(
                [.. storedTexts, .. link is null ? [] : ImmutableArray.Create(link)],
                [],
                SkipsEmptyCommand: true
            ),
            cancellation
        );
    }

    public async Task<Outcome<UpdateView>> Merge(Command command, UpdateId into, CancellationToken cancellation)
    {
        var twin = into == Id ? null : (await GrainFactory.Update(into).Get(Caller.Public, cancellation)).Value;
        var owner = Committed.Owner;
        var isOfTheCentre =
            twin is { State: UpdateState.Published, Imported: null } && twin.Centres.Any(it => it.Id == owner);
        return await RecordAndView(
            command,
            (it, viewer) => it.Merge(viewer, into, isOfTheCentre, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    /// <summary>Feeds change in the same transaction, so there are no messages to deliver.</summary>
    public Task<bool> Tell(CancellationToken cancellation) => Task.FromResult(true);

    private Refusal? CheckVisible(UpdateViewer viewer)
    {
        DeactivateSoonIfUnknown();
        return Committed.CheckVisible(viewer);
    }

    /// <summary>
    /// Looks up the caller's relation to the update, again if the update changed meanwhile, because its audience may
    /// have changed.
    /// </summary>
    private async Task<UpdateViewer> LoadViewer(Caller by, CancellationToken cancellation)
    {
        active.MarkUsedAndEvictOldest();
        while (true)
        {
            var update = Committed;
            var viewer = await lookup.LoadViewer(update, by, cancellation);
            if (ReferenceEquals(update, Committed))
            {
                return viewer;
            }
        }
    }

    private Task<ImmutableArray<OrganisationId>> OwnerIfClosedDown(Caller by, CancellationToken cancellation) =>
        GrainFactory.ClosedAmong([Committed.Owner], by, cancellation);

    private async Task<Outcome<UpdateView>> RecordAndView(
        Command command,
        Func<Update, UpdateViewer, Decision<UpdateEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var viewer = await LoadViewer(command.By, cancellation);
        var outcome = await Record(command, it => decide(it, viewer), extras, cancellation);
        return await ToViewOutcome(command, outcome, cancellation);
    }

    private async Task<Outcome<UpdateView>> ToViewOutcome(
        Command command,
        Outcome<Versioned<Update>> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome is { Refusal: { Kind: RefusalKind.Stale } stale } && command.Expected is > 0 and { } known)
        {
            return stale with { Since = await history.ChangesSince(known, cancellation) };
        }

        return await outcome.Then(it => history.LoadViewForCaller(Id, it, command.By, cancellation));
    }
}
