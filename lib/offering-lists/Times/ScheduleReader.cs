using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>
/// Reads a text about days and times from left to right. Every word has to be understood, or it asks.
/// </summary>
/// <param name="text">The text, in lower case and with single blanks.</param>
/// <param name="usualLength">How long it lasts if the text has only a start; null to ask.</param>
internal sealed partial class ScheduleReader(string text, DateOnly today, TimeSpan? usualLength = null)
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

    private readonly List<SchedulePart> _parts = [new()];
    private readonly bool _isOfMonth = MonthWordPattern().IsMatch(text);
    private readonly bool _isLate = AfternoonOrEveningPattern().IsMatch(text);
    private RowQuestion? _question;
    private TypedDate? _first;
    private TypedDate? _last;
    private bool _hasUsualLength;

    /// <summary>The dates that are neither the first nor the last day.</summary>
    private readonly HashSet<TypedDate> _singleDates = [];

    /// <summary>
    /// A date that is neither the first nor the last day, and the hours that it may have been before Excel changed
    /// them.
    /// </summary>
    private (string Text, int From, int To)? _bare;
    private bool _isAllDay;

    /// <summary>"Fredag–lørdag 22–02" can be one night or two.</summary>
    private bool _hasDayUntilNext;
    private int _at;

    private SchedulePart CurrentPart => _parts[^1];

    private bool HasTimes => _parts.Exists(it => it.Times.Count > 0);

    /// <summary>True for one date with one time, if no word says that it returns.</summary>
    private bool IsSingleDate =>
        _singleDates.Count == 1
        && (_first ?? _last) is null
        && _parts is [{ Times: [_], Rhythm: WeekRhythm.Every, WeeksOfMonth: [] }]
        && !RecurrencePattern().IsMatch(text);

    public ParsedSchedule Read()
    {
        ReadUntilEndOrQuestion();
        var schedule = _question is null && IsSingleDate ? ToSingleDate() : ToWeeklyTimes();
        return _hasUsualLength
            ? schedule with
            {
                Remarks = schedule.Remarks.Add(new(RemarkKind.LengthKept)),
            }
            : schedule;
    }

    public bool ReadAndDetectOnlyDays()
    {
        ReadUntilEndOrQuestion();
        return _question is null && _bare is null && !HasTimes && CurrentPart.Weekdays.Count > 0;
    }

    private ParsedSchedule ToSingleDate()
    {
        var typed = _singleDates.Single();
        var (day, _, yearQuestion) = ListedPeriod.ResolveDay(typed, today);
        if ((QuestionAboutDayMonthOrder(typed) ?? yearQuestion) is { } question)
        {
            return new(WeeklyTimes.None, question);
        }

        var date = day!.Value;
        if (CurrentPart.Weekdays.Exists(it => it != date.DayOfWeek))
        {
            return ParsedSchedule.FromQuestion(Unclear.OtherWeekday, TypedDateParser.Format(date));
        }

        return new(WeeklyTimes.None) { Date = new(date, CurrentPart.Times[0]) };
    }

    private ParsedSchedule ToWeeklyTimes()
    {
        var period = ListedPeriod.ResolveYears(_first, _last, today);
        var firstQuestion = _question
            ?? QuestionAboutMissingParts()
            ?? QuestionAboutDayMonthOrder(_first)
            ?? QuestionAboutDayMonthOrder(_last)
            ?? period.Question
            ?? QuestionAboutFirstWeek(period.FirstDay);
        if (firstQuestion is not null)
        {
            return new(WeeklyTimes.None, firstQuestion);
        }

        WeeklyTimes times = new([.. _parts.SelectMany(it => it.ToWeeklyTimes())], [], period.FirstDay, period.LastDay);
        var read = _parts.Find(it => it.Rhythm is WeekRhythm.Even or WeekRhythm.Odd) is { } numbered
            ? EvenAndOddWeeks.ToEverySecondWeek(times, numbered.Rhythm == WeekRhythm.Even, today)
            : new(times);
        var years = new[] { (Typed: _first, Day: period.FirstDay), (Typed: _last, Day: period.LastDay) }
            .Where(it => it.Typed is { Year: null })
            .Select(it => new RowRemark(RemarkKind.YearAssumed, it.Typed!.Text, TypedDateParser.Format(it.Day!.Value)));
        return read with { Remarks = [.. years, .. read.Remarks] };
    }

    private void ReadUntilEndOrQuestion()
    {
        while (_at < text.Length && _question is null)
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

        if (_isAllDay && _parts is [{ Weekdays: [], Times: [_] }])
        {
            CurrentPart.Weekdays.AddRange(Enum.GetValues<DayOfWeek>());
        }
    }

    private RowQuestion? QuestionAboutMissingParts()
    {
        var hasDays = _parts.Exists(it => it.Weekdays.Count > 0);
        if (_bare is var (date, from, to))
        {
            return (hasDays, HasTimes) switch
            {
                (true, false) => new(Unclear.TimeAsDate, string.Create(CultureInfo.InvariantCulture, $"{from}–{to}")),
                (false, false) => new(Unclear.NoTime),
                _ => new(Unclear.OneDate, date),
            };
        }

        if (!hasDays)
        {
            return new(Unclear.NoDay);
        }

        if (_parts.Exists(it => it.Times.Count == 0))
        {
            return new(Unclear.NoTime);
        }

        if (_parts.Exists(it => it.Weekdays.Count == 0))
        {
            return new(Unclear.NoDay);
        }

        return QuestionAboutAmbiguousTimes() ?? QuestionAboutRhythms();
    }

    private RowQuestion? QuestionAboutAmbiguousTimes()
    {
        var hasSeveralTimesAndDays = _parts.Exists(part =>
            part.Times.Distinct().Count() > 1
            && (part.Weekdays.Distinct().Count() > 1 || _parts.Count(one => one.Times == part.Times) > 1)
        );
        var isAmbiguous =
            hasSeveralTimesAndDays
            || _parts.Exists(it =>
                it.HasOverlappingTimes || (_hasDayUntilNext && it.Weekdays.Count == 2 && it.CrossesMidnight)
            );
        return isAmbiguous ? new(Unclear.WhichTimes) : null;
    }

    private RowQuestion? QuestionAboutRhythms()
    {
        if (_parts.Exists(it => it.WeeksOfMonth.Count > 0) != _isOfMonth)
        {
            return new(Unclear.OfMonth);
        }

        if (_parts.Exists(it => it.WeeksOfMonth.Count > 0 && it.Rhythm != WeekRhythm.Every))
        {
            return new(Unclear.OtherRhythm, text);
        }

        var rhythms = _parts.Select(it => it.Rhythm).Where(it => it != WeekRhythm.Every).Distinct();
        return rhythms.Count() > 1 ? new(Unclear.OwnRows) : null;
    }

    /// <summary>
    /// "1/12/2027" is the first of December only if the weekday says so. If both readings have passed, it does not
    /// matter.
    /// </summary>
    private RowQuestion? QuestionAboutDayMonthOrder(TypedDate? date)
    {
        bool IsOn(DateOnly day) => _parts.Exists(it => it.Weekdays.Contains(day.DayOfWeek));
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
        var days = _parts.Where(it => it.Rhythm == WeekRhythm.EveryOther).SelectMany(it => it.Weekdays).ToArray();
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
        var before = DatePrefixPattern().Match(text, _at);
        var isFirst = before.Groups["first"].Success;
        var isLast = before.Groups["last"].Success;
        if (TypedDateParser.ReadDateAt(text, _at + before.Length) is not { } date)
        {
            var month = TypedDateParser.ReadHoursMangledIntoMonth(text, _at);
            _bare ??= month;
            _at += month?.Text.Length ?? 0;
            return month is not null;
        }

        var end = _at + before.Length + date.Text.Length;
        var until = DateRangeSeparatorPattern().Match(text, end);
        if (!isLast && until.Success && TypedDateParser.ReadDateAt(text, end + until.Length) is { } second)
        {
            return TryReadPeriod(date, second, end + until.Length + second.Text.Length);
        }

        var hasHoursElsewhere = PlanTimes.TimeRangePattern().IsMatch(text.Remove(_at, end - _at));
        if (
            (date.MayBeTime && !isFirst && !isLast && !hasHoursElsewhere)
            || (date.Year is null && !date.Text.EndsWith('.') && TimeAheadPattern().IsMatch(text, end))
        )
        {
            return false;
        }

        _at = end;
        SetPeriod(isFirst ? date : null, isLast ? date : null);
        if (!isFirst && !isLast)
        {
            _bare ??= (date.Text, Math.Min(date.Day, date.Month), Math.Max(date.Day, date.Month));
            _singleDates.Add(date);
        }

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

            _question = new(Unclear.DatesOrTimes, $"{from.Text}–{to.Text}");
        }

        _at = end;
        SetPeriod(from, to);
        return true;
    }

    private void SetPeriod(TypedDate? from, TypedDate? to)
    {
        static bool Differ(TypedDate? one, TypedDate? other) => one is not null && other is not null && one != other;
        _question ??= Differ(_first, from) || Differ(_last, to) ? new(Unclear.OwnRows) : null;
        _first = from ?? _first;
        _last = to ?? _last;
    }

    private bool TryReadRhythm()
    {
        if (UnsupportedRhythmPattern().Match(text, _at) is { Success: true } unknown)
        {
            _question = new(
                unknown.Groups["numbers"].Success ? Unclear.WeekNumbers : Unclear.OtherRhythm,
                unknown.Value
            );
            return true;
        }

        var match = EveryOtherPattern().Match(text, _at);
        if (!match.Success || (_isOfMonth && match.Groups["second"].Success))
        {
            return false;
        }

        _at += match.Length;
        var part = SelectOrAddRhythmPart();
        var rhythm = RhythmOf(match);

        // "Annenhver uke, partallsuker" is one rhythm.
        _question =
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
        _isAllDay |= isSaid;
        return isSaid;
    }

    private bool TryReadTimes()
    {
        (var length, var time, _question) = TimeOfDayParser.ReadTimesAt(text, _at, _isLate);
        if (_question is { Kind: Unclear.NoEnd, About: [var start] } && usualLength is { } usual)
        {
            time = TimeOfDayParser.ParseStart(start) is { } starts ? new(starts, starts.Add(usual)) : null;
            _hasUsualLength |= time is not null;
            _question = time is null ? _question : null;
        }

        _at += length;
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
            _question = new(Unclear.UnknownWord, word);
        }
    }

    /// <summary>The days that begin with one: "man-fre" are five, but "man-ons-fre" are three.</summary>
    private DayOfWeek[] ReadDayRangeFrom(DayOfWeek start)
    {
        List<DayOfWeek> named = [start];
        while (
            UntilDayPattern().Match(text, _at) is { Success: true } until
            && WeekdayNames.ParseWeekday(until.Groups["day"].Value) is { } next
        )
        {
            _at += until.Length;
            named.Add(next);
        }

        if (named is not [_, var end])
        {
            return [.. named];
        }

        var more = (end - start + WeekdayNames.Week) % WeekdayNames.Week;
        _hasDayUntilNext |= more == 1;
        return [.. Enumerable.Range((int)start, more + 1).Select(it => (DayOfWeek)(it % WeekdayNames.Week))];
    }

    private void AddDays(DayOfWeek[] days)
    {
        if (
            CurrentPart.Times.Count > 0
            && CurrentPart.Weekdays.Count > 0
            && !(CurrentPart.HasTimesBeforeDays && _parts.Count == 1)
        )
        {
            _parts.Add(new());
        }

        _question = CurrentPart.HasRhythmAfterDays ? new(Unclear.WhichTimes) : null;
        CurrentPart.Weekdays.AddRange(days);
    }

    /// <summary>
    /// The part that "annenhver" or "første" is about: the days right after it, else the ones before.
    /// </summary>
    private SchedulePart SelectOrAddRhythmPart()
    {
        if (
            CurrentPart.Weekdays.Count > 0
            && DayAheadPattern().Match(text, _at) is { Success: true } ahead
            && WeekdayNames.ParseWeekdays(ahead.Groups["day"].Value).Length > 0
        )
        {
            _parts.Add(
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
        var match = pattern.Match(text, _at);
        _at += match.Length;
        return match;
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
