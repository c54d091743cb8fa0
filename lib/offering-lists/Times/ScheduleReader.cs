using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>
/// Reads a text about days and times from left to right. Every word has to be understood, or it asks.
/// </summary>
/// <param name="text">The text, in lower case and with single blanks.</param>
internal sealed partial class ScheduleReader(string text, DateOnly today)
{
    /// <summary>Words that change nothing.</summary>
    private static readonly HashSet<string> others =
    [
        .. (
            "hver hvert kvar kvart alle og samt i på uke uka uken uker veke veka veker ukentlig vekentleg måned måneden månad månaden mnd kl klokka klokken "
            + "fra frå mellom også òg every each week weeks weekly month of the in at on and between "
            + "kveld kvelden ettermiddag ettermiddagen formiddag formiddagen"
        ).Split(' '),
    ];

    private readonly List<SchedulePart> parts = [new()];
    private readonly bool isOfMonth = MonthWordPattern().IsMatch(text);
    private readonly bool isLate = AfternoonOrEveningPattern().IsMatch(text);
    private RowQuestion? question;
    private TypedDate? first;
    private TypedDate? last;

    /// <summary>
    /// A date that is neither the first nor the last day, and the hours that it may have been before Excel changed
    /// them.
    /// </summary>
    private (string Text, int From, int To)? bare;
    private bool isAllDay;

    /// <summary>"Fredag–lørdag 22–02" can be one night or two.</summary>
    private bool hasDayUntilNext;
    private int at;

    private SchedulePart CurrentPart => parts[^1];

    private bool HasTimes => parts.Exists(it => it.Times.Count > 0);

    public ParsedSchedule Read()
    {
        ReadUntilEndOrQuestion();
        var period = ListedPeriod.ResolveYears(first, last, today);
        var firstQuestion = question
            ?? QuestionAboutMissingParts()
            ?? QuestionAboutDayMonthOrder(first)
            ?? QuestionAboutDayMonthOrder(last)
            ?? period.Question
            ?? QuestionAboutFirstWeek(period.FirstDay);
        if (firstQuestion is not null)
        {
            return new(WeeklyTimes.None, firstQuestion);
        }

        WeeklyTimes times = new([.. parts.SelectMany(it => it.ToWeeklyTimes())], [], period.FirstDay, period.LastDay);
        var read = parts.Find(it => it.Rhythm is WeekRhythm.Even or WeekRhythm.Odd) is { } numbered
            ? EvenAndOddWeeks.ToEverySecondWeek(times, numbered.Rhythm == WeekRhythm.Even, today)
            : new(times);
        var years = new[] { (Typed: first, Day: period.FirstDay), (Typed: last, Day: period.LastDay) }
            .Where(it => it.Typed is { Year: null })
            .Select(it => new RowRemark(RemarkKind.YearAssumed, it.Typed!.Text, TypedDateParser.Format(it.Day!.Value)));
        return read with { Remarks = [.. years, .. read.Remarks] };
    }

    public bool ReadAndDetectOnlyDays()
    {
        ReadUntilEndOrQuestion();
        return question is null && bare is null && !HasTimes && CurrentPart.Weekdays.Count > 0;
    }

    private void ReadUntilEndOrQuestion()
    {
        while (at < text.Length && question is null)
        {
            if (
                !ConsumeMatch(SeparatorPattern()).Success
                && !TryReadAllDay()
                && !TryReadDates()
                && !TryReadRhythm()
                && !TryReadTimes()
            )
            {
                ReadWord();
            }
        }

        if (isAllDay && parts is [{ Weekdays: [], Times: [_] }])
        {
            CurrentPart.Weekdays.AddRange(Enum.GetValues<DayOfWeek>());
        }
    }

    private RowQuestion? QuestionAboutMissingParts()
    {
        var hasDays = parts.Exists(it => it.Weekdays.Count > 0);
        if (bare is var (date, from, to))
        {
            return hasDays && !HasTimes
                ? new(Unclear.TimeAsDate, string.Create(CultureInfo.InvariantCulture, $"{from}–{to}"))
                : new(Unclear.OneDate, date);
        }

        if (!hasDays)
        {
            return new(Unclear.NoDay);
        }

        if (parts.Exists(it => it.Times.Count == 0))
        {
            return new(Unclear.NoTime);
        }

        if (parts.Exists(it => it.Weekdays.Count == 0))
        {
            return new(Unclear.NoDay);
        }

        return QuestionAboutAmbiguousTimes() ?? QuestionAboutRhythms();
    }

    private RowQuestion? QuestionAboutAmbiguousTimes()
    {
        var hasSeveralTimesAndDays = parts.Exists(part =>
            part.Times.Distinct().Count() > 1
            && (part.Weekdays.Distinct().Count() > 1 || parts.Count(one => one.Times == part.Times) > 1)
        );
        var isAmbiguous =
            hasSeveralTimesAndDays
            || parts.Exists(it =>
                it.HasOverlappingTimes || (hasDayUntilNext && it.Weekdays.Count == 2 && it.CrossesMidnight)
            );
        return isAmbiguous ? new(Unclear.WhichTimes) : null;
    }

    private RowQuestion? QuestionAboutRhythms()
    {
        if (parts.Exists(it => it.WeeksOfMonth.Count > 0) != isOfMonth)
        {
            return new(Unclear.OfMonth);
        }

        if (parts.Exists(it => it.WeeksOfMonth.Count > 0 && it.Rhythm != WeekRhythm.Every))
        {
            return new(Unclear.OtherRhythm, text);
        }

        var rhythms = parts.Select(it => it.Rhythm).Where(it => it != WeekRhythm.Every).Distinct();
        return rhythms.Count() > 1 ? new(Unclear.OwnRows) : null;
    }

    /// <summary>
    /// "1/12/2027" is the first of December only if the weekday says so. If both readings have passed, it does not
    /// matter.
    /// </summary>
    private RowQuestion? QuestionAboutDayMonthOrder(TypedDate? date)
    {
        bool IsOn(DateOnly day) => parts.Exists(it => it.Weekdays.Contains(day.DayOfWeek));
        if (
            date is not { WithMonthFirst: { } monthFirst, Year: { } year }
            || date.ToDateInYear(year) is not { } dayFirst
        )
        {
            return null;
        }

        var orderMatters = dayFirst != monthFirst && (dayFirst > today || monthFirst > today);
        return orderMatters && (IsOn(monthFirst) || !IsOn(dayFirst))
            ? new(Unclear.WhichDate, date.Text, TypedDateParser.Format(dayFirst), TypedDateParser.Format(monthFirst))
            : null;
    }

    private RowQuestion? QuestionAboutFirstWeek(DateOnly? day)
    {
        // Weeks count from the week of the first day. If its meetings are over by then, "fra 1. januar" may mean either
        // of the next two weeks.
        var days = parts.Where(it => it.Rhythm == WeekRhythm.EveryOther).SelectMany(it => it.Weekdays).ToArray();
        if (days.Length == 0 || days.Any(it => it.DaysSinceMonday() >= day?.DayOfWeek.DaysSinceMonday()))
        {
            return null;
        }

        var next = Enumerable
            .Range(0, WeekdayNames.Week)
            .Select((day > today ? day.Value : today).AddDays)
            .First(it => it.DayOfWeek == days[0]);
        return new(
            Unclear.FirstWeek,
            TypedDateParser.Format(next),
            TypedDateParser.Format(next.AddDays(WeekdayNames.Week))
        );
    }

    /// <summary>Reads "fra 5.1.", "til 30. mars", "5.1.–30.3.2027", or a date by itself.</summary>
    private bool TryReadDates()
    {
        var before = DatePrefixPattern().Match(text, at);
        var isFirst = before.Groups["first"].Success;
        var isLast = before.Groups["last"].Success;
        if (TypedDateParser.ReadDateAt(text, at + before.Length) is not { } date)
        {
            var month = TypedDateParser.ReadHoursMangledIntoMonth(text, at);
            bare ??= month;
            at += month?.Text.Length ?? 0;
            return month is not null;
        }

        var end = at + before.Length + date.Text.Length;
        var until = DateRangeSeparatorPattern().Match(text, end);
        if (!isLast && until.Success && TypedDateParser.ReadDateAt(text, end + until.Length) is { } second)
        {
            return TryReadPeriod(date, second, end + until.Length + second.Text.Length);
        }

        if (
            (date.MayBeTime && !isFirst && !isLast)
            || (date.Year is null && !date.Text.EndsWith('.') && TimeAheadPattern().IsMatch(text, end))
        )
        {
            return false;
        }

        at = end;
        SetPeriod(isFirst ? date : null, isLast ? date : null);
        bare ??= isFirst || isLast ? null : (date.Text, Math.Min(date.Day, date.Month), Math.Max(date.Day, date.Month));
        return true;
    }

    private bool TryReadPeriod(TypedDate from, TypedDate to, int end)
    {
        // The last dot of "10.10–11.10." may end a sentence.
        if (from.MayBeTime && (to with { Text = to.Text.TrimEnd('.') }).MayBeTime)
        {
            if (from.Month % 5 == 0 && to.Month % 5 == 0 && CurrentPart.Times.Count == 0)
            {
                return false;
            }

            question = new(Unclear.DatesOrTimes, $"{from.Text}–{to.Text}");
        }

        at = end;
        SetPeriod(from, to);
        return true;
    }

    private void SetPeriod(TypedDate? from, TypedDate? to)
    {
        static bool Differ(TypedDate? one, TypedDate? other) => one is not null && other is not null && one != other;
        question ??= Differ(first, from) || Differ(last, to) ? new(Unclear.OwnRows) : null;
        first = from ?? first;
        last = to ?? last;
    }

    private bool TryReadRhythm()
    {
        if (UnsupportedRhythmPattern().Match(text, at) is { Success: true } unknown)
        {
            question = new(
                unknown.Groups["numbers"].Success ? Unclear.WeekNumbers : Unclear.OtherRhythm,
                unknown.Value
            );
            return true;
        }

        var found = EveryOtherPattern().Match(text, at);
        if (!found.Success || (isOfMonth && found.Groups["second"].Success))
        {
            return false;
        }

        at += found.Length;
        var part = SelectOrAddRhythmPart();
        var rhythm = RhythmOf(found);

        // "Annenhver uke, partallsuker" is one rhythm.
        question =
            part.Rhythm > WeekRhythm.EveryOther && rhythm > WeekRhythm.EveryOther && part.Rhythm != rhythm
                ? new(Unclear.WhichTimes)
                : null;
        part.Rhythm = rhythm > part.Rhythm ? rhythm : part.Rhythm;
        return true;
    }

    private static WeekRhythm RhythmOf(Match everyOther)
    {
        if (everyOther.Groups["even"].Success)
        {
            return WeekRhythm.Even;
        }

        return everyOther.Groups["odd"].Success ? WeekRhythm.Odd : WeekRhythm.EveryOther;
    }

    private bool TryReadAllDay()
    {
        var isSaid = ConsumeMatch(AllDayPattern()).Success;
        AddTime(isSaid ? new(TimeOnly.MinValue, TimeOnly.MinValue) : null);
        isAllDay |= isSaid;
        return isSaid;
    }

    private bool TryReadTimes()
    {
        (var length, var time, question) = TimeOfDayParser.ReadTimesAt(text, at, isLate);
        at += length;
        AddTime(time);
        return length > 0;
    }

    private void AddTime(TimeOfDay? time)
    {
        if (time is not null)
        {
            CurrentPart.HasTimesBeforeDays |= CurrentPart.Weekdays.Count == 0;
            CurrentPart.Times.Add(time);
        }
    }

    private void ReadWord()
    {
        if (ConsumeMatch(EveryDayPattern()).Success)
        {
            AddDays(Enum.GetValues<DayOfWeek>());
            return;
        }

        var word = ConsumeMatch(WordPattern()).Value;
        var days =
            word == "on" && text.Contains("day", StringComparison.Ordinal) ? [] : WeekdayNames.ParseWeekdays(word);
        if (days is [var day])
        {
            days = ReadDayRangeFrom(day);
        }

        if (days.Length > 0)
        {
            AddDays(days);
        }
        else if (ParseWeekOfMonth(word) is { } week)
        {
            SelectOrAddRhythmPart().WeeksOfMonth.Add(week);
        }
        else if (!others.Contains(word))
        {
            question = new(Unclear.UnknownWord, word);
        }
    }

    /// <summary>The days that begin with one: "man-fre" are five, but "man-ons-fre" are three.</summary>
    private DayOfWeek[] ReadDayRangeFrom(DayOfWeek start)
    {
        List<DayOfWeek> named = [start];
        while (
            UntilDayPattern().Match(text, at) is { Success: true } until
            && WeekdayNames.ParseWeekday(until.Groups["day"].Value) is { } next
        )
        {
            at += until.Length;
            named.Add(next);
        }

        if (named is not [_, var end])
        {
            return [.. named];
        }

        var more = (end - start + WeekdayNames.Week) % WeekdayNames.Week;
        hasDayUntilNext |= more == 1;
        return [.. Enumerable.Range((int)start, more + 1).Select(it => (DayOfWeek)(it % WeekdayNames.Week))];
    }

    private void AddDays(DayOfWeek[] days)
    {
        if (
            CurrentPart.Times.Count > 0
            && CurrentPart.Weekdays.Count > 0
            && !(CurrentPart.HasTimesBeforeDays && parts.Count == 1)
        )
        {
            parts.Add(new());
        }

        question = CurrentPart.HasRhythmAfterDays ? new(Unclear.WhichTimes) : null;
        CurrentPart.Weekdays.AddRange(days);
    }

    /// <summary>
    /// The part that "annenhver" or "første" is about: the days right after it, else the ones before.
    /// </summary>
    private SchedulePart SelectOrAddRhythmPart()
    {
        if (
            CurrentPart.Weekdays.Count > 0
            && DayAheadPattern().Match(text, at) is { Success: true } ahead
            && WeekdayNames.ParseWeekdays(ahead.Groups["day"].Value).Length > 0
        )
        {
            parts.Add(
                CurrentPart.Times.Count == 0 || CurrentPart.HasTimesBeforeDays
                    ? new() { Times = CurrentPart.Times }
                    : new()
            );
        }

        CurrentPart.HasRhythmAfterDays = CurrentPart.Weekdays.Count > 0;
        return CurrentPart;
    }

    private Match ConsumeMatch(Regex pattern)
    {
        var found = pattern.Match(text, at);
        at += found.Length;
        return found;
    }

    private static WeekOfMonth? ParseWeekOfMonth(string word) =>
        word switch
        {
            "første" or "fyrste" or "1" or "first" => WeekOfMonth.First,
            "andre" or "2" or "second" => WeekOfMonth.Second,
            "tredje" or "3" or "third" => WeekOfMonth.Third,
            "fjerde" or "4" or "fourth" => WeekOfMonth.Fourth,
            "siste" or "last" => WeekOfMonth.Last,
            _ => null,
        };
}
