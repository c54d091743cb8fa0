using System.Collections.Frozen;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Places;

namespace NetworkBackend.SiteSearch;

/// <summary>The days that a question names. Pure.</summary>
/// <param name="Dates">Earliest first; empty if it names none.</param>
/// <param name="IsEvening">True if only their evenings are meant.</param>
/// <param name="Words">The words that name them.</param>
internal sealed record AskedDays(ImmutableArray<DateOnly> Dates, bool IsEvening, ImmutableArray<QuestionWord> Words)
{
    private const int DaysOfWeek = 7;

    private static readonly TimeOnly eveningStarts = new(17, 0);

    /// <summary>From Sunday on, like <see cref="DayOfWeek"/>.</summary>
    private static readonly string[] weekdayNames =
    [
        "søndag sundag sunday",
        "mandag måndag monday",
        "tirsdag tysdag tuesday",
        "onsdag wednesday",
        "torsdag thursday",
        "fredag friday",
        "lørdag laurdag saturday",
    ];

    private static readonly string[] weekdayEndings = ["", "en", "er", "ar", "ene", "ane", "s", "skveld", "skvelden"];

    private static readonly FrozenDictionary<string, DayOfWeek> weekdays = (
        from day in weekdayNames.Index()
        from name in day.Item.Split(' ').SelectMany(PlaceSpelling.KeyAndAsciiSpellings).Distinct()
        from ending in weekdayEndings
        select KeyValuePair.Create(name + ending, (DayOfWeek)day.Index)
    ).ToFrozenDictionary(StringComparer.Ordinal);

    public static AskedDays None { get; } = new(Dates: [], IsEvening: false, Words: []);

    /// <summary>The words of a date, which can also be the name of a celebration: "17. mai".</summary>
    public ImmutableArray<QuestionWord> DateWords { get; init; } = [];

    public static AskedDays Read(ImmutableArray<QuestionWord> words, DateOnly today)
    {
        SortedSet<DateOnly> days = [];
        SortedSet<DateOnly> weeks = [];
        List<QuestionWord> used = [];
        QuestionWord? previous = null;
        foreach (var word in words)
        {
            var named = DatesNamedBy(previous?.Key, word.Key, today);
            var week = WeekNamedBy(previous?.Key, word.Key, today);
            var followsDay = previous is not null && used.Contains(previous);
            var isTimeOfDay = (followsDay && IsPartOfDay(word.Key)) || NamesAnyEvening(previous?.Key, word.Key);
            if (named.Length > 0 || week.Length > 0 || isTimeOfDay)
            {
                days.UnionWith(named);
                weeks.UnionWith(week);
                used.Add(word);
            }

            previous = word;
        }

        var isEvening = used.Any(it => NamesEvening(it.Key));
        if (AskedDate.Find(words, today) is { } date)
        {
            return new([date.Date], isEvening, [.. used, .. date.Words]) { DateWords = date.Words };
        }

        return used.Count == 0 ? None : new([.. Combine(days, weeks, today)], isEvening, [.. used]);
    }

    /// <summary>What has ended by this moment does not count for one of the days.</summary>
    public DateTimeOffset StartOn(DateOnly day, DateTimeOffset now)
    {
        var start = Oslo.InstantOfLocalTime(day.ToDateTime(IsEvening ? eveningStarts : TimeOnly.MinValue));
        return start > now ? start : now;
    }

    /// <summary>"Tirsdag neste uke" is one day, and "om kvelden" alone is any of the next seven.</summary>
    private static IEnumerable<DateOnly> Combine(SortedSet<DateOnly> days, SortedSet<DateOnly> weeks, DateOnly today) =>
        (days.Count, weeks.Count) switch
        {
            (0, 0) => SevenDaysFrom(today),
            (_, 0) => days,
            (0, _) => weeks,
            _ => weeks.Where(date => days.Any(it => it.DayOfWeek == date.DayOfWeek)),
        };

    private static DateOnly[] WeekNamedBy(string? previous, string word, DateOnly today)
    {
        if (word is not ("uke" or "uka" or "uken" or "veke" or "veka" or "week"))
        {
            return [];
        }

        var nextMonday = SevenDaysFrom(today.AddDays(1)).First(it => it.DayOfWeek == DayOfWeek.Monday);
        return previous switch
        {
            "denne" or "this" => SevenDaysFrom(today),
            "neste" or "til" or "next" => SevenDaysFrom(nextMonday),
            _ => [],
        };
    }

    private static DateOnly[] SevenDaysFrom(DateOnly first) =>
        [.. Enumerable.Range(0, DaysOfWeek).Select(first.AddDays)];

    private static DateOnly[] DatesNamedBy(string? previous, string word, DateOnly today)
    {
        var week = Enumerable.Range(0, DaysOfWeek + 1).Select(today.AddDays);
        if (weekdays.TryGetValue(word, out var weekday))
        {
            // On a Tuesday, "Tuesday" can mean today or next week.
            return [.. week.Where(it => it.DayOfWeek == weekday)];
        }

        return (previous, word) switch
        {
            (_, "idag" or "ikveld" or "inatt" or "today" or "tonight") or ("i", "dag") => [today],
            (_, "imorgen" or "imorgon" or "imorra" or "tomorrow") or ("i", "morgen" or "morgon" or "morra") =>
            [
                today.AddDays(1),
            ],
            (_, "overmorgen" or "overmorgon") => [today.AddDays(2)],
            ("i" or "this", _) when IsPartOfDay(word) => [today],
            (_, "helg" or "helgen" or "helger" or "helgene" or "weekend" or "weekends")
            or ("i" or "til" or "denne" or "neste", "helga") =>
            [
                .. week.Where(it => it.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday),
            ],
            _ => [],
        };
    }

    private static bool IsPartOfDay(string word) =>
        word
            is "kveld"
                or "natt"
                or "formiddag"
                or "ettermiddag"
                or "morgen"
                or "morgon"
                or "tidlig"
                or "evening"
                or "night"
                or "morning"
                or "afternoon";

    private static bool NamesAnyEvening(string? previous, string word) =>
        (previous, word)
            is
                (_, "kveldstid" or "evenings")
                or
                ("om" or "på", "kvelden" or "kveldene" or "kveldane")
                or
                ("the", "evening");

    private static bool NamesEvening(string word) =>
        word.Contains("kveld", StringComparison.Ordinal)
        || word is "natt" or "inatt" or "tonight" or "evening" or "evenings" or "night";
}
