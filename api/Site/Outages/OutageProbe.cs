using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>A timely answer of the database.</summary>
/// <param name="Change">The last change of centres, hours and names.</param>
/// <param name="Took">How long it took.</param>
internal sealed record ProbeAnswer(long Change, DateTimeOffset Asked, TimeSpan Took);

/// <summary>
/// Finds out whether a silo and the database answer, with one statement. At most one call waits at a time, however many
/// ask. Thread-safe.
/// </summary>
internal sealed partial class OutageProbe(
    SiteDirectory directory,
    GatewayOptions options,
    TimeProvider clock,
    ILogger<OutageProbe> log
) : ISingleton
{
    /// <summary>
    /// A late call goes on for this long: cancelled at once, it could never open a connection to a distant database.
    /// </summary>
    private static readonly TimeSpan grace = TimeSpan.FromSeconds(4);

    private readonly Lock _gate = new();
    private Task _call = Task.CompletedTask;
    private Task<ProbeAnswer?> _result = Task.FromResult<ProbeAnswer?>(null);
    private volatile bool _isOutage;

    /// <summary>True if the last probe failed, or was late.</summary>
    public bool IsOutage => _isOutage;

    /// <summary>Probes, or joins the probe that is under way. Null if it fails or is late. Never throws.</summary>
    public Task<ProbeAnswer?> ProbeOrJoinRunningProbe()
    {
        lock (_gate)
        {
            if (_call.IsCompleted && _result.IsCompleted)
            {
                var started = QueryDatabase();
                started.Ignore(); // it can fail after its result was given up
                _call = started;
                _result = AwaitAndUpdateOutageState(started);
            }

            return _result;
        }
    }

    private async Task<ProbeAnswer> QueryDatabase()
    {
        var asked = clock.GetUtcNow();
        var started = clock.GetTimestamp();
        using CancellationTokenSource timeout = new(options.OutageFallbackTimeouts.ForProbe + grace, clock);
        var change = await directory.ReadLastChangeNumber(timeout.Token).WaitAsync(timeout.Token);
        return new(change, asked, clock.GetElapsedTime(started));
    }

    private async Task<ProbeAnswer?> AwaitAndUpdateOutageState(Task<ProbeAnswer> started)
    {
        try
        {
            var answer = await started.WaitAsync(options.OutageFallbackTimeouts.ForProbe, clock);
            if (_isOutage)
            {
                _isOutage = false;
                Ended();
            }

            return answer;
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            if (!_isOutage)
            {
                _isOutage = true;
                Began(failure.GetType().Name);
            }

            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The silos or the database do not answer ({Cause}); the site shows doors from its copy, if it has one"
    )]
    private partial void Began(string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The silos and the database answer again")]
    private partial void Ended();
}
