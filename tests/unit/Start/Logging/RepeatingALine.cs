using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Start.Logging;

namespace NetworkBackend.Tests.Start.Logging;

/// <summary>A server that is away fails everything that needs it, many times a second.</summary>
public sealed class RepeatingALine : IDisposable
{
    private readonly SteppingClock _clock = new(new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly KeptLog _kept = new();

    public void Dispose() => _kept.Dispose();

    private ILogger Log => _log ??= new LimitedLoggerFactory(_kept, _clock).CreateLogger("a");

    private ILogger? _log;

    [Fact]
    public void a_repeated_line_is_logged_ten_times_and_then_once_a_minute_with_the_suppressed_count()
    {
        Fail(1_000);
        Assert.Equal(10, _kept.Lines.Count);

        for (var minute = 0; minute < 60; minute++)
        {
            _clock.Step(TimeSpan.FromMinutes(1));
            Fail(1_000);
        }

        Assert.Equal(10 + (60 * 2), _kept.Lines.Count);
        Assert.Equal("990 entries like the next one were suppressed", _kept.Lines[10]);
        Assert.Equal("999 entries like the next one were suppressed", _kept.Lines[12]);
    }

    [Fact]
    public void a_line_is_logged_normally_again_after_the_burst_ends()
    {
        Fail(11);
        _clock.Step(TimeSpan.FromMinutes(1));
        Fail(1);
        _clock.Step(TimeSpan.FromMinutes(1));
        _kept.Lines.Clear();

        Fail(10);

        Assert.Equal(10, _kept.Lines.Count);
    }

    [Fact]
    public void suppression_does_not_affect_other_lines_or_critical_entries()
    {
        Fail(1_000);
        _kept.Lines.Clear();

        _log!.LogError(new TimeoutException(), "The database failed");
        _log!.LogError(new InvalidOperationException(), "It failed");
        for (var i = 0; i < 20; i++)
        {
            _log!.LogInformation("The database failed");
            _log!.LogCritical("The database failed");
        }

        Assert.Equal(42, _kept.Lines.Count);
    }

    private void Fail(int times)
    {
        for (var i = 0; i < times; i++)
        {
            Log.LogError(new InvalidOperationException($"{i}"), "The database failed for the {Number}. time", i);
        }
    }
}
