using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Evaluation;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>Works out the coming dates of the events that share a UID.</summary>
/// <remarks>
/// Ical.Net expands the rule. Exceptions are applied here, because its own occurrences leave out cancelled dates, and
/// do not say which date a moved one replaces.
/// </remarks>
internal sealed class EntryEvaluator(DateOnly today)
{
    /// <summary>The dates of a rule since its start: a daily series of 50 years.</summary>
    private const int MaxDatesOfRule = 18_300;

    /// <summary>How many days, weeks or months in a row may lack a date before the search gives up.</summary>
    private const int MaxEmptyIntervals = 400;

    /// <summary>
    /// How far ahead the end of a series counts. It covers a school year, so that an end does not come into view as a
    /// change. Outlook gives an endless series an end a year ahead, and keeps moving that.
    /// </summary>
    private const int MonthsAheadForEnd = 11;

    private readonly DateOnly _horizon = today.AddMonths(CalendarReader.MonthsAhead);
    private readonly DateOnly _latestEnd = today.AddMonths(MonthsAheadForEnd);

    /// <summary>Joins the lines of a text, such as Apple's name and address of a place. Null if it is blank.</summary>
    public static string? ToOneLine(string? text)
    {
        var lines = (text ?? "")
            .ReplaceLineEndings("\n")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var printable = string.Concat(string.Join(", ", lines).Select(it => char.IsControl(it) ? ' ' : it));
        var words = printable.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words.Length == 0 ? null : string.Join(' ', words);
    }

    /// <exception cref="FormatException">The entry has no certain meaning, or exceeds a limit.</exception>
    public PublishedEntry Evaluate(string key, ImmutableArray<CalendarEvent> events)
    {
        var master = LatestOf(events.Where(it => it.RecurrenceIdentifier is null));
        var usualStarts = master is null ? [] : StartsOf(master);
        var overrides = events
            .Where(it => it.RecurrenceIdentifier is not null)
            .GroupBy(UsualDayOf)
            .ToDictionary(it => it.Key, it => LatestOf(it)!);
        var named = master ?? overrides.Values.OrderBy(it => it.Summary is null).First();
        PublishedEntry entry = new(key, EntryKind.Readable, ToOneLine(named.Summary) ?? "", ToOneLine(named.Location));
        var usualDates = master is null ? [] : UsualDatesOf(master, usualStarts, entry);
        var dates = ApplyOverrides(usualDates, overrides, entry).Where(IsComing).OrderBy(it => it.Starts).ToList();
        var isIncomplete = dates.Exists(it => !it.IsCancelled && (it.Ends <= it.Starts || it.Title.Length == 0));
        if (isIncomplete)
        {
            throw new FormatException("A date has no title or no end.");
        }

        var isCancelled = master is { IsActive: false };
        var lastDay = usualStarts.Select(DateOnly.FromDateTime).Concat(overrides.Keys).DefaultIfEmpty().Max();
        entry = entry with
        {
            Dates = [.. dates.Select(it => isCancelled ? it with { IsCancelled = true } : it)],
            PrivateDays = [.. overrides.Where(it => it.Value.Class == PrivateEntries.Class).Select(it => it.Key)],
            IsSeries = master?.RecurrenceRule is not null || usualStarts.Count > 1 || overrides.Count > 0,
            LastDay = lastDay > _latestEnd ? null : lastDay,
            IsCancelled = isCancelled,
        };
        var rhythm = usualStarts.Count > 0 ? RhythmOf(master!, usualStarts) : null;
        if (rhythm is not null && dates.Exists(it => !it.IsCancelled && it.Ends - it.Starts >= TimeSpan.FromDays(1)))
        {
            throw new FormatException("A date of a weekly series lasts a whole day or more.");
        }

        return entry with
        {
            Rhythm = rhythm,
        };
    }

    private WeeklyTime? RhythmOf(CalendarEvent master, List<DateTime> starts)
    {
        if (WeeklyRuleConversion.ToWeeklyTime(master, starts[0], LengthOf(master), today) is not { } time)
        {
            return null;
        }

        var last = DateOnly.FromDateTime(starts[^1]);
        return time with { From = DateOnly.FromDateTime(starts[0]), Until = last > _latestEnd ? null : last };
    }

    /// <summary>The starts by its rule and its <c>RDATE</c>s. The first one beyond the latest end is the last.</summary>
    private List<DateTime> StartsOf(CalendarEvent master)
    {
        var start = master.DtStart ?? throw new FormatException("The event has no start.");
        var added = master.RecurrenceDates.GetAllDates().Select(LocalTimeOf);
        if (master.RecurrenceDates.GetAllPeriods().Any())
        {
            throw new FormatException("Dates with lengths of their own are not supported.");
        }

        var byRule = master.RecurrenceRule is { } rule ? ExpandRule(rule, start) : [LocalTimeOf(start)];
        return [.. byRule.Union(added).Order()];
    }

    private IEnumerable<DateTime> ExpandRule(RecurrenceRule rule, CalDateTime start)
    {
        var timesOfDay = Math.Max(rule.ByHour.Count, Math.Max(rule.ByMinute.Count, rule.BySecond.Count));
        if (rule.Frequency < FrequencyType.Daily || timesOfDay > 1)
        {
            throw new FormatException("The rule repeats within a day.");
        }

        if (rule.Until is { HasTime: false } lastDay && start.HasTime)
        {
            // Google writes a day here for some series with times. That day is included.
            rule.Until = new(Oslo.StartOfNextDay(lastDay.Date).UtcDateTime.AddSeconds(-1));
        }

        var zoned = start is { HasTime: true, IsFloating: true } ? new(start.Value, CalendarZones.Norwegian) : start;
        EvaluationOptions limits = new() { MaxUnmatchedIncrementsLimit = MaxEmptyIntervals };
        var periods = new RecurrencePatternEvaluator(rule).Evaluate(zoned, periodStart: null, limits);
        foreach (var (index, period) in periods.Index())
        {
            if (index > MaxDatesOfRule)
            {
                throw new FormatException("The rule has too many dates.");
            }

            var local = LocalTimeOf(period.StartTime);
            yield return local;
            if (DateOnly.FromDateTime(local) > _latestEnd)
            {
                yield break;
            }
        }
    }

    private static List<EntryDate> UsualDatesOf(CalendarEvent master, List<DateTime> starts, PublishedEntry entry)
    {
        var length = LengthOf(master);
        var exceptions = master.ExceptionDates.GetAllDates().ToLookup(it => it.HasTime && !master.IsAllDay);
        var excludedStarts = exceptions[true].Select(LocalTimeOf).ToHashSet();
        var excludedDays = exceptions[false].Select(it => LocalTimeOf(it).Date).ToHashSet();
        if (starts.DistinctBy(it => it.Date).Count() < starts.Count)
        {
            throw new FormatException("The series has several dates on one day.");
        }

        return starts.ConvertAll(start => new EntryDate(
            DateOnly.FromDateTime(start),
            start,
            start + length,
            entry.Title,
            entry.Place
        )
        {
            IsWholeDays = master.IsAllDay,
            IsCancelled = excludedStarts.Contains(start) || excludedDays.Contains(start.Date),
        });
    }

    private static List<EntryDate> ApplyOverrides(
        List<EntryDate> usualDates,
        Dictionary<DateOnly, CalendarEvent> overrides,
        PublishedEntry entry
    )
    {
        var dates = usualDates.ToDictionary(it => it.UsualDay);
        foreach (var (day, changed) in overrides)
        {
            if (!changed.IsActive && dates.TryGetValue(day, out var usual))
            {
                dates[day] = usual with { IsCancelled = true, IsPrivate = changed.Class == PrivateEntries.Class };
                continue;
            }

            var starts = LocalTimeOf(changed.DtStart ?? changed.RecurrenceIdentifier!.StartTime);
            var ends = changed.DtStart is null ? starts : starts + LengthOf(changed);
            var title = ToOneLine(changed.Summary) ?? entry.Title;
            dates[day] = new(day, starts, ends, title, ToOneLine(changed.Location) ?? entry.Place)
            {
                IsWholeDays = changed.IsAllDay,
                IsCancelled = !changed.IsActive,
                IsPrivate = changed.Class == PrivateEntries.Class,
            };
        }

        return [.. dates.Values];
    }

    /// <summary>
    /// A date that has moved out of the coming months still counts, because its usual day is now free.
    /// </summary>
    private bool IsComing(EntryDate date)
    {
        var isUsuallyComing = date.UsualDay >= today && date.UsualDay <= _horizon;
        return isUsuallyComing || (date.Ends > today.ToDateTime(TimeOnly.MinValue) && date.Day <= _horizon);
    }

    private static DateOnly UsualDayOf(CalendarEvent changed)
    {
        if (changed.RecurrenceIdentifier!.Range == RecurrenceRange.ThisAndFuture)
        {
            throw new FormatException("Changes to a range of dates are not supported.");
        }

        return DateOnly.FromDateTime(LocalTimeOf(changed.RecurrenceIdentifier.StartTime));
    }

    /// <summary>The one with the highest <c>SEQUENCE</c>; null for none.</summary>
    private static CalendarEvent? LatestOf(IEnumerable<CalendarEvent> versions)
    {
        var latest = versions.GroupBy(it => it.Sequence).MaxBy(it => it.Key);
        if (latest?.DistinctBy(it => (it.DtStart, it.Summary, it.IsActive)).Count() > 1)
        {
            throw new FormatException("Different events have the same UID.");
        }

        return latest?.First();
    }

    /// <summary>How long it lasts by Norwegian clocks.</summary>
    private static TimeSpan LengthOf(CalendarEvent one)
    {
        var length = one.DtEnd is { } end
            ? LocalTimeOf(end) - LocalTimeOf(one.DtStart!)
            : one.Duration?.ToTimeSpanUnspecified() ?? TimeSpan.Zero;
        return one.IsAllDay && length == TimeSpan.Zero ? TimeSpan.FromDays(1) : length;
    }

    private static DateTime LocalTimeOf(CalDateTime time) =>
        time.IsFloating || !time.HasTime ? time.Value : Oslo.ToLocalTime(time.AsUtc).DateTime;
}
