using Xunit.Sdk;

namespace NetworkBackend.Tests;

/// <summary>
/// An instant some seconds ahead, for a server process, whose clock a test cannot move. On a busy machine it can come
/// before the test has prepared for it. The test then begins again with twice the time. With a silo in the test's
/// process, set the clock instead.
/// </summary>
internal sealed class Soon
{
    /// <summary>
    /// The last has eight times the time of the first. With more, a wait for a feed would end before the instant.
    /// </summary>
    private const int MaxAttempts = 4;

    private readonly TimeSpan _ahead;
    private DateTimeOffset? _at;
    private bool _isPrepared;

    private Soon(TimeSpan ahead) => _ahead = ahead;

    /// <summary>The instant, counted from its first use, and rounded up to a whole second.</summary>
    public DateTimeOffset At =>
        _at ??= DateTimeOffset.FromUnixTimeSeconds((TestClock.Now + _ahead).ToUnixTimeSeconds() + 1);

    private bool HasCome => _at <= TestClock.Now;

    /// <summary>
    /// Runs a test that calls <see cref="MarkPrepared"/>. It is repeated if an assertion fails before that call, and
    /// the instant has come when the test ends. So assert what the test is about after the call.
    /// </summary>
    public static async Task Run(double seconds, Func<Soon, Task> test)
    {
        for (var (attempt, ahead) = (1, TimeSpan.FromSeconds(seconds)); ; attempt++, ahead *= 2)
        {
            Soon soon = new(ahead);
            try
            {
                await test(soon);
            }
            catch (XunitException) when (!soon._isPrepared && soon.HasCome && attempt < MaxAttempts)
            {
                continue;
            }

            Assert.True(soon._isPrepared, "the test never said that it was prepared");
            return;
        }
    }

    /// <summary>Says that everything is done that has to happen before the instant.</summary>
    public void MarkPrepared()
    {
        Assert.False(HasCome, $"preparing took more than {_ahead}");
        _isPrepared = true;
    }

    /// <summary>Ends when the instant has come.</summary>
    public Task WaitUntilDue() => Waiting.Until(() => At <= TestClock.Now);
}
