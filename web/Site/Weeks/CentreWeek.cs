using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Weeks;

/// <summary>A day of a centre's week.</summary>
/// <param name="HoursLine">Said on a day without a programme, and on one with other hours than usual; else null.</param>
public sealed record DayOfProgramme(DateOnly Date, string? HoursLine, ImmutableArray<WeekRow> Rows);

/// <summary>A centre's week from Monday to Sunday, for its page, its shared text and its sheet.</summary>
/// <param name="door">The centre's address and telephone number.</param>
public sealed class CentreWeek(SiteContext at, PublicDays programme, OpeningStatus door)
{
    private const int TitlesInPreview = 3;

    public OrganisationId Centre => programme.Centre;

    public DayRange Range => programme.Range;

    public string? Address => door.TakesVisitors ? door.Address : null;

    public string? Telephone => door.Telephone;

    /// <summary>The changes that a shared link is about; null for the week's own address.</summary>
    public ChangeNotice? Notice { get; init; }

    public ImmutableArray<DayOfProgramme> Days { get; } =
    [.. programme.Range.EachDay().Select(it => DescribeDay(it, programme, at.Words))];

    public string WeekName => Words.WeekLabel(ISOWeek.GetWeekOfYear(Range.First.ToDateTime(default)));

    public string Title => $"{WeekName} {Words.AtCentre} {at.NameOf(Centre)}";

    public string Dates => NorwegianDates.FormatDateRange(Range.First, Range.Last, Words, at.Today);

    /// <summary>Null in a week with nothing that people can just come to.</summary>
    public string? Invitation =>
        programme.Rows.Any(it => it.Occurrence is { State: OccurrenceState.On, Way: WayToJoin.WalkIn })
            ? Words.JustComeUnlessStated
            : null;

    public string Path => at.Links.WeekOf(Centre, Range.First);

    /// <summary>This week's openings, e.g. "Mandag–fredag 8–15.30". Days that are closed or uncertain are left out.</summary>
    public ImmutableArray<string> OpeningLines
    {
        get
        {
            var open = programme.Hours.Select(it => it.Hours).Where(it => !it.Openings.IsEmpty);
            var runs = open.GroupBy(it => Words.DescribeHours(it with { Reason = null }))
                .SelectMany(
                    same => ConsecutiveRuns(same.Select(it => it.Date)),
                    (same, run) => (Run: run, Hours: same.Key)
                );
            return [.. runs.OrderBy(it => it.Run.First).Select(it => $"{NameWeekdays(it.Run)} {it.Hours}")];
        }
    }

    /// <summary>What to say instead of <see cref="OpeningLines"/> if there are none.</summary>
    public string WithoutOpenings =>
        programme.Hours switch
        {
            _ when door.State == DoorState.NoVisits => Words.NoVisits,
            [_, ..] when programme.Hours.All(it => it.IsClosed) => Words.Closed,
            _ => Words.ContactFirstHint(door),
        };

    /// <summary>Previews are cached for weeks, so it names dates and never says "today".</summary>
    public string Preview
    {
        get
        {
            var closings = Words.DescribeExceptionDays([
                .. programme.Hours.Where(it => it.IsSpecial).Select(it => it.Hours),
            ]);
            var cancelled =
                from row in programme.Rows
                where row.Occurrence is { IsCancelled: true, Cause: not OccurrenceCause.CentreClosed }
                select $"{row.Cancellation} {Words.NameOfWeekday(row.Day.DayOfWeek)}: {row.Entry.Title}";
            var titles = programme
                .Rows.Where(it => it.Cancellation is null)
                .Select(it => it.Entry.Title)
                .Distinct()
                .ToArray();
            var others =
                titles.Length > TitlesInPreview ? $" {Words.AndOthersLabel(titles.Length - TitlesInPreview)}" : "";
            var takingPlace = string.Join(", ", titles.Take(TitlesInPreview)) + others;
            return $"{SentenceList.Join([Dates, .. closings, .. cancelled, takingPlace])}.";
        }
    }

    private SiteWords Words => at.Words;

    public string ToPlainText()
    {
        var days = Days.Select(day =>
            JoinLines([
                NorwegianDates.FormatDateWithWeekday(day.Date.ToDateTime(default), Words, day.Date),
                day.HoursLine,
                .. day.Rows.Select(it => it.ToPlainText(at)),
            ])
        );
        var contact = JoinLines(
            SentenceList.Join(Address, Telephone is null ? null : $"{Words.Telephone} {Telephone}"),
            OpeningLines.IsEmpty ? null : $"{Words.OpenLabel}: {string.Join(", ", OpeningLines)}",
            $"{Words.SeeChanges}: {at.PublicOrigin}{Path}"
        );
        return string.Join("\n\n", [JoinLines($"{Title}, {Dates}", Invitation), .. days, contact]);
    }

    private static DayOfProgramme DescribeDay(DateOnly date, PublicDays programme, SiteWords words)
    {
        var underWay =
            from row in programme.Rows
            where row.ContinuesOn(date)
            select row with
            {
                Time = row.Time.Length == 0 ? "" : words.UnderWayLabel,
            };
        var rows = underWay.Concat(programme.Rows.Where(it => it.Day == date)).ToImmutableArray();
        var hours = programme.HoursOn(date);
        var line = hours switch
        {
            null => rows.IsEmpty ? words.NothingThen.TrimEnd('.') : null,
            { IsSpecial: false } when !rows.IsEmpty => null,
            { Hours.Openings.IsEmpty: true } => words.DescribeHours(hours.Hours),
            _ => DescribeOpenDay(hours.Hours, words),
        };

        // The day's own line says why the house is closed.
        var withoutRepeats = rows.Select(it =>
            line is not null && it.Occurrence.Cause == OccurrenceCause.CentreClosed && hours is { IsClosed: true }
                ? it with
                {
                    Remark = null,
                }
                : it
        );
        return new(date, line, [.. withoutRepeats]);
    }

    private static string DescribeOpenDay(OpeningDay day, SiteWords words)
    {
        var hours = words.DescribeHours(day);
        return hours.StartsWith(words.OpenLabel, StringComparison.Ordinal) ? hours : $"{words.OpenLabel} {hours}";
    }

    private static IEnumerable<DayRange> ConsecutiveRuns(IEnumerable<DateOnly> days) =>
        days.Index()
            .GroupBy(it => it.Item.DayNumber - it.Index, it => it.Item)
            .Select(run => new DayRange(run.First(), run.Last()));

    private static string JoinLines(params string?[] lines) => string.Join('\n', lines.OfType<string>());

    private string NameWeekdays(DayRange run)
    {
        var first = NorwegianDates.Capitalise(Words.NameOfWeekday(run.First.DayOfWeek));
        return run.First == run.Last ? first : $"{first}–{Words.NameOfWeekday(run.Last.DayOfWeek)}";
    }
}
