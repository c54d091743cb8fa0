using System.Globalization;

namespace NetworkBackend.Monitoring;

/// <summary>
/// A silo's version and start, as its name in the cluster: <c>0.5.0_20261103T090000Z</c>. Every silo has the names of all others in memory, so both are known
/// also of a silo that is dead, and without the database.
/// </summary>
internal static class SiloLabel
{
    private const string Time = "yyyyMMdd'T'HHmmss'Z'";

    /// <summary>The name of a silo of this release.</summary>
    public static string Of(DateTimeOffset started) =>
        $"{typeof(SiloLabel).Assembly.GetName().Version!.ToString(3)}_{started.UtcDateTime.ToString(Time, CultureInfo.InvariantCulture)}";

    /// <summary>Both are null for the random names of releases before 0.5.0.</summary>
    public static (string? Version, DateTimeOffset? Started) Read(string? name) => name?.Split('_') is [var version, var time]
        && DateTimeOffset.TryParseExact(time, Time, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var started)
            ? (version, started) : (null, null);
}
