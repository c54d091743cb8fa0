using System.Diagnostics;
using NetworkBackend.Silo.Telemetry;

namespace NetworkBackend.Tests.Telemetry;

/// <summary>Drivers say in a span why something failed, and that may repeat what people wrote.</summary>
public class FailingInASpan
{
    [Fact]
    public void a_failed_span_keeps_the_exception_type_but_no_message()
    {
        using ActivitySource source = new(nameof(FailingInASpan));
        using ActivityListener listener = new()
        {
            ShouldListenTo = it => it == source,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
        };
        ActivitySource.AddActivityListener(listener);
        using var span = source.StartActivity("statement")!;
        span.AddException(new InvalidOperationException("Kari Nordmann"));
        span.SetTag("exception.message", "Kari Nordmann")
            .SetTag("exception.type", "InvalidOperationException")
            .SetStatus(ActivityStatusCode.Error, "Kari Nordmann");
        using ExceptionMessageFilter processor = new();

        processor.OnEnd(span);

        Assert.Empty(span.Events);
        Assert.True(span.Recorded, "the span itself is still exported");
        Assert.Equal(ActivityStatusCode.Error, span.Status);
        Assert.Null(span.StatusDescription);
        Assert.Equal("exception.type", Assert.Single(span.Tags).Key);
    }

    [Fact]
    public void span_events_other_than_exceptions_are_kept()
    {
        using Activity span = new("statement");
        span.AddEvent(new("received-first-response"));
        using ExceptionMessageFilter processor = new();

        processor.OnEnd(span);

        Assert.Single(span.Events);
    }
}
