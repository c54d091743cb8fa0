using System.Text.RegularExpressions;

namespace NetworkBackend.Lists.Times;

/// <summary>Weekdays as people write them.</summary>
internal static partial class WeekdayNames
{
    public const int Week = 7;

    /// <summary>In the order of <see cref="DayOfWeek"/>.</summary>
    private static readonly string[][] names =
    [
        .. new[]
        {
            "søndag sundag søn sun sø su sunday",
            "mandag måndag man mån ma må monday mon",
            "tirsdag tysdag tirs tir tys ti ty tuesday tues tue",
            "onsdag ons on wednesday wed",
            "torsdag tors tor to thursday thurs thu",
            "fredag fre fr friday fri",
            "lørdag laurdag lør lau lø la saturday sat",
        }.Select(it => it.Split(' ')),
    ];

    private static readonly Dictionary<string, DayOfWeek> days = names
        .SelectMany((words, day) => words.Select(word => (word, (DayOfWeek)day)))
        .ToDictionary(StringComparer.Ordinal);

    public static string NameOf(DayOfWeek day) => names[(int)day][0];

    /// <summary>The weekday of a word; null if it is none.</summary>
    public static DayOfWeek? ParseWeekday(string word)
    {
        var plain = word.ToLowerInvariant();
        return
            days.TryGetValue(plain, out var day) || days.TryGetValue(DayNameEndingPattern().Replace(plain, ""), out day)
            ? day
            : null;
    }

    /// <summary>The weekdays of a word in lower case, e.g. "hverdager"; empty if it names none.</summary>
    public static DayOfWeek[] ParseWeekdays(string word) =>
        word switch
        {
            "hverdag"
            or "hverdager"
            or "hverdagene"
            or "kvardag"
            or "kvardagar"
            or "kvardagane"
            or "ukedager"
            or "vekedagar"
            or "yrkedager"
            or "weekdays" =>
            [
                DayOfWeek.Monday,
                DayOfWeek.Tuesday,
                DayOfWeek.Wednesday,
                DayOfWeek.Thursday,
                DayOfWeek.Friday,
            ],
            "helg" or "helger" or "helgene" or "helgane" or "weekend" or "weekends" =>
            [
                DayOfWeek.Saturday,
                DayOfWeek.Sunday,
            ],
            "daglig" or "dagleg" or "daily" => Enum.GetValues<DayOfWeek>(),
            _ => ParseWeekday(word) is { } day ? [day] : [],
        };

    /// <summary>The days since Monday.</summary>
    public static int DaysSinceMonday(this DayOfWeek day) => ((int)day + Week - 1) % Week;

    [GeneratedRegex("(?<=dag|day)(?:er|ar|ene|ane|en|s)$", RegexOptions.CultureInvariant)]
    private static partial Regex DayNameEndingPattern();
}
