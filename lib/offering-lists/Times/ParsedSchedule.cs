using System.Text.RegularExpressions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>Hours on one day.</summary>
public sealed record DatedTime(DateOnly Day, TimeOfDay Time);

/// <summary>Days and times as people write them.</summary>
/// <param name="Times">The times; <see cref="WeeklyTimes.None"/> if there is a question.</param>
/// <param name="Question">What is not clear; null if all is.</param>
internal sealed partial record ParsedSchedule(WeeklyTimes Times, RowQuestion? Question = null)
{
    /// <summary>No time needs more characters.</summary>
    public const int MaxLength = 1000;

    /// <summary>What was assumed.</summary>
    public ImmutableArray<RowRemark> Remarks { get; init; } = [];

    /// <summary>The date of something that takes place once, and so has no weekly times; otherwise null.</summary>
    public DatedTime? Date { get; init; }

    /// <summary>Reads days and times.</summary>
    /// <param name="text">For example "annenhver tirsdag kl. 18–20 fra 12.1.2027".</param>
    /// <param name="usualLength">How long it lasts if the text has only a start; null to ask.</param>
    public static ParsedSchedule Read(string text, DateOnly today, TimeSpan? usualLength = null)
    {
        if (text.Length > MaxLength)
        {
            return FromQuestion(Unclear.WhichTimes);
        }

        if (OnRequestPattern().IsMatch(text))
        {
            return new(WeeklyTimes.None);
        }

        if (AlternativeTimesPattern().Match(Normalise(text)) is { Success: true } two)
        {
            return FromQuestion(Unclear.TwoTimes, two.Groups["one"].Value, two.Groups["other"].Value);
        }

        return new ScheduleReader(Normalise(text), today, usualLength).Read();
    }

    /// <summary>
    /// True for a text that names days and no time, such as "Mandag og torsdag". It stands above the rows of those
    /// days.
    /// </summary>
    public static bool IsOnlyDays(string text) =>
        text.Length <= MaxLength && new ScheduleReader(Normalise(text), DateOnly.MinValue).ReadAndDetectOnlyDays();

    /// <summary>The words of a text which say that something is not on every week; null if it has none.</summary>
    public static string? FindRhythmPhrase(string text) =>
        RhythmPattern().Match(text) is { Success: true } match ? match.Value : null;

    /// <summary>
    /// The words of a text which say that something is on in some weeks only, such as "uke 2–12", "12.1–23.3" or
    /// "fra 4. mai"; null if it has none.
    /// </summary>
    public static string? FindPeriodPhrase(string text) =>
        PeriodPattern().Match(text) is { Success: true } match ? match.Value : null;

    /// <summary>True for a heading without which the rows below it would have other times.</summary>
    public static bool AffectsTimesOfRowsBelow(string heading) =>
        IsOnlyDays(heading) || FindRhythmPhrase(heading) is not null;

    public static bool MentionsEveryWeek(string text) => EveryWeekPattern().IsMatch(text);

    public static ParsedSchedule FromQuestion(Unclear kind, params ImmutableArray<string> about) =>
        new(WeeklyTimes.None, new RowQuestion(kind, about));

    /// <summary>In lower case, with one kind of dash and single blanks.</summary>
    private static string Normalise(string typed)
    {
        var text = typed
            .Replace('\uFFFE', ' ')
            .Normalize()
            .ToLowerInvariant()
            .Replace("\u00AD", "", StringComparison.Ordinal)
            .Replace("midnatt", "24", StringComparison.Ordinal);
        return WhiteSpacePattern().Replace(DashPattern().Replace(text, "-"), " ");
    }

    [GeneratedRegex("[\u2010-\u2015\u2212\u2192]", RegexOptions.CultureInvariant)]
    private static partial Regex DashPattern();

    [GeneratedRegex(@"\s+", RegexOptions.CultureInvariant)]
    private static partial Regex WhiteSpacePattern();

    [GeneratedRegex(
        @"^[\s.–-]*(?:etter (?:nærmere )?avtale|avtales|avtalast|ved behov|på forespørsel|på førespurnad|by appointment|når det passer)[\s.–-]*$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex OnRequestPattern();

    [GeneratedRegex(
        """
            \b(?:ann(?:en|an|a)\s?(?:hver|kvar)(?:\s\w+)?|(?:hver|kvar)\s(?:andre|annen|anna|tredje|fjerde|[0-9]+\.)\s\w+|(?:par|odde)tall?s?\s?(?:uke|veke)\w*
            |u?like\s(?:uker|veker)|(?:i|hver|kvar|per|pr\.?)\s(?:måned(?:en)?|månad(?:en)?|mnd)|månedlig|månadleg|every\sother\s\w+|monthly)\b
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex RhythmPattern();

    [GeneratedRegex(
        "(?<![0-9.:])(?<one>[0-9.:]+(?: ?(?:-|til) ?[0-9.:]+)?) eller (?:kl[.]? ?)?(?<other>[0-9.:]+ ?(?:-|til) ?[0-9.:]+)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AlternativeTimesPattern();

    [GeneratedRegex(
        """
            (?<!(?:hver|kvar|andre)\ )\b(?:uke|veke)(?:ne|\ ?nr\.?)?:?\ ?[0-9]+(?:\ ?[-–]\ ?[0-9]+)?
            |\b[0-9]{1,2}[./](?:0?[1-9]|1[0-2])(?:[./](?:[0-9]{2}){0,2})?\ ?[-–]\ ?[0-9]{1,2}[./](?:0?[1-9]|1[0-2])\b
            |\b[0-9]{1,2}\.?\ ?[-–]\ ?[0-9]{1,2}\.\ ?(?:jan|feb|mars|apr|mai|juni|juli|aug|sep|okt|nov|des)\w*
            |\b(?:fra|frå|til|og\ med|[ft]\.?o\.?m\.?|start[ea]r|(?:opp)?start|begynner|byrjar|slutt[ea]r|g[ao]ng):?\ (?:\w+dag\ )?(?:den\ )?
                (?:(?:[0-9]{1,2}\.?\ ?|i\ )(?:jan|feb|mars|apr|mai|juni|juli|aug|sep|okt|nov|des)(?:r?uar|il|ust|t?ember|ober)?\b
                |[0-9]{1,2}[./](?:[1-9]\b|(?:0[1-9]|1[0-2])[./]))
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex PeriodPattern();

    [GeneratedRegex(
        @"\b(?:hver uke|kvar veke|ukentlig|vekentleg|every week|weekly)\b",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex EveryWeekPattern();
}
