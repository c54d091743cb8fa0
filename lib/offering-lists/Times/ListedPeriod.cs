namespace NetworkBackend.Lists.Times;

/// <summary>The first and the last day of a row, with their years.</summary>
/// <param name="FirstDay">The first day; null for none.</param>
/// <param name="LastDay">The last day; null for none.</param>
/// <param name="Question">What is not clear; null if all is.</param>
internal sealed record ListedPeriod(DateOnly? FirstDay, DateOnly? LastDay, RowQuestion? Question = null)
{
    /// <summary>
    /// A list is about the current term or the next. Further from today, a date without a year can be last year's as
    /// well as next year's.
    /// </summary>
    private const int MonthsBack = 3,
        MonthsAhead = 6,
        MonthsToEnd = 9;

    /// <summary>A period that is about to begin again may be meant, although the last one has not ended.</summary>
    private const int MonthsToNext = 2;

    /// <summary>Gives years to dates without one, or asks.</summary>
    public static ListedPeriod ResolveYears(TypedDate? first, TypedDate? last, DateOnly today)
    {
        if (new[] { first, last }.FirstOrDefault(it => it?.PossibleDatesAround(today.Year) is []) is { } wrong)
        {
            return FromQuestion(Unclear.UnknownWord, wrong.Text);
        }

        var period = (first, last) switch
        {
            (null, null) => new(FirstDay: null, LastDay: null),
            (_, null) => ResolveSingleDate(
                first,
                today.AddMonths(-MonthsBack),
                today.AddMonths(MonthsAhead),
                today,
                it => new(it, null)
            ),
            (null, _) => ResolveSingleDate(last, today, today.AddMonths(MonthsToEnd), today, it => new(null, it)),
            _ => ResolveBothDates(first, last, today),
        };
        return period.LastDay is { } end && (end < today || end < period.FirstDay)
            ? FromQuestion(Unclear.IsOver, TypedDateParser.Format(end))
            : period;
    }

    /// <summary>The same for the day of something that takes place once. It may have passed.</summary>
    public static ListedPeriod ResolveDay(TypedDate date, DateOnly today)
    {
        if (date.PossibleDatesAround(today.Year) is [])
        {
            return FromQuestion(Unclear.UnknownWord, date.Text);
        }

        var latest = today.AddMonths(MonthsAhead);
        return ResolveSingleDate(date, today.AddMonths(-MonthsBack), latest, today, it => new(it, it));
    }

    private static ListedPeriod ResolveSingleDate(
        TypedDate date,
        DateOnly earliest,
        DateOnly latest,
        DateOnly today,
        Func<DateOnly, ListedPeriod> period
    )
    {
        var all = date.PossibleDatesAround(today.Year);
        return all.Where(it => date.Year is not null || (earliest <= it && it <= latest)).ToArray() is [var only]
            ? period(only)
            : AskWhichDate(date, all, today);
    }

    private static ListedPeriod ResolveBothDates(TypedDate first, TypedDate last, DateOnly today)
    {
        var starts = first.PossibleDatesAround(last.Year ?? today.Year);
        ListedPeriod[] allPeriods =
        [
            .. from start in starts
            from end in last.PossibleDatesAround(start.Year).Where(it => it >= start || last.Year is not null).Take(1)
            select new ListedPeriod(start, end),
        ];
        if (allPeriods.Length > 0 && (first.Year is not null || last.Year is not null))
        {
            return allPeriods.LastOrDefault(it => it.FirstDay <= it.LastDay) ?? allPeriods[0];
        }

        var current = allPeriods.FirstOrDefault(it => it.FirstDay <= today && today <= it.LastDay);
        var next = allPeriods.FirstOrDefault(it =>
            today < it.FirstDay && it.FirstDay <= today.AddMonths(current is null ? MonthsAhead : MonthsToNext)
        );
        return (current is null) != (next is null) ? (current ?? next)! : AskWhichDate(first, starts, today);
    }

    private static ListedPeriod AskWhichDate(TypedDate date, DateOnly[] all, DateOnly today) =>
        FromQuestion(
            Unclear.WhichDate,
            [
                date.Text,
                .. all.OrderBy(it => Math.Abs(it.DayNumber - today.DayNumber))
                    .Take(2)
                    .Order()
                    .Select(TypedDateParser.Format),
            ]
        );

    private static ListedPeriod FromQuestion(Unclear kind, params string[] about) =>
        new(FirstDay: null, LastDay: null, new RowQuestion(kind, [.. about]));
}
