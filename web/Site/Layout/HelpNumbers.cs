using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>A telephone number that helps at once.</summary>
/// <param name="DisplayNumber">The number as people write it.</param>
/// <param name="ShortLabel">When to call it, in two or three words.</param>
/// <param name="LongLabel">The same with more words.</param>
public sealed record HelpNumber(string DisplayNumber, string ShortLabel, string LongLabel)
{
    /// <summary>The address that calls it.</summary>
    public string TelUri => $"tel:{DisplayNumber.Replace(" ", "", StringComparison.Ordinal)}";
}

/// <summary>The numbers that stand on every page for visitors.</summary>
public static class HelpNumbers
{
    private static readonly ImmutableArray<HelpNumber> bokmal = ForLanguage(SiteWords.Bokmal);
    private static readonly ImmutableArray<HelpNumber> nynorsk = ForLanguage(SiteWords.Nynorsk);
    private static readonly ImmutableArray<HelpNumber> english = ForLanguage(SiteWords.English);

    /// <summary>The numbers, the most urgent first.</summary>
    public static ImmutableArray<HelpNumber> ForLanguage(string language) =>
        language switch
        {
            "nn" => nynorsk,
            "en" => english,
            _ => bokmal,
        };

    private static ImmutableArray<HelpNumber> ForLanguage(SiteWords words) =>
        [
            new(
                "113",
                words["fare for liv", "fare for liv", "emergency"],
                words["Når det er fare for liv", "Når det er fare for liv", "If someone’s life is in danger"]
            ),
            new(
                "116 117",
                words["legevakt", "legevakt", "urgent care"],
                words["Legevakta der du er", "Legevakta der du er", "Your local out-of-hours doctor"]
            ),
            new(
                "116 123",
                words["snakk med noen", "snakk med nokon", "talk to someone"],
                words[
                    "Mental Helse. Noen å snakke med, hele døgnet",
                    "Mental Helse. Nokon å snakke med, heile døgnet",
                    "Mental Helse. Someone to talk to, day and night"
                ]
            ),
        ];
}
