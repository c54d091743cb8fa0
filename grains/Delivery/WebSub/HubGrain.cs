using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.WebSub;

/// <summary>
/// The WebSub hub: every few seconds it verifies new requests, ends expired leases, and lists the documents to
/// distribute.
/// </summary>
/// <remarks>Reentrant, so that no pass blocks another.</remarks>
[GrainType("hub"), Reentrant]
internal sealed partial class HubGrain(Subscriptions subscriptions, TimeProvider clock, ILogger<HubGrain> log)
    : PollingGrain(clock),
        IHubGrain
{
    private const int MaxTopics = 200;

    /// <summary>
    /// How long one gateway has the task to distribute. After that time without a call, another takes over.
    /// </summary>
    private static readonly TimeSpan turn = TimeSpan.FromSeconds(5);

    private string? _gateway;
    private long _renewed;

    protected override bool CallsOtherServers => true;

    public async Task<ImmutableArray<DueTopic>> ClaimDueTopics(string gateway, CancellationToken cancellation)
    {
        if (_gateway != gateway && _gateway is not null && Clock.GetElapsedTime(_renewed) < turn)
        {
            return [];
        }

        _gateway = gateway;
        _renewed = Clock.GetTimestamp();
        return IsHeldBack ? [] : await subscriptions.DueTopics(MaxTopics, cancellation);
    }

    /// <summary>Never throws, because the next pass tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        try
        {
            foreach (var topic in await subscriptions.TopicsWithPendingRequests(MaxTopics, cancellation))
            {
                _ = VerifyPendingRequests(topic);
            }

            if (!ClockWatch.IsClockSuspectedWrong)
            {
                await subscriptions.DeleteExpiredSubscriptions(cancellation);
            }
        }
        catch (StorageException e)
        {
            PollFailed(e);
        }
    }

    private async Task VerifyPendingRequests(string topic)
    {
        try
        {
            await GrainFactory.Topic(topic).VerifyPendingRequests(topic, CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            PollFailed(e);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The list of subscriptions could not be read; it is tried again"
    )]
    private partial void PollFailed(Exception error);
}
