using System.Diagnostics;
using System.Reflection;
using OpenTelemetry;

namespace NetworkBackend.Silo.Telemetry;

/// <summary>
/// Removes exception messages from spans, because they may repeat what people wrote. Drivers write them to tags and to
/// events. .NET has no way to remove events, so the private field with them is cleared. If a runtime has no such field,
/// spans with exceptions are not exported.
/// </summary>
internal sealed class ExceptionMessageFilter : BaseProcessor<Activity>
{
    private const string Exceptions = "exception";
    private static readonly FieldInfo? events = typeof(Activity).GetField(
        "_events",
        BindingFlags.Instance | BindingFlags.NonPublic
    );

    public override void OnEnd(Activity data)
    {
        data.SetTag("exception.message", null);
        data.SetTag("exception.stacktrace", null);
        if (data.StatusDescription is not null)
        {
            data.SetStatus(data.Status);
        }

        foreach (var spanEvent in data.EnumerateEvents())
        {
            if (spanEvent.Name == Exceptions)
            {
                RemoveEvents(data);
                return;
            }
        }
    }

    private static void RemoveEvents(Activity data)
    {
        events?.SetValue(data, null);
        if (data.Events.Any())
        {
            data.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
        }
    }
}
