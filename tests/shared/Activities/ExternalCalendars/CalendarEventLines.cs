using System.Collections.Immutable;

namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>An event of one hour in Norwegian time, for <see cref="PublishedCalendars"/>.</summary>
internal sealed record CalendarEventLines(string Uid, string Title, DateOnly Day, int Hour)
{
    public ImmutableArray<string> Others { get; init; } = [];

    public static implicit operator string(CalendarEventLines lines) => lines.ToString();

    public CalendarEventLines Weekly(DateOnly? until = null) =>
        With(
            until is { } last
                ? FormattableString.Invariant($"RRULE:FREQ=WEEKLY;UNTIL={last:yyyyMMdd}T215959Z")
                : "RRULE:FREQ=WEEKLY"
        );

    public CalendarEventLines At(string place) => With($"LOCATION:{place}");

    public CalendarEventLines Except(DateOnly day) => With($"EXDATE;{TimeOn(day, Hour)}");

    /// <summary>The exception of a series that moves one of its dates.</summary>
    public CalendarEventLines Moving(DateOnly usualDay, DateOnly day, int hour) =>
        new CalendarEventLines(Uid, Title, day, hour).With($"RECURRENCE-ID;{TimeOn(usualDay, Hour)}");

    public CalendarEventLines With(string line) => this with { Others = Others.Add(line) };

    public override string ToString() =>
        string.Join(
            '\n',
            [
                $"UID:{Uid}",
                $"SUMMARY:{Title}",
                $"DTSTART;{TimeOn(Day, Hour)}",
                $"DTEND;{TimeOn(Day, Hour + 1)}",
                .. Others,
            ]
        );

    private static string TimeOn(DateOnly day, int hour) =>
        FormattableString.Invariant($"TZID=Europe/Oslo:{day:yyyyMMdd}T{hour:00}0000");
}
