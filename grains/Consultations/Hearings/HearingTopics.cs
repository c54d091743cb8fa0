using System.Text.RegularExpressions;

namespace NetworkBackend.Hearings;

/// <summary>
/// Selects hearings about recovery in mental health and substance use. Prefers false positives, because a centre can
/// dismiss one with a single click.
/// </summary>
internal static partial class HearingTopics
{
    /// <summary>
    /// True if the text, in Bokmål or Nynorsk, mentions one of the topics, or the part of the state budget that the
    /// centres' grants are in.
    /// </summary>
    /// <param name="subject">What the list says about the hearing.</param>
    public static bool IsRelevant(string subject) =>
        TopicWordsPattern().IsMatch(subject)
        || (BudgetPattern().IsMatch(subject) && HealthCommitteePattern().IsMatch(subject));

    [GeneratedRegex(
        """
            psyki|(?<!\w)rus(?!s|t)|avhengig(?:e?het)|selvmord|sjølvmord|selvskad|sjølvskad|overdose|narkotika|legalisering|avrusning|ettervern|
            (?<!\w)tvang|brukermedvirk|brukarmedverk|brukerstyr|brukarstyr|erfaringskonsulent|erfaringskompetanse|likeperson|pårørende|pårørande|
            pasient-?\ og\ brukerrettig|pasient-?\ og\ brukarrett|sosiale\ tjenester|sosiale\ tenester|helse-?\ og\ omsorgstjeneste|helse-?\ og\ omsorgsteneste|
            folkehelse|ensomhet|einsemd|bostedsløs|bustadlaus|fattigdom|arbeidsavklaring|uføretrygd|uføre|arbeidsinkluder|barnevern|vold\ i\ nære|recovery
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TopicWordsPattern();

    [GeneratedRegex("budsjett", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex BudgetPattern();

    [GeneratedRegex("helse-? og omsorgskomit", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex HealthCommitteePattern();
}
