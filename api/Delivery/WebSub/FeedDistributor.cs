using System.Collections.Concurrent;
using NetworkBackend.WebSub;

namespace NetworkBackend.Api.WebSub;

/// <summary>
/// Renders the feed documents with subscribers, and passes them to the hub's grains for distribution. Only one gateway
/// at a time does this. While a document is being distributed, it is rendered again only if its feed has changed.
/// </summary>
internal sealed partial class FeedDistributor(
    Topics topics,
    IGrainFactory grains,
    IHostApplicationLifetime lifetime,
    ILogger<FeedDistributor> log
) : BackgroundService
{
    private static readonly TimeSpan pause = TimeSpan.FromSeconds(1);
    private readonly string _name = Guid.NewGuid().ToString("n");
    private readonly ConcurrentDictionary<string, int> _distributing = new(StringComparer.Ordinal);
    private bool _isLost;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await WaitForApplicationStart(stoppingToken);
        while (!stoppingToken.IsCancellationRequested)
        {
            await DistributeDueFeeds(stoppingToken);

            // Polls until the process stops: nothing signals that a feed with subscribers has changed, or that a
            // delivery is due again.
            await Task.Delay(pause, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task WaitForApplicationStart(CancellationToken cancellation)
    {
        TaskCompletionSource started = new();
        await using var whenStarted = lifetime.ApplicationStarted.Register(started.SetResult);
        await using var whenStopped = cancellation.Register(() => started.TrySetResult());
        await started.Task;
    }

    /// <summary>Never throws, because the next pass tries again.</summary>
    private async Task DistributeDueFeeds(CancellationToken cancellation)
    {
        await RunAndLogFailure(
            async () =>
            {
                foreach (var due in await grains.Hub.ClaimDueTopics(_name, cancellation))
                {
                    if (due.IsChanged || !_distributing.ContainsKey(due.Address))
                    {
                        await RunAndLogFailure(() => DistributeOrEndTopic(due, cancellation), cancellation);
                    }
                }

                _isLost = false;
            },
            cancellation
        );
    }

    /// <summary>A document that cannot be rendered does not delay the others.</summary>
    private async Task RunAndLogFailure(Func<Task> action, CancellationToken cancellation)
    {
        try
        {
            await action();
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // While the grains are unreachable, this is logged only once.
            if (!cancellation.IsCancellationRequested && !_isLost)
            {
                _isLost = true;
                PollFailed(e);
            }
        }
    }

    private async Task DistributeOrEndTopic(DueTopic due, CancellationToken cancellation)
    {
        if (await topics.RenderFeedAtUrl(due.Address, cancellation) is not { } newRepresentation)
        {
            await grains.Topic(due.Address).EndSubscriptions(due.Address, cancellation);
        }
        else
        {
            var bytes = System.Runtime.InteropServices.ImmutableCollectionsMarshal.AsImmutableArray(
                newRepresentation.Body
            );
            _ = SendToTopicGrain(
                due.Address,
                new TopicContent(due.Version, Topics.HubUrlOf(due.Address), newRepresentation.MediaType, bytes)
            );
        }
    }

    private async Task SendToTopicGrain(string address, TopicContent content)
    {
        _distributing.AddOrUpdate(address, 1, (_, number) => number + 1);
        try
        {
            await grains.Topic(address).DistributeContent(address, content, CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            PollFailed(e);
        }
        finally
        {
            if (_distributing.AddOrUpdate(address, 0, (_, number) => number - 1) <= 0)
            {
                _distributing.TryRemove(KeyValuePair.Create(address, 0));
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Not all subscribers of a feed could be notified; it is tried again"
    )]
    private partial void PollFailed(Exception error);
}
