using System.Globalization;

namespace NetworkBackend.Tests.Desk;

/// <summary>Times as staff type them into a form: in Oslo, without an offset.</summary>
internal static class TypedTime
{
    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    /// <summary>An hour from now, or two if that is in the hour that comes twice, which forms refuse.</summary>
    public static DateTimeOffset Soon =>
        TestClock.Now.AddHours(oslo.IsAmbiguousTime(TestClock.Now.AddHours(1)) ? 2 : 1);

    public static string Of(DateTimeOffset instant) =>
        TimeZoneInfo.ConvertTime(instant, oslo).ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture);
}
