using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Formats.PersonalDataDetector.Names;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>
/// Searches a text for personal data before publication: identity, account and telephone numbers, e-mail addresses, and
/// statements about a named person's health. Numbers are recognised by check digits and grouping. Names are found by a
/// heuristic that misses some, so an empty result is no proof.
/// </summary>
internal static class PersonalDataCheck
{
    /// <summary>The findings in the text's order. They never overlap.</summary>
    /// <param name="text">The text, up to some hundred kB. The duration grows linearly with its length.</param>
    /// <param name="secret">The key from which ids are derived. Another key gives other ids.</param>
    public static ImmutableArray<Finding> Scan(string text, ReadOnlySpan<byte> secret)
    {
        var findings = ImmutableArray.CreateBuilder<Finding>();
        Dictionary<string, int> equals = new(StringComparer.Ordinal);
        foreach (var (finding, passage) in FindPersonalDataPassages(text))
        {
            var number = equals[passage] = equals.GetValueOrDefault(passage) + 1;
            findings.Add(
                new(
                    FindingIdOf($"{number.ToString(CultureInfo.InvariantCulture)}\n{passage}", secret),
                    finding.Kind,
                    finding.From,
                    finding.To,
                    text[finding.From..finding.To],
                    finding.Reason,
                    passage,
                    finding.Mentions
                )
            );
        }

        return findings.ToImmutable();
    }

    /// <summary>
    /// The passages in the text's order, each with its canonical form, which is equal for equal passages.
    /// </summary>
    /// <param name="isNews">True for texts that announce activities: what these are about is nobody's health.</param>
    /// <param name="findsNames">True to include the names that are part of no other passage.</param>
    public static IEnumerable<(PossibleFinding Passage, string What)> FindPersonalDataPassages(
        string text,
        bool isNews = false,
        bool findsNames = false
    ) =>
        FindPossibleFindings(text, isNews, findsNames)
            .OrderBy(it => it.From)
            .Select(it => (it, CanonicalFormOf(text, it)));

    /// <summary>All names with their canonical forms, also those within other passages.</summary>
    public static IEnumerable<(PossibleFinding Passage, string What)> FindNamesInMinutes(string text) =>
        NamesInMinutes.FindIn(text).Select(it => (it, CanonicalFormOf(text, it)));

    /// <summary>The names of these participants, with their canonical forms.</summary>
    public static IEnumerable<(PossibleFinding Passage, string What)> FindParticipants(
        string text,
        ParticipantNames participants
    ) => participants.FindIn(text).Select(it => (it, CanonicalFormOf(text, it)));

    /// <summary>
    /// The canonical forms of all telephone numbers and e-mail addresses. Faster than the whole check.
    /// </summary>
    public static IEnumerable<string> FindCanonicalContactDetails(string text) =>
        IdentifyingNumbers
            .FindIn(text)
            .Concat(EmailAddresses.FindIn(text))
            .Where(it => it.Kind is FindingKind.TelephoneNumber or FindingKind.EmailAddress)
            .Select(it => CanonicalFormOf(text, it));

    /// <summary>An id that reveals nothing about the passage without the secret.</summary>
    public static string FindingIdOf(string passage, ReadOnlySpan<byte> secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(secret, Encoding.UTF8.GetBytes(passage)))[..32];

    private static string CanonicalFormOf(string text, PossibleFinding finding) =>
        $"{finding.Kind}\n{finding.CanonicalForm ?? CollapseWhiteSpace(text[finding.From..finding.To])}";

    private static List<PossibleFinding> FindPossibleFindings(string text, bool isNews, bool findsNames)
    {
        CoveredCharacters certain = new(text.Length);
        List<PossibleFinding> keptFindings =
        [
            .. IdentifyingNumbers
                .FindIn(text)
                .Concat(EmailAddresses.FindIn(text))
                .OrderBy(it => it.Kind)
                .ThenBy(it => it.From)
                .Where(certain.TryCover),
        ];
        CoveredCharacters all = new(certain);
        keptFindings.AddRange(
            HealthStatementFinder
                .FindIn(text, isNews)
                .SelectMany(it =>
                    certain.Overlaps(it.WholeStatementFinding) ? it.NameFindings : [it.WholeStatementFinding]
                )
                .Where(all.TryCover)
        );
        if (findsNames)
        {
            keptFindings.AddRange(NamesInMinutes.FindIn(text).Where(all.TryCover));
        }

        return keptFindings;
    }

    /// <summary>Ignores differences in white space and line breaks.</summary>
    private static string CollapseWhiteSpace(string excerpt) =>
        string.Join(' ', excerpt.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
