using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Reading.Dates;

namespace NetworkBackend.SiteSearch;

/// <summary>A date in a question, such as "12. januar" or "January 12th". Pure.</summary>
internal sealed record AskedDate(DateOnly Date, ImmutableArray<QuestionWord> Words)
{
    /// <summary>A date that is further ahead more likely means the one that has passed.</summary>
    private const int MaxDaysAhead = 183;

    /// <summary>The first date among some words; null if there is none, or if it has passed.</summary>
    public static AskedDate? Find(ImmutableArray<QuestionWord> typed, DateOnly today)
    {
        var words = typed.RemoveAll(it => it.Key == "of");
        foreach (var (index, (first, second)) in words.Zip(words.Skip(1)).Index())
        {
            var date = FindComingDate(first.Key, second.Key, today) ?? FindComingDate(second.Key, first.Key, today);
            if (date is null)
            {
                continue;
            }

            if (words.ElementAtOrDefault(index + 2) is not { Key: ['2', '0', _, _] } year)
            {
                return new(date.Value, [first, second]);
            }

            return ParseNumber(year.Key) == date.Value.Year ? new(date.Value, [first, second, year]) : null;
        }

        return null;
    }

    private static DateOnly? FindComingDate(string dayWord, string monthWord, DateOnly today)
    {
        // "Jul" is Christmas.
        var month = monthWord == "jul" ? null : MonthNames.MonthNumberOf(monthWord);
        if (month is null || ParseNumber(dayWord) is not { } day)
        {
            return null;
        }

        var coming = Enumerable.Range(0, MaxDaysAhead).Select(today.AddDays);
        return coming.Where(it => it.Month == month && it.Day == day).Cast<DateOnly?>().FirstOrDefault();
    }

    private static int? ParseNumber(string word)
    {
        var digits = word is [_, .., _, _] && word[^2..] is "st" or "nd" or "rd" or "th" ? word[..^2] : word;
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
