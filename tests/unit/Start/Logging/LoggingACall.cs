using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Start.Logging;
using Orleans.Serialization.Invocation;

namespace NetworkBackend.Tests.Start.Logging;

/// <summary>Orleans writes a message that came too late with all that is in it.</summary>
public sealed class LoggingACall : IDisposable
{
    private const string Said = "Kari Nordmann";
    private readonly KeptLog _kept = new();

    public void Dispose() => _kept.Dispose();

    [Fact]
    public void a_logged_grain_call_omits_its_arguments()
    {
        var message = Late();
        Assert.Contains(Said, message.ToString(), StringComparison.Ordinal);

        new LimitedLogger(_kept, TestClock.Provider).LogWarning(
            "Dropping expired message {Message} after {Time:g}",
            message,
            TimeSpan.FromSeconds(30)
        );

        Assert.Equal(["Dropping expired message String after 00:00:30"], _kept.Lines);
    }

    [Fact]
    public void a_logged_timeout_exception_omits_the_calls_arguments()
    {
        TimeoutException late = new($"Response did not arrive on time in 00:00:30 for message: {Late()}. ");
        AggregateException failure = new("It failed", new InvalidOperationException("because of this", late));

        new LimitedLogger(_kept, TestClock.Provider).LogError(failure, "It failed");

        var written = Assert.Single(_kept.Exceptions)!.ToString();
        Assert.DoesNotContain(Said, written, StringComparison.Ordinal);
        Assert.Contains(
            "System.TimeoutException: Response did not arrive on time in 00:00:30 for message: (left out)",
            written,
            StringComparison.Ordinal
        );
        Assert.Contains("because of this", written, StringComparison.Ordinal);
    }

    [Fact]
    public void other_exceptions_are_logged_unchanged()
    {
        InvalidOperationException failure = new("Request failed [1]");

        new LimitedLogger(_kept, TestClock.Provider).LogError(failure, "It failed");

        Assert.Same(failure, Assert.Single(_kept.Exceptions));
    }

    /// <summary>A message as Orleans has it: its type is not public.</summary>
    private static object Late()
    {
        var type = typeof(IClusterClient).Assembly.GetType("Orleans.Runtime.Message", throwOnError: true)!;
        var message = Activator.CreateInstance(type)!;
        type.GetProperty("BodyObject")!.SetValue(message, Response.FromResult(Said));
        return message;
    }
}
