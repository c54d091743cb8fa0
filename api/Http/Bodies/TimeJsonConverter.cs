using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>
/// Writes times with their offset: whole seconds without decimals, e.g. <c>2026-05-17T12:00:00+00:00</c>, because
/// released clients compare them as text, and all others with six, because some parsers accept only three or six. Reads
/// any time of ISO 8601-1, with or without an offset.
/// </summary>
internal sealed class TimeJsonConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(
            value.ToString(
                value.Ticks % TimeSpan.TicksPerSecond < TimeSpan.TicksPerMicrosecond
                    ? "yyyy-MM-dd'T'HH:mm:sszzz"
                    : "yyyy-MM-dd'T'HH:mm:ss.ffffffzzz",
                CultureInfo.InvariantCulture
            )
        );
}
