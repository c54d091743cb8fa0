using System.Globalization;
using System.Security.Cryptography;

namespace NetworkBackend.Monitoring;

/// <summary>
/// A silo's version and start, as its name in the cluster: <c>0.5.0_20261103T090000Z_3f2a1</c>. Every silo has the
/// names of all others in memory, so both are known also of a silo that is dead, and without the database.
/// </summary>
internal static class SiloLabel
{
    private const string Time = "yyyyMMdd'T'HHmmss'Z'";

    /// <summary>
    /// A new name for a silo of this release. Its random end tells silos apart that start in the same second.
    /// </summary>
    public static string GenerateName(DateTimeOffset started) =>
        string.Join(
            '_',
            typeof(SiloLabel).Assembly.GetName().Version!.ToString(3),
            started.UtcDateTime.ToString(Time, CultureInfo.InvariantCulture),
            RandomNumberGenerator.GetHexString(5, lowercase: true)
        );

    /// <summary>Both are null for the random names of releases before 0.5.0.</summary>
    public static (string? Version, DateTimeOffset? Started) Parse(string? name)
    {
        if (name?.Split('_') is not [var version, var time, _])
        {
            return (null, null);
        }

        var isTime = DateTimeOffset.TryParseExact(
            time,
            Time,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var started
        );
        return isTime ? (version, started) : (null, null);
    }
}
