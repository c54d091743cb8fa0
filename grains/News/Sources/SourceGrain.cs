using Microsoft.Extensions.Logging;
using NetworkBackend.Centres;
using NetworkBackend.Imports;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Sources.Following;
using NetworkBackend.Sources.Scheduling;
using Orleans.Concurrency;

namespace NetworkBackend.Sources;

/// <summary>Holds a source of imported news, polls it, and receives the deliveries of its hub.</summary>
/// <remarks>Reentrant, so that its health can be read during a slow poll; there is only one poll at a time.</remarks>
[GrainType("source"), Reentrant]
internal sealed partial class SourceGrain(
    IJournal<Source, SourceEvent> journal,
    PollRecords records,
    SourceReader reader,
    PostFollowing following,
    WebSubPlan pushes,
    HubSubscriber subscriber,
    LastRestore restore,
    TimeProvider clock,
    ILogger<SourceGrain> log
) : EventSourcedGrain<Source, SourceEvent>(journal), ISourceGrain
{
    private const int MaxAttempts = 5;

    /// <summary>
    /// The maximum number of waiting deliveries from a hub. What is dropped is found by the next poll.
    /// </summary>
    private const int MaxPendingDeliveries = 8;

    private static readonly TimeSpan pollDelayAfterDelivery = TimeSpan.FromMinutes(1);

    /// <summary>Serialises changes of the poll record, because each one is based on the current one.</summary>
    private readonly SerialQueue _recording = new();
    private readonly SerialQueue _readings = new();
    private Task _polling = Task.CompletedTask;
    private bool _isPollRequested;

    private SourceId Id => new(IdText);

    public async Task<Outcome<SourceView>> Register(Command command, SourceDraft draft, CancellationToken cancellation)
    {
        var isClosed = await GrainFactory.IsClosed(draft.Centre, cancellation);
        if (Source.CheckCentreNotClosedDown(isClosed) is { } refusal)
        {
            return refusal;
        }

        var isCentre = (await GrainFactory.CentreQueries.ListUnknownIds([draft.Centre], cancellation)).IsEmpty;
        var now = clock.Now();
        return await RecordWithPollState(
            command,
            it => it.Register(command.By, draft, isCentre, now),
            PollRecords.SaveStatement(Id, new() { Next = PollSchedule.FirstPollTime(Id.Value, now) }),
            cancellation
        );
    }

    public Task<Outcome<SourceView>> Get(Caller by, CancellationToken cancellation) =>
        Task.FromResult<Outcome<SourceView>>(
            CheckVisible(by) is { } refusal ? refusal : Committed.ToView(Id, Journal.LastCommit.Version)
        );

    public async Task<Outcome<SourceHealth>> GetHealth(Caller by, CancellationToken cancellation) =>
        CheckVisible(by) is { } refusal ? refusal : Health(Committed, await records.Read(Id, cancellation));

    public async Task<Outcome<SourceView>> Edit(Command command, SourceChange change, CancellationToken cancellation)
    {
        var poll = await ResetPollingStatement(change, cancellation);
        var closed = await GrainFactory.ClosedAmong([Committed.Centre], command.By, cancellation);
        return await RecordWithPollState(command, it => it.Change(command.By, change, closed), poll, cancellation);
    }

    public Task<Outcome<SourceView>> Remove(Command command, CancellationToken cancellation) =>
        RecordWithPollState(command, it => it.Remove(command.By), PollRecords.DeleteStatement(Id), cancellation);

    public async Task<Outcome<SourceView>> ReviewPosts(
        Command command,
        PostReviewAnswer answer,
        CancellationToken cancellation
    )
    {
        var live = await following.ListLive(answer.Updates, cancellation);
        var outcome = await RecordWithPollState(
            command,
            it => it.ReviewPosts(command.By, answer, live),
            poll: null,
            cancellation
        );
        var toWithdraw = outcome.Succeeded && answer.Withdraws ? Committed.ListedAmong(live) : [];
        if (Committed.Reason == SourceView.CommentsCode)
        {
            await following.WithdrawComments(command.By, toWithdraw, cancellation);
        }
        else
        {
            await following.WithdrawMissing(command.By, toWithdraw, cancellation);
        }

        return outcome;
    }

    public async Task<Outcome<SourceHealth>> Poll(Caller by, CancellationToken cancellation)
    {
        if (Committed.CheckCanPoll(by) is { } refusal)
        {
            DeactivateSoonIfUnknown();
            return refusal;
        }

        await StartOrJoinPoll(isRequested: true).WaitAsync(cancellation);
        return await GetHealth(by, cancellation);
    }

    public async Task PollIfDue(CancellationToken cancellation)
    {
        // The poller knows that it is due, perhaps from a record of another activation.
        await Journal.ReadNewEvents(cancellation);
        var record = await records.Read(Id, cancellation);
        var wait = record.Next - clock.Now();
        var isFromWrongClock = wait > PollSchedule.MaxInterval + ClockWatch.Tolerance;
        var predatesRestore = (record.Attempted ?? DateTimeOffset.MinValue) <= restore.PeriodLost?.Until;
        if (Committed.IsPolled && (wait <= TimeSpan.Zero || isFromWrongClock || predatesRestore))
        {
            await StartOrJoinPoll(isRequested: predatesRestore).WaitAsync(cancellation);
        }

        // With thousands of sources, only those that are being polled stay in memory.
        DeactivateOnIdle();
    }

    public async Task<bool> AnswerHubVerification(HubQuestion question, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        return await _recording.RunAfterEarlierWork(async () =>
        {
            // The source may be changed in the meantime; then this is tried again.
            for (var i = 0; i < MaxAttempts; i++)
            {
                await Journal.ReadNewEvents(cancellation);
                var record = await records.Read(Id, cancellation);
                var now = clock.Now();
                if (
                    !Committed.IsPolled
                    || pushes.SubscriptionAfterHubCallback(Id, record.Push, question, now) is not { } subscription
                )
                {
                    return false;
                }

                var answered = record with { Push = subscription };
                if (await records.TryWrite(Id, Journal, Journal.LastCommit.Version, answered, now, cancellation))
                {
                    return true;
                }
            }

            throw StorageException.Contended();
        });
    }

    public async Task<bool> IsCallbackTokenValid(string token, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        return Committed.IsPolled
            && (await records.Read(Id, cancellation)).Push is { } subscription
            && pushes.IsValidToken(Id, subscription, token);
    }

    public async Task<Heard> AcceptHubDelivery(HubDelivery delivery, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        await Journal.ReadNewEvents(cancellation);
        if (
            !Committed.IsPolled
            || (await records.Read(Id, cancellation)).Push is not { } subscription
            || !pushes.IsValidToken(Id, subscription, delivery.Token)
        )
        {
            return Heard.Unasked;
        }

        if (await pushes.VerifyAndDecompress(Id, subscription, delivery, cancellation) is not { } document)
        {
            return Heard.NotSigned;
        }

        await SchedulePollSoon(cancellation);
        if (_readings.Count < MaxPendingDeliveries)
        {
            _ = ImportHubDelivery(document, delivery.MediaType);
        }

        return Heard.TakenIn;
    }

    /// <summary>Imports pending deliveries of a hub before the deactivation, as far as time allows.</summary>
    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        await _readings
            .Completion.WaitAsync(cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>
    /// After a change of what is read, or a restart, the next poll follows soon. Null if polling is not affected.
    /// </summary>
    private async Task<Statement?> ResetPollingStatement(SourceChange change, CancellationToken cancellation)
    {
        if (change is { Address: null, IsStopped: null, TakesWholePosts: null })
        {
            return null;
        }

        var record = (await records.Read(Id, cancellation)).WithListingDue();
        if (change.TakesWholePosts is { } takesWholePosts && takesWholePosts != Committed.Settings?.TakesWholePosts)
        {
            record = record with { WordPress = record.WordPress?.WithSummariesOutdated() };
        }

        if (change is { Address: null, IsStopped: null })
        {
            return PollRecords.SaveStatement(Id, record with { Next = Committed.IsPolled ? clock.Now() : null });
        }

        DateTimeOffset? next = change.IsStopped == true ? null : PollSchedule.FirstPollTime(Id.Value, clock.Now());
        return PollRecords.SaveStatement(Id, record with { Next = next, Failures = 0, Push = null });
    }

    /// <summary>
    /// Schedules a poll before a delivery is acknowledged: the hub does not repeat it, so the poll finds what could not
    /// be imported.
    /// </summary>
    private Task<bool> SchedulePollSoon(CancellationToken cancellation) =>
        _recording.RunAfterEarlierWork(async () =>
        {
            var record = await records.Read(Id, cancellation);
            var soon = clock.Now() + pollDelayAfterDelivery;
            if (record.Next <= soon)
            {
                return true;
            }

            var rescheduled = record with { Next = soon };
            return await records.TryWrite(
                Id,
                Journal,
                Journal.LastCommit.Version,
                rescheduled,
                clock.Now(),
                cancellation
            );
        });

    /// <summary>Imports a delivery in the background. Never throws, because nobody awaits it.</summary>
    private async Task ImportHubDelivery(ReadOnlyMemory<byte> document, string? mediaType)
    {
        try
        {
            await _readings.RunAfterEarlierWork(() => ReadAndImport(Parse, isPushed: true));
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotTakenIn(e, Id);
        }

        Task<SourcePollResult> Parse(PollRecord before, string centre, DateTimeOffset now)
        {
            var settings = Committed.Settings!;
            return Task.FromResult(
                SourceReader.ReadHubDelivery(Id, settings, centre, before, document, mediaType, now)
            );
        }
    }

    /// <param name="isRequested">
    /// True if somebody asked for it, or after a restore. It then includes WordPress's older posts, so it cannot join a
    /// scheduled poll.
    /// </param>
    private Task StartOrJoinPoll(bool isRequested)
    {
        if (_polling.IsCompleted || (isRequested && !_isPollRequested))
        {
            _isPollRequested = isRequested;
            _polling = _readings.RunAfterEarlierWork(() => ReadAndImport(Read, isPushed: false));
        }

        return _polling;

        Task<SourcePollResult> Read(PollRecord before, string centre, DateTimeOffset now)
        {
            var record = isRequested ? before.WithListingDue() : before;
            return reader.Poll(Id, Committed.Settings!, centre, record, now, CancellationToken.None);
        }
    }

    /// <summary>
    /// Polls and imports. The record is written after the import: after a crash in between, the items are imported
    /// again, which changes nothing.
    /// </summary>
    private async Task<bool> ReadAndImport(
        Func<PollRecord, string, DateTimeOffset, Task<SourcePollResult>> read,
        bool isPushed
    )
    {
        var state = Committed;
        var version = Journal.LastCommit.Version;
        var before = await records.Read(Id, CancellationToken.None);
        var centre = await GrainFactory.Centre(state.Centre).Get(CancellationToken.None);
        var centreName = centre.Value?.Profile.Name ?? state.Centre.Value;
        var result = await read(before, centreName, clock.Now());
        if (isPushed && result.Attempt.FailureCode is not null)
        {
            return false; // a faulty delivery of a hub says nothing about the source
        }

        var intake = GrainFactory.NewsImport(state.Centre);
        PolledSource source = new(Id, state.Centre, centreName, state.Settings!, state.Review ?? PostReview.None);
        result = await following.Complete(source, result, clock.Now());
        var outcomes = ImmutableArray.CreateBuilder<(IncomingItem Item, TakenAs As)>(result.NewOrChangedItems.Length);
        foreach (var item in result.NewOrChangedItems)
        {
            var takenAs = await intake.ImportItem(
                item with
                {
                    SourceMoved = result.NextPollRecord.Moved,
                },
                CancellationToken.None
            );
            outcomes.Add((item, takenAs));
        }

        // Not as the server, whose withdrawals a restore does not repeat.
        Caller editor = new(Person: null, state.Centre, Role.Editor, Scopes: [], Key: null);
        await following.WithdrawMissing(editor, result.PostsToWithdraw, CancellationToken.None);
        await intake.MergeDuplicates(CancellationToken.None);
        var taken = outcomes.Count(it => it.As == TakenAs.New);
        var revised = outcomes.Count(it => it.As == TakenAs.Revision);
        var after = result.NextPollRecord;
        if (!result.NewOrChangedItems.IsEmpty)
        {
            after = after.WithImportResults(outcomes) with { ItemsSeen = before.ItemsSeen + taken, ItemsNew = taken };
        }

        after = await following.WithoutErasedLinks(Committed.Centre, after);
        FailurePoint.TriggerIfSelected("before-poll-recorded");
        if (await RecordWithPollState(after, result, isPushed, taken + revised, version))
        {
            await RecordHealthAndMoveEvents(result.Attempt);
            Polled(Id, result.Attempt.FailureCode ?? "ok", result.NewOrChangedItems.Length, taken);
        }

        return true;
    }

    /// <summary>
    /// Writes the poll record, and subscribes at the hub if that is due. The record comes first, because the hub may
    /// respond immediately.
    /// </summary>
    private async Task<bool> RecordWithPollState(
        PollRecord after,
        SourcePollResult result,
        bool isPushed,
        int found,
        long version
    )
    {
        var (subscription, askedRecord, isWritten) = await _recording.RunAfterEarlierWork(async () =>
        {
            var now = clock.Now();
            var knownRecord = (await records.Read(Id, CancellationToken.None)).Push;
            var next = result.Attempt.FailureCode is null
                ? pushes.SubscriptionForNextRequest(knownRecord, result.NamedHub, Id, now)
                : knownRecord;
            next = next is null ? null : next with { IsProven = isPushed || (next.IsProven && found == 0) };
            var record = after with
            {
                Push = next,
                Next = result.IsUnfinished ? after.Next : WebSubPlan.NextPollTime(after.Next, next, now),
            };
            return (
                next,
                knownRecord,
                await records.TryWrite(Id, Journal, version, record, now, CancellationToken.None)
            );
        });
        if (isWritten && subscription is not null && subscription.Asked != askedRecord?.Asked)
        {
            await subscriber.RequestSubscription(
                subscription.Offer,
                pushes.CallbackUrlOf(Id, subscription),
                pushes.DecryptSecret(Id, subscription)!,
                CancellationToken.None
            );
        }

        return isWritten;
    }

    /// <summary>
    /// Records what follows from the poll. If another source of the centre already has the new URL, this one keeps its
    /// old one.
    /// </summary>
    private async Task RecordHealthAndMoveEvents(PollOutcome attempt)
    {
        Command command = new(Caller.System, $"source:{Id}:judged@{Journal.LastCommit.Version}", "");
        var outcome = await Record(
            command,
            it => it.RecordPollResult(attempt),
            AppendExtras.SkipIfNoEvents,
            CancellationToken.None
        );
        if (!outcome.Succeeded && attempt.MovedTo is not null)
        {
            var retry = command with { Id = $"{command.Id}:here" };
            await Record(
                retry,
                it => it.RecordPollResult(attempt with { MovedTo = null }),
                AppendExtras.SkipIfNoEvents,
                CancellationToken.None
            );
        }
    }

    private static SourceHealth Health(Source state, PollRecord record) =>
        new(
            State: state.State,
            LastAttempt: record.Attempted,
            LastSuccess: record.Succeeded,
            LastError: record.Error,
            Failures: record.Failures,
            NextPoll: state.IsPolled ? record.Next : null,
            Format: record.Format,
            ItemsSeen: record.ItemsSeen,
            ItemsNew: record.ItemsNew,
            LastItem: record.Times.IsEmpty ? null : record.Times[0],
            UsualInterval: PublishingInterval.MedianIntervalBetween(record.Times),
            Flaws: record.Flaws,
            Dropped: record.Dropped
        )
        {
            FollowsOlderPosts =
                state is { IsPolled: true, State: not SourceState.Failing } && record.WordPress is { IsOpen: true },
            OffersWholePosts = record.WordPress is { IsOpen: true } site && site.Posts.Values.Any(it => it.IsSummary),
            MissingPosts = state.Reason == SourceView.CommentsCode ? null : state.Review?.Listed,
        };

    private async Task<Outcome<SourceView>> RecordWithPollState(
        Command command,
        Func<Source, Decision<SourceEvent>> decide,
        Statement? poll,
        CancellationToken cancellation
    )
    {
        var extras = AppendExtras.None with { ExtraStatements = poll is null ? [] : [poll] };
        var outcome = await Record(command, decide, extras, cancellation);
        return outcome.Select(it => it.State.ToView(Id, it.Version));
    }

    private Refusal? CheckVisible(Caller by)
    {
        DeactivateSoonIfUnknown();
        return Committed.CheckVisible(by);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A delivery of the hub of {Source} could not be imported; the source is polled soon"
    )]
    private partial void NotTakenIn(Exception error, SourceId source);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Source} polled: {Outcome}, {Items} items, {New} new")]
    private partial void Polled(SourceId source, string outcome, int items, int @new);
}
