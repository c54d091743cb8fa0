using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>Reads a text about days and times from left to right. Every word has to be understood, or it asks.</summary>
/// <param name="text">The text, in lower case and with single blanks.</param>
internal sealed partial class WhenReader(string text, DateOnly today)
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

    private readonly List<WhenPart> parts = [new()];
    private readonly bool isOfMonth = MonthWord().IsMatch(text);
    private readonly bool isLate = LateWord().IsMatch(text);
    private RowQuestion? question;
    private TypedDate? first;
    private TypedDate? last;

    /// <summary>A date that is neither the first nor the last day, and the hours that it may have been before Excel changed them.</summary>
    private (string Text, int From, int To)? bare;
    private bool isAllDay;

    /// <summary>"Fredag–lørdag 22–02" can be one night or two.</summary>
    private bool hasDayUntilNext;
    private int at;

    private WhenPart Now => parts[^1];

    private bool HasTimes => parts.Exists(it => it.Times.Count > 0);

    public WhenInWords Read()
    {
        ReadAll();
        var period = ListedPeriod.Of(first, last, today);
        var firstQuestion = question
            ?? WhatIsMissing()
            ?? AboutOrder(first)
            ?? AboutOrder(last)
            ?? period.Question
            ?? AboutFirstDay(period.First);
        if (firstQuestion is not null)
        {
            return new(WeeklyTimes.None, firstQuestion);
        }

        WeeklyTimes times = new([.. parts.SelectMany(it => it.AsTimes())], [], period.First, period.Last);
        var read = parts.Find(it => it.Rhythm is WeekRhythm.Even or WeekRhythm.Odd) is { } numbered
            ? EvenAndOddWeeks.Of(times, numbered.Rhythm == WeekRhythm.Even, today)
            : new(times);
        var years = new[] { (Typed: first, Day: period.First), (Typed: last, Day: period.Last) }
            .Where(it => it.Typed is { Year: null })
            .Select(it => new RowRemark(RemarkKind.YearAssumed, it.Typed!.Text, DateWords.Written(it.Day!.Value)));
        return read with { Remarks = [.. years, .. read.Remarks] };
    }

    public bool HasOnlyDays()
    {
        ReadAll();
        return question is null && bare is null && !HasTimes && Now.Days.Count > 0;
    }

    private void ReadAll()
    {
        while (at < text.Length && question is null)
        {
            if (!Take(Between()).Success && !ReadAllDay() && !ReadDates() && !ReadRhythm() && !ReadTimes())
            {
                ReadWord();
            }
        }

        if (isAllDay && parts is [{ Days: [], Times: [_] }])
        {
            Now.Days.AddRange(Enum.GetValues<DayOfWeek>());
        }
    }

    private RowQuestion? WhatIsMissing()
    {
        var hasDays = parts.Exists(it => it.Days.Count > 0);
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

        if (parts.Exists(it => it.Days.Count == 0))
        {
            return new(Unclear.NoDay);
        }

        return AboutAmbiguousTimes() ?? AboutRhythms();
    }

    private RowQuestion? AboutAmbiguousTimes()
    {
        var hasSeveralTimesAndDays = parts.Exists(part =>
            part.Times.Distinct().Count() > 1
            && (part.Days.Distinct().Count() > 1 || parts.Count(one => one.Times == part.Times) > 1)
        );
        var isAmbiguous =
            hasSeveralTimesAndDays
            || parts.Exists(it => it.HasOverlap || (hasDayUntilNext && it.Days.Count == 2 && it.HasNight));
        return isAmbiguous ? new(Unclear.WhichTimes) : null;
    }

    private RowQuestion? AboutRhythms()
    {
        if (parts.Exists(it => it.Weeks.Count > 0) != isOfMonth)
        {
            return new(Unclear.OfMonth);
        }

        if (parts.Exists(it => it.Weeks.Count > 0 && it.Rhythm != WeekRhythm.Every))
        {
            return new(Unclear.OtherRhythm, text);
        }

        var rhythms = parts.Select(it => it.Rhythm).Where(it => it != WeekRhythm.Every).Distinct();
        return rhythms.Count() > 1 ? new(Unclear.OwnRows) : null;
    }

    /// <summary>"1/12/2027" is the first of December only if the weekday says so. If both readings have passed, it does not matter.</summary>
    private RowQuestion? AboutOrder(TypedDate? date)
    {
        bool IsOn(DateOnly day) => parts.Exists(it => it.Days.Contains(day.DayOfWeek));
        if (date is not { WithMonthFirst: { } monthFirst, Year: { } year } || date.In(year) is not { } dayFirst)
        {
            return null;
        }

        var orderMatters = dayFirst != monthFirst && (dayFirst > today || monthFirst > today);
        return orderMatters && (IsOn(monthFirst) || !IsOn(dayFirst))
            ? new(Unclear.WhichDate, date.Text, DateWords.Written(dayFirst), DateWords.Written(monthFirst))
            : null;
    }

    private RowQuestion? AboutFirstDay(DateOnly? day)
    {
        // Weeks count from the week of the first day. If its meetings are over by then, "fra 1. januar" may mean either of the next two weeks.
        var days = parts.Where(it => it.Rhythm == WeekRhythm.EveryOther).SelectMany(it => it.Days).ToArray();
        if (days.Length == 0 || days.Any(it => it.PlaceInWeek() >= day?.DayOfWeek.PlaceInWeek()))
        {
            return null;
        }

        var next = Enumerable
            .Range(0, DayWords.Week)
            .Select((day > today ? day.Value : today).AddDays)
            .First(it => it.DayOfWeek == days[0]);
        return new(Unclear.FirstWeek, DateWords.Written(next), DateWords.Written(next.AddDays(DayWords.Week)));
    }

    /// <summary>Reads "fra 5.1.", "til 30. mars", "5.1.–30.3.2027", or a date by itself.</summary>
    private bool ReadDates()
    {
        var before = BeforeDate().Match(text, at);
        var isFirst = before.Groups["first"].Success;
        var isLast = before.Groups["last"].Success;
        if (DateWords.At(text, at + before.Length) is not { } date)
        {
            var month = DateWords.MonthAt(text, at);
            bare ??= month;
            at += month?.Text.Length ?? 0;
            return month is not null;
        }

        var end = at + before.Length + date.Text.Length;
        var until = BetweenDates().Match(text, end);
        if (!isLast && until.Success && DateWords.At(text, end + until.Length) is { } second)
        {
            return ReadPeriod(date, second, end + until.Length + second.Text.Length);
        }

        if (
            (date.MayBeTime && !isFirst && !isLast)
            || (date.Year is null && !date.Text.EndsWith('.') && TimeAhead().IsMatch(text, end))
        )
        {
            return false;
        }

        at = end;
        Keep(isFirst ? date : null, isLast ? date : null);
        bare ??= isFirst || isLast ? null : (date.Text, Math.Min(date.Day, date.Month), Math.Max(date.Day, date.Month));
        return true;
    }

    private bool ReadPeriod(TypedDate from, TypedDate to, int end)
    {
        // The last dot of "10.10–11.10." may end a sentence.
        if (from.MayBeTime && (to with { Text = to.Text.TrimEnd('.') }).MayBeTime)
        {
            if (from.Month % 5 == 0 && to.Month % 5 == 0 && Now.Times.Count == 0)
            {
                return false;
            }

            question = new(Unclear.DatesOrTimes, $"{from.Text}–{to.Text}");
        }

        at = end;
        Keep(from, to);
        return true;
    }

    private void Keep(TypedDate? from, TypedDate? to)
    {
        static bool Differ(TypedDate? one, TypedDate? other) => one is not null && other is not null && one != other;
        question ??= Differ(first, from) || Differ(last, to) ? new(Unclear.OwnRows) : null;
        first = from ?? first;
        last = to ?? last;
    }

    private bool ReadRhythm()
    {
        if (OtherRhythm().Match(text, at) is { Success: true } unknown)
        {
            question = new(
                unknown.Groups["numbers"].Success ? Unclear.WeekNumbers : Unclear.OtherRhythm,
                unknown.Value
            );
            return true;
        }

        var found = EveryOther().Match(text, at);
        if (!found.Success || (isOfMonth && found.Groups["second"].Success))
        {
            return false;
        }

        at += found.Length;
        var part = PartForRhythm();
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

    private bool ReadAllDay()
    {
        var isSaid = Take(AllDay()).Success;
        AddTime(isSaid ? new(TimeOnly.MinValue, TimeOnly.MinValue) : null);
        isAllDay |= isSaid;
        return isSaid;
    }

    private bool ReadTimes()
    {
        (var length, var time, question) = ClockWords.At(text, at, isLate);
        at += length;
        AddTime(time);
        return length > 0;
    }

    private void AddTime(TimeOfDay? time)
    {
        if (time is not null)
        {
            Now.HasTimesFirst |= Now.Days.Count == 0;
            Now.Times.Add(time);
        }
    }

    private void ReadWord()
    {
        if (Take(EveryDay()).Success)
        {
            AddDays(Enum.GetValues<DayOfWeek>());
            return;
        }

        var word = Take(Word()).Value;
        var days = word == "on" && text.Contains("day", StringComparison.Ordinal) ? [] : DayWords.DaysOf(word);
        if (days is [var day])
        {
            days = FromDay(day);
        }

        if (days.Length > 0)
        {
            AddDays(days);
        }
        else if (WeekOf(word) is { } week)
        {
            PartForRhythm().Weeks.Add(week);
        }
        else if (!others.Contains(word))
        {
            question = new(Unclear.UnknownWord, word);
        }
    }

    /// <summary>The days that begin with one: "man-fre" are five, but "man-ons-fre" are three.</summary>
    private DayOfWeek[] FromDay(DayOfWeek start)
    {
        List<DayOfWeek> named = [start];
        while (
            UntilDay().Match(text, at) is { Success: true } until
            && DayWords.DayOf(until.Groups["day"].Value) is { } next
        )
        {
            at += until.Length;
            named.Add(next);
        }

        if (named is not [_, var end])
        {
            return [.. named];
        }

        var more = (end - start + DayWords.Week) % DayWords.Week;
        hasDayUntilNext |= more == 1;
        return [.. Enumerable.Range((int)start, more + 1).Select(it => (DayOfWeek)(it % DayWords.Week))];
    }

    private void AddDays(DayOfWeek[] days)
    {
        if (Now.Times.Count > 0 && Now.Days.Count > 0 && !(Now.HasTimesFirst && parts.Count == 1))
        {
            parts.Add(new());
        }

        question = Now.HasRhythmLast ? new(Unclear.WhichTimes) : null;
        Now.Days.AddRange(days);
    }

    /// <summary>The part that "annenhver" or "første" is about: the days right after it, else the ones before.</summary>
    private WhenPart PartForRhythm()
    {
        if (
            Now.Days.Count > 0
            && DayAhead().Match(text, at) is { Success: true } ahead
            && DayWords.DaysOf(ahead.Groups["day"].Value).Length > 0
        )
        {
            parts.Add(Now.Times.Count == 0 || Now.HasTimesFirst ? new() { Times = Now.Times } : new());
        }

        Now.HasRhythmLast = Now.Days.Count > 0;
        return Now;
    }

    private Match Take(Regex pattern)
    {
        var found = pattern.Match(text, at);
        at += found.Length;
        return found;
    }

    private static WeekOfMonth? WeekOf(string word) =>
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
