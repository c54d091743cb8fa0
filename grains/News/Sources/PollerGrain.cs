using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.Sources;

/// <summary>Checks every few seconds which sources and calendars are due, and polls some at a time.</summary>
/// <remarks>Reentrant, so that a slow round blocks no other call.</remarks>
[GrainType("poller"), Reentrant]
internal sealed partial class PollerGrain(IReadModel readModel, TimeProvider clock, ILogger<PollerGrain> log)
    : PollingGrain(clock),
        IPollerGrain
{
    /// <summary>The number of parallel polls. Most of their time is spent waiting for other servers.</summary>
    private const int SideBySide = 64;

    private readonly HashSet<DuePoll> _reading = [];
    private bool _isPolling;

    protected override bool CallsOtherServers => true;

    /// <summary>
    /// Never throws, because the next round tries again. Slow sources do not delay others that become due.
    /// </summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        if (_isPolling)
        {
            return;
        }

        _isPolling = true;
        try
        {
            while (
                SideBySide - _reading.Count is > 0 and var free
                && await ListDueSources(free, cancellation) is { IsEmpty: false } due
            )
            {
                foreach (var source in due)
                {
                    _reading.Add(source);
                    _ = PollSource(source);
                }
            }
        }
        catch (StorageException e)
        {
            PollFailed(e);
        }
        finally
        {
            _isPolling = false;
        }
    }

    /// <summary>The sources that have been due longest, without those that are being polled.</summary>
    private async Task<ImmutableArray<DuePoll>> ListDueSources(int free, CancellationToken cancellation)
    {
        var due = await readModel.Query(
            $"""
            SELECT source AS id, 'source' AS kind, next FROM source_poll WHERE next <= {Clock.Now()}
            UNION ALL SELECT centre AS id, 'calendar' AS kind, next FROM calendar_poll WHERE next <= {Clock.Now()}
            ORDER BY next, id LIMIT {(long)(SideBySide + _reading.Count)}
            """,
            row => new DuePoll(row.Text("id"), IsCalendar: row.Text("kind") == "calendar"),
            cancellation
        );
        return [.. due.Where(it => !_reading.Contains(it)).Take(free)];
    }

    /// <summary>Polls a source. An error does not affect the others.</summary>
    private async Task PollSource(DuePoll source)
    {
        try
        {
            if (source.IsCalendar)
            {
                await GrainFactory.ExternalCalendar(new(source.Id)).PollIfDue(CancellationToken.None);
            }
            else
            {
                await GrainFactory.Source(new(source.Id)).PollIfDue(CancellationToken.None);
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotRead(e, source.Id);
            await Task.Delay(PollInterval, Clock); // prevents a tight loop if a source's grain fails immediately; ends after one interval
        }
        finally
        {
            _reading.Remove(source);
            if (_reading.Count == SideBySide / 2)
            {
                _ = Poll(CancellationToken.None); // if many are due, the next ones do not wait for the timer
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The source {Source} could not be polled; it is tried again")]
    private partial void NotRead(Exception error, string source);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The list of sources to poll could not be read; it is tried again"
    )]
    private partial void PollFailed(Exception error);

    /// <summary>A source by its id, or a calendar by that of its centre.</summary>
    private sealed record DuePoll(string Id, bool IsCalendar);
}
