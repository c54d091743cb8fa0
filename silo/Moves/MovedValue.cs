using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Silo.Moves;

/// <summary>Converts values of both databases to one form, for comparison and copying.</summary>
internal static class MovedValue
{
    /// <param name="value">The driver's value.</param>
    /// <param name="type">PostgreSQL's name of the column type.</param>
    public static object? Normalise(object value, string type) =>
        (value, type) switch
        {
            (DBNull, _) => null,
            (string text, "text") => text,
            (long or int, "bigint" or "integer") => Convert.ToInt64(value, CultureInfo.InvariantCulture),
            (bool flag, "boolean") => flag,
            (long number, "boolean") => number != 0,
            (byte[] bytes, "bytea") => bytes,
            (DateTime time, "timestamp with time zone") => TruncateToMicroseconds(time),
            (string text, "timestamp with time zone") => TruncateToMicroseconds(
                DateTime.Parse(
                    text,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal
                )
            ),
            _ => throw new InvalidDataException(
                $"a {value.GetType().Name} cannot be copied to a column of type {type}"
            ),
        };

    /// <summary>Adds a value with its length, so that different rows never give the same input.</summary>
    public static void Add(IncrementalHash hash, object? value)
    {
        var bytes = value switch
        {
            null => [],
            byte[] raw => raw,
            DateTimeOffset time => Encoding.UTF8.GetBytes(time.UtcTicks.ToString(CultureInfo.InvariantCulture)),
            _ => Encoding.UTF8.GetBytes(Convert.ToString(value, CultureInfo.InvariantCulture)!),
        };
        hash.AppendData(BitConverter.GetBytes(value is null ? -1L : bytes.Length));
        hash.AppendData(bytes);
    }

    /// <summary>Serialises a key; ParseKey reads it again.</summary>
    public static string SerialiseKey(IEnumerable<object?> key) => JsonSerializer.Serialize(key);

    /// <param name="text">The result of <see cref="SerialiseKey"/>.</param>
    /// <param name="types">The types of the key's columns.</param>
    public static IEnumerable<object?> ParseKey(string text, IEnumerable<string> types) =>
        JsonSerializer
            .Deserialize<JsonElement[]>(text)!
            .Zip(types, (json, type) => type switch
                {
                    "bigint" or "integer" => json.GetInt64(),
                    "boolean" => json.GetBoolean(),
                    "bytea" => json.GetBytesFromBase64(),
                    "timestamp with time zone" => json.GetDateTimeOffset(),
                    _ => (object?)json.GetString(),
                });

    // PostgreSQL stores microseconds. Times that Orleans writes to SQLite are more precise.
    private static DateTimeOffset TruncateToMicroseconds(DateTime time) =>
        new(time.Ticks - (time.Ticks % TimeSpan.TicksPerMicrosecond), TimeSpan.Zero);
}
