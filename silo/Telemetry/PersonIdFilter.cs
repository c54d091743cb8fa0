using System.Diagnostics;
using OpenTelemetry;

namespace NetworkBackend.Silo.Telemetry;

/// <summary>
/// Removes ids of people and API keys from the spans of grain calls and appends. Together with the request in the same
/// trace, they would reveal who registered for what.
/// </summary>
internal sealed class PersonIdFilter : BaseProcessor<Activity>
{
    public override void OnEnd(Activity data)
    {
        foreach (var (name, value) in data.TagObjects.ToArray())
        {
            // The value is a grain id or a stream name: type, slash, key.
            if (value is string grain && grain.Split('/', 2) is ["person" or "key", _] and var parts)
            {
                data.SetTag(name, parts[0]);
            }
        }
    }
}
