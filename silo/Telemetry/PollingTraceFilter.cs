using System.Diagnostics;
using OpenTelemetry;

namespace NetworkBackend.Silo.Telemetry;

/// <summary>
/// Drops traces that begin with a query or a grain call. An idle server polls in these ways many times a second.
/// </summary>
internal sealed class PollingTraceFilter : BaseProcessor<Activity>
{
    /// <summary>At the start, so that the spans below it inherit the decision.</summary>
    public override void OnStart(Activity data)
    {
        if (data is { Source.Name: "Npgsql" or NetworkTelemetry.Calls, ParentId: null })
        {
            data.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
        }
    }
}
