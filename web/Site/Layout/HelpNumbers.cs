using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>A telephone number that helps at once.</summary>
/// <param name="DisplayNumber">The number as people write it.</param>
/// <param name="ShortLabel">When to call it, in two or three words; null if the help bar has no room for it.</param>
/// <param name="LongLabel">The same with more words.</param>
/// <param name="Heading">The words in bold on the search page's card.</param>
/// <param name="Situations">The words that follow them, by which a visitor recognises her situation.</param>
public sealed record HelpNumber(
    string DisplayNumber,
    string? ShortLabel,
    string LongLabel,
    string Heading,
    string Situations
)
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
                words["Når det er fare for liv", "Når det er fare for liv", "If someone’s life is in danger"],
                words["Fare for liv:", "Fare for liv:", "Life in danger:"],
                words[
                    "overdose, selvmord, noen som ikke reagerer",
                    "overdose, sjølvmord, nokon som ikkje reagerer",
                    "overdose, suicide, unresponsive"
                ]
            ),
            new(
                "112",
                ShortLabel: null,
                words[
                    "Politiet. Når noen truer eller skader deg",
                    "Politiet. Når nokon trugar eller skadar deg",
                    "Police. If someone threatens or hurts you"
                ],
                words["Politi:", "Politi:", "Police:"],
                words["noen truer eller skader deg", "nokon trugar eller skadar deg", "someone threatens or hurts you"]
            ),
            new(
                "116 117",
                words["legevakt", "legevakt", "urgent care"],
                words["Legevakta der du er", "Legevakta der du er", "Your local out-of-hours doctor"],
                words["Legevakt:", "Legevakt:", "Doctor:"],
                words[
                    "det haster, men det er ikke fare for liv",
                    "det hastar, men det er ikkje fare for liv",
                    "it is urgent, but no life is in danger"
                ]
            ),
            new(
                "116 123",
                words["snakk med noen", "snakk med nokon", "talk to someone"],
                words[
                    "Mental Helse. Noen å snakke med, hele døgnet",
                    "Mental Helse. Nokon å snakke med, heile døgnet",
                    "Mental Helse. Someone to talk to, day and night"
                ],
                words["Noen å snakke med,", "Nokon å snakke med,", "Someone to talk to,"],
                words["hele døgnet", "heile døgnet", "24 hours"]
            ),
        ];
}
