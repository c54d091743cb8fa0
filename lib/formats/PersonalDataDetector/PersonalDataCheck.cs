using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.PersonalData;
using NetworkBackend.Shared.PersonalData.Names;

namespace NetworkBackend.Shared.PersonalData;

/// <summary>
/// Searches a text for personal data before publication: identity, account and telephone numbers, e-mail addresses, and statements about a named person's
/// health. Numbers are recognised by check digits and grouping. Names are found by a heuristic that misses some, so an empty result is no proof.
/// </summary>
internal static class PersonalDataCheck
{
    /// <summary>The findings in the text's order. They never overlap.</summary>
    /// <param name="text">The text, up to some hundred kB. The duration grows linearly with its length.</param>
    /// <param name="secret">The key from which ids are derived. Another key gives other ids.</param>
    public static ImmutableArray<Finding> Run(string text, ReadOnlySpan<byte> secret)
    {
        var findings = ImmutableArray.CreateBuilder<Finding>();
        Dictionary<string, int> equals = new(StringComparer.Ordinal);
        foreach (var (finding, passage) in Passages(text))
        {
            var number = equals[passage] = equals.GetValueOrDefault(passage) + 1;
            findings.Add(
                new(
                    IdOf($"{number.ToString(CultureInfo.InvariantCulture)}\n{passage}", secret),
                    finding.Kind,
                    finding.From,
                    finding.To,
                    text[finding.From..finding.To],
                    finding.Reason
                )
            );
        }

        return findings.ToImmutable();
    }

    /// <summary>The passages in the text's order, each with its canonical form, which is equal for equal passages.</summary>
    /// <param name="isNews">True for texts that announce activities: what these are about is nobody's health.</param>
    public static IEnumerable<(PossibleFinding Passage, string What)> Passages(string text, bool isNews = false) =>
        Suspicions(text, isNews).OrderBy(it => it.From).Select(it => (it, What(text, it)));

    /// <summary>The canonical forms of all telephone numbers and e-mail addresses. Faster than the whole check.</summary>
    public static IEnumerable<string> Contacts(string text) =>
        Numbers
            .In(text)
            .Concat(EmailAddresses.In(text))
            .Where(it => it.Kind is FindingKind.TelephoneNumber or FindingKind.EmailAddress)
            .Select(it => What(text, it));

    /// <summary>An id that reveals nothing about the passage without the secret.</summary>
    public static string IdOf(string passage, ReadOnlySpan<byte> secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(secret, Encoding.UTF8.GetBytes(passage)))[..32];

    private static string What(string text, PossibleFinding finding) =>
        $"{finding.Kind}\n{finding.Known ?? Collapsed(text[finding.From..finding.To])}";

    private static List<PossibleFinding> Suspicions(string text, bool isNews)
    {
        Covered certain = new(text.Length);
        List<PossibleFinding> kept =
        [
            .. Numbers
                .In(text)
                .Concat(EmailAddresses.In(text))
                .OrderBy(it => it.Kind)
                .ThenBy(it => it.From)
                .Where(certain.Takes),
        ];
        Covered all = new(certain);
        kept.AddRange(
            HealthOfPersons
                .In(text, isNews)
                .SelectMany(it => certain.Touches(it.Statement) ? it.Names : [it.Statement])
                .Where(all.Takes)
        );
        return kept;
    }

    /// <summary>Tracks which characters are part of a finding.</summary>
    private sealed class Covered
    {
        private readonly BitArray _characters;

        public Covered(int length) => _characters = new(length);

        public Covered(Covered other) => _characters = new(other._characters);

        public bool Touches(PossibleFinding finding)
        {
            for (var at = finding.From; at < finding.To; at++)
            {
                if (_characters[at])
                {
                    return true;
                }
            }

            return false;
        }

        /// <summary>Marks the passage, unless another finding overlaps it.</summary>
        public bool Takes(PossibleFinding finding)
        {
            if (Touches(finding))
            {
                return false;
            }

            for (var at = finding.From; at < finding.To; at++)
            {
                _characters[at] = true;
            }

            return true;
        }
    }

    /// <summary>Ignores differences in white space and line breaks.</summary>
    private static string Collapsed(string excerpt) =>
        string.Join(' ', excerpt.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
