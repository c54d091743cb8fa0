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
        return await Execute(
            command,
            it => it.Register(Id, command.By, draft, isCentre, clock.Now()),
            ToView,
            cancellation
        );
    }

    public async Task<Outcome<SourceView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckVisible(by) is { } refusal ? refusal : ToView(current);
    }

    public async Task<Outcome<SourceHealth>> GetHealth(Caller by, CancellationToken cancellation)
    {
        var (source, _) = await Read(cancellation);
        return source.CheckVisible(by) is { } refusal ? refusal : source.ToHealth(await records.Read(Id, cancellation));
    }

    public async Task<Outcome<SourceView>> Edit(Command command, SourceChange change, CancellationToken cancellation)
    {
        var lastPoll = await records.Read(Id, cancellation);
        var closed = await GrainFactory.ClosedAmong([Committed.Centre], command.By, cancellation);
        return await Execute(
            command,
            source => source.Edit(Id, command.By, change, closed, lastPoll, clock.Now()),
            ToView,
            cancellation
        );
    }

    public Task<Outcome<SourceView>> Remove(Command command, CancellationToken cancellation) =>
        Execute(command, source => source.Remove(Id, command.By), ToView, cancellation);

    public async Task<Outcome<SourceView>> ReviewPosts(
        Command command,
        PostReviewAnswer answer,
        CancellationToken cancellation
    )
    {
        var live = await following.ListLive(answer.Updates, cancellation);
        var outcome = await Execute(command, it => it.ReviewPosts(command.By, answer, live), ToView, cancellation);
        if (outcome.Succeeded && answer.Withdraws)
        {
            // Not the caller's token: the review is recorded, so a browser that leaves must not keep posts published.
            await following.WithdrawReviewed(command.By, Committed, live, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<Outcome<SourceHealth>> Poll(Caller by, CancellationToken cancellation)
    {
        var (source, _) = await Read(cancellation);
        if (source.CheckCanPoll(by) is { } refusal)
        {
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
        await Read(cancellation);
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

    public async Task<bool> IsCallbackTokenValid(string token, CancellationToken cancellation) =>
        await FindSubscription(token, cancellation) is not null;

    public async Task<Heard> AcceptHubDelivery(HubDelivery delivery, CancellationToken cancellation)
    {
        await Journal.ReadNewEvents(cancellation);
        if (await FindSubscription(delivery.Token, cancellation) is not { } subscription)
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

    private SourceView ToView(Versioned<Source> current) => current.State.ToView(Id, current.Version);

    /// <summary>
    /// The subscription with this callback token; null if there is none, or the source is not polled.
    /// </summary>
    private async Task<HubSubscriptionRecord?> FindSubscription(string token, CancellationToken cancellation)
    {
        var (source, _) = await Read(cancellation);
        var subscription = source.IsPolled ? (await records.Read(Id, cancellation)).Push : null;
        return subscription is not null && pushes.IsValidToken(Id, subscription, token) ? subscription : null;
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
            _polling = _readings.RunAfterEarlierWork(() => ReadAndImport(Fetch, isPushed: false));
        }

        return _polling;

        Task<SourcePollResult> Fetch(PollRecord before, string centre, DateTimeOffset now)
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

        PolledSource source = new(Id, state.Centre, centreName, state.Settings!, state.Review ?? PostReview.None);
        result = await following.Complete(source, result, clock.Now());
        var outcomes = await following.ImportAndWithdraw(state.Centre, result);
        var taken = outcomes.Count(it => it.As == TakenAs.New);
        var revised = outcomes.Count(it => it.As == TakenAs.Revision);
        var after = result.NextPollRecord;
        if (!result.NewOrChangedItems.IsEmpty)
        {
            after = after.WithImportResults(outcomes) with { ItemsSeen = before.ItemsSeen + taken, ItemsNew = taken };
        }

        after = await following.WithoutErasedLinks(Committed.Centre, after);
        FailurePoint.TriggerIfSelected("before-poll-recorded");
        if (await SavePollAndSubscribe(after, result, isPushed, taken + revised, version))
        {
            await ApplyPollResult(result.Attempt);
            Polled(Id, result.Attempt.FailureCode ?? "ok", result.NewOrChangedItems.Length, taken);
        }

        return true;
    }

    /// <summary>
    /// Writes the poll record, and subscribes at the hub if that is due. The record comes first, because the hub may
    /// respond immediately.
    /// </summary>
    private async Task<bool> SavePollAndSubscribe(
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
    private async Task ApplyPollResult(PollOutcome attempt)
    {
        var command = Command.Internal(Caller.System, $"source:{Id}:judged@{Journal.LastCommit.Version}");
        var outcome = await Execute(
            command,
            source => source.RecordPollResult(attempt),
            CancellationToken.None,
            CommandOptions.SkipsEmptyCommand
        );
        if (!outcome.Succeeded && attempt.MovedTo is not null)
        {
            await Execute(
                command with
                {
                    Id = $"{command.Id}:here",
                },
                source => source.RecordPollResult(attempt with { MovedTo = null }),
                CancellationToken.None,
                CommandOptions.SkipsEmptyCommand
            );
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A delivery of the hub of {Source} could not be imported; the source is polled soon"
    )]
    private partial void NotTakenIn(Exception error, SourceId source);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Source} polled: {Outcome}, {Items} items, {New} new")]
    private partial void Polled(SourceId source, string outcome, int items, int @new);
}
