using System.Collections.Immutable;
using System.Text.RegularExpressions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>Days and times as people write them.</summary>
/// <param name="Times">The times; <see cref="WeeklyTimes.None"/> if there is a question.</param>
/// <param name="Question">What is not clear; null if all is.</param>
internal sealed partial record WhenInWords(WeeklyTimes Times, RowQuestion? Question = null)
{
    /// <summary>No time needs more characters.</summary>
    public const int Longest = 1000;

    /// <summary>What was assumed.</summary>
    public ImmutableArray<RowRemark> Remarks { get; init; } = [];

    /// <summary>Reads days and times.</summary>
    /// <param name="text">For example "annenhver tirsdag kl. 18–20 fra 12.1.2027".</param>
    public static WhenInWords Read(string text, DateOnly today)
    {
        if (text.Length > Longest)
        {
            return Ask(Unclear.WhichTimes);
        }

        if (OnRequest().IsMatch(text))
        {
            return new(WeeklyTimes.None);
        }

        if (TwoTimes().Match(Plain(text)) is { Success: true } two)
        {
            return Ask(Unclear.TwoTimes, two.Groups["one"].Value, two.Groups["other"].Value);
        }

        return new WhenReader(Plain(text), today).Read();
    }

    /// <summary>True for a text that names days and no time, such as "Mandag og torsdag". It stands above the rows of those days.</summary>
    public static bool IsOnlyDays(string text) =>
        text.Length <= Longest && new WhenReader(Plain(text), DateOnly.MinValue).HasOnlyDays();

    /// <summary>The words of a text which say that something is not on every week; null if it has none.</summary>
    public static string? RhythmIn(string text) => Rhythm().Match(text) is { Success: true } found ? found.Value : null;

    /// <summary>The words of a text which say that something is on in some weeks only, such as "uke 2–12" or "12.1–23.3"; null if it has none.</summary>
    public static string? PeriodIn(string text) => Period().Match(text) is { Success: true } found ? found.Value : null;

    /// <summary>True for a heading without which the rows below it would have other times.</summary>
    public static bool IsAboutRowsBelow(string heading) => IsOnlyDays(heading) || RhythmIn(heading) is not null;

    public static bool SaysEveryWeek(string text) => EveryWeek().IsMatch(text);

    public static WhenInWords Ask(Unclear kind, params ImmutableArray<string> about) =>
        new(WeeklyTimes.None, new(kind, about));

    /// <summary>In lower case, with one kind of dash and single blanks.</summary>
    private static string Plain(string typed)
    {
        var text = typed
            .Replace('\uFFFE', ' ')
            .Normalize()
            .ToLowerInvariant()
            .Replace("\u00AD", "", StringComparison.Ordinal)
            .Replace("midnatt", "24", StringComparison.Ordinal);
        return Blanks().Replace(Dashes().Replace(text, "-"), " ");
    }

    [GeneratedRegex("[\u2010-\u2015\u2212\u2192]", RegexOptions.CultureInvariant)]
    private static partial Regex Dashes();

    [GeneratedRegex(@"\s+", RegexOptions.CultureInvariant)]
    private static partial Regex Blanks();

    [GeneratedRegex(
        @"^[\s.–-]*(?:etter (?:nærmere )?avtale|avtales|avtalast|ved behov|på forespørsel|på førespurnad|by appointment|når det passer)[\s.–-]*$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex OnRequest();

    [GeneratedRegex(
        """
            \b(?:ann(?:en|an|a)\s?(?:hver|kvar)(?:\s\w+)?|(?:hver|kvar)\s(?:andre|annen|anna|tredje|fjerde|[0-9]+\.)\s\w+|(?:par|odde)tall?s?\s?(?:uke|veke)\w*
            |u?like\s(?:uker|veker)|(?:i|hver|kvar|per|pr\.?)\s(?:måned(?:en)?|månad(?:en)?|mnd)|månedlig|månadleg|every\sother\s\w+|monthly)\b
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Rhythm();

    [GeneratedRegex(
        "(?<![0-9.:])(?<one>[0-9.:]+(?: ?(?:-|til) ?[0-9.:]+)?) eller (?:kl[.]? ?)?(?<other>[0-9.:]+ ?(?:-|til) ?[0-9.:]+)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex TwoTimes();

    [GeneratedRegex(
        """
            (?<!(?:hver|kvar|andre)\ )\b(?:uke|veke)(?:ne|\ ?nr\.?)?:?\ ?[0-9]+(?:\ ?[-–]\ ?[0-9]+)?
            |\b[0-9]{1,2}[./](?:0?[1-9]|1[0-2])(?:[./](?:[0-9]{2}){0,2})?\ ?[-–]\ ?[0-9]{1,2}[./](?:0?[1-9]|1[0-2])\b
            |\b[0-9]{1,2}\.?\ ?[-–]\ ?[0-9]{1,2}\.\ ?(?:jan|feb|mars|apr|mai|juni|juli|aug|sep|okt|nov|des)\w*
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Period();

    [GeneratedRegex(
        @"\b(?:hver uke|kvar veke|ukentlig|vekentleg|every week|weekly)\b",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex EveryWeek();
}
