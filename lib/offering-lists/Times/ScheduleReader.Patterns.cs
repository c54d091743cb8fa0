using System.Text.RegularExpressions;

namespace NetworkBackend.Lists.Times;

internal sealed partial class ScheduleReader
{
    private const RegexOptions Long = RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    /// <summary>The weekday of "fra tirsdag 5. januar" belongs to the date.</summary>
    private const string DayOfDate = @"(?:\p{L}+dag,?\ (?:den\ )?)?";

    private const string UntilWord = @"(?:til\ og\ med|t\.?o\.?m\.?|til|until)";

    [GeneratedRegex("måned|månad|mnd|month", RegexOptions.CultureInvariant)]
    private static partial Regex MonthWordPattern();

    [GeneratedRegex(
        @"\b(?:hver|kvar|alle|every|each|ukentlig|vekentleg|weekly|måned|månad|mnd)|dag[ea](?:r|ne)\b|days\b",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex RecurrencePattern();

    [GeneratedRegex("kveld|ettermiddag", RegexOptions.CultureInvariant)]
    private static partial Regex AfternoonOrEveningPattern();

    [GeneratedRegex(
        @"\G(?:døgnåpent?|døgnope[nt]?|(?:åpent |ope )?(?:hei?le døgnet|døgnet rundt)|24/7(?!/))\b",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AllDayPattern();

    [GeneratedRegex(@"\G(?:(?:hver|kvar|every) (?:dag|day)|alle (?:dager|dagar))\b", RegexOptions.CultureInvariant)]
    private static partial Regex EveryDayPattern();

    [GeneratedRegex(
        $@"\G(?:(?:(?<first>fra\ og\ med|frå\ og\ med|f\.?o\.?m\.?|fra|frå|from|starter|startar|oppstart)|(?<last>{UntilWord})):?\ {DayOfDate})?",
        Long
    )]
    private static partial Regex DatePrefixPattern();

    [GeneratedRegex($@"\G\ ?(?:-|{UntilWord})\ ?{DayOfDate}", Long)]
    private static partial Regex DateRangeSeparatorPattern();

    /// <summary>What makes "fra 10.10" the start of a time.</summary>
    [GeneratedRegex(@"\G ?(?:-|til) ?(?:kl\.? ?)?[0-9]", RegexOptions.CultureInvariant)]
    private static partial Regex TimeAheadPattern();

    [GeneratedRegex(
        """
            \G(?:ann(?:en|an|a)\ ?(?:hver|kvar)|(?<second>(?:hver|kvar)\ (?:andre|annen|anna|2\.))|every\ (?:other|second)|(?:hver|kvar)\ 14\.?\ dag
            |(?<even>partall?s?[\ -]?(?:uke[rn]?e?|veke[rn]?e?)?|(?:like|jevne|jamne)\ (?:uker|veker)|even\ weeks)
            |(?<odd>oddetall?s?[\ -]?(?:uke[rn]?e?|veke[rn]?e?)?|(?:ulike|odde)\ ?(?:uker|veker)|odd\ weeks))(?!\p{L})
            """,
        Long
    )]
    private static partial Regex EveryOtherPattern();

    /// <summary>
    /// Rhythms that weekly times cannot have, and numbers of weeks, which look like hours: "uke 10-20", but not "hver
    /// uke 10-20".
    /// </summary>
    [GeneratedRegex(
        """
            \G(?:(?:hver|kvar)\ (?:tredje|fjerde|femte|[3-9]\.)\ (?:uke|veke)
            |(?:ann(?:en|an|a)\ ?(?:hver|kvar)|(?:hver|kvar)\ (?:andre|tredje|[2-9]\.))\ (?:måned|månad|mnd|dag\b)
            |(?<numbers>(?<!(?:hver|kvar|andre|annen|anna|2\.|every|other|second|alle)\ )(?:uke|uker|ukene|veke|veker|week|weeks):?\ ?[0-9]+(?:\ ?-\ ?[0-9]+)?))
            """,
        Long
    )]
    private static partial Regex UnsupportedRhythmPattern();

    [GeneratedRegex(@"\G[ .,;:/&+()|*-]+", RegexOptions.CultureInvariant)]
    private static partial Regex SeparatorPattern();

    [GeneratedRegex(@"\G(?:\p{L}+|[0-9]+|\p{Cs}{2}|.)", RegexOptions.CultureInvariant)]
    private static partial Regex WordPattern();

    /// <summary>The end of "mandag til fredag" and "man.-fre.".</summary>
    [GeneratedRegex($@"\G\.?\ ?(?:-+|{UntilWord}(?=\ )|through|to(?=\ \p{{L}}+day))\ ?(?<day>\p{{L}}+)", Long)]
    private static partial Regex UntilDayPattern();

    /// <summary>
    /// The word that a rhythm is about, after more weeks of the month ("1. og 3. mandag") or "uke på".
    /// </summary>
    [GeneratedRegex(
        @"\G(?:[ .,&/+]*(?:og )?(?:[1-4]\.|andre|tredje|fjerde|siste))*[ .:]*(?:(?:uke|veke|week):? )?(?:på )?(?<day>\p{L}+)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex DayAheadPattern();
}
