namespace NetworkBackend.Lists.Times;

/// <summary>The first and the last day of a row, with their years.</summary>
/// <param name="First">The first day; null for none.</param>
/// <param name="Last">The last day; null for none.</param>
/// <param name="Question">What is not clear; null if all is.</param>
internal sealed record ListedPeriod(DateOnly? First, DateOnly? Last, RowQuestion? Question = null)
{
    /// <summary>A list is about the current term or the next. Further from today, a date without a year can be last year's as well as next year's.</summary>
    private const int MonthsBack = 3,
        MonthsAhead = 6,
        MonthsToEnd = 9;

    /// <summary>A period that is about to begin again may be meant, although the last one has not ended.</summary>
    private const int MonthsToNext = 2;

    /// <summary>Gives years to dates without one, or asks.</summary>
    public static ListedPeriod Of(TypedDate? first, TypedDate? last, DateOnly today)
    {
        if (new[] { first, last }.FirstOrDefault(it => it?.Around(today.Year) is []) is { } wrong)
        {
            return Ask(Unclear.UnknownWord, wrong.Text);
        }

        var period = (first, last) switch
        {
            (null, null) => new(First: null, Last: null),
            (_, null) => One(first, today.AddMonths(-MonthsBack), today.AddMonths(MonthsAhead), today, it =>
                new(it, null)
            ),
            (null, _) => One(last, today, today.AddMonths(MonthsToEnd), today, it => new(null, it)),
            _ => Both(first, last, today),
        };
        return period.Last is { } end && (end < today || end < period.First)
            ? Ask(Unclear.IsOver, DateWords.Written(end))
            : period;
    }

    private static ListedPeriod One(
        TypedDate date,
        DateOnly earliest,
        DateOnly latest,
        DateOnly today,
        Func<DateOnly, ListedPeriod> period
    )
    {
        var all = date.Around(today.Year);
        return all.Where(it => date.Year is not null || (earliest <= it && it <= latest)).ToArray() is [var only]
            ? period(only)
            : Which(date, all, today);
    }

    private static ListedPeriod Both(TypedDate first, TypedDate last, DateOnly today)
    {
        var starts = first.Around(last.Year ?? today.Year);
        ListedPeriod[] all =
        [
            .. from start in starts
            from end in last.Around(start.Year).Where(it => it >= start || last.Year is not null).Take(1)
            select new ListedPeriod(start, end),
        ];
        if (all.Length > 0 && (first.Year is not null || last.Year is not null))
        {
            return all.LastOrDefault(it => it.First <= it.Last) ?? all[0];
        }

        var current = all.FirstOrDefault(it => it.First <= today && today <= it.Last);
        var next = all.FirstOrDefault(it =>
            today < it.First && it.First <= today.AddMonths(current is null ? MonthsAhead : MonthsToNext)
        );
        return (current is null) != (next is null) ? (current ?? next)! : Which(first, starts, today);
    }

    private static ListedPeriod Which(TypedDate date, DateOnly[] all, DateOnly today) =>
        Ask(
            Unclear.WhichDate,
            [
                date.Text,
                .. all.OrderBy(it => Math.Abs(it.DayNumber - today.DayNumber))
                    .Take(2)
                    .Order()
                    .Select(DateWords.Written),
            ]
        );

    private static ListedPeriod Ask(Unclear kind, params string[] about) =>
        new(First: null, Last: null, new(kind, [.. about]));
}
