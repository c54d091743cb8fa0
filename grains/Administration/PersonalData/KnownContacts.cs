using System.Collections.Frozen;
using NetworkBackend.Formats.PersonalDataDetector;

namespace NetworkBackend.PersonalData;

/// <summary>
/// Contact details that need no review: those of organisations, and those that the publisher has already published.
/// Nobody reads a question that comes with every news item.
/// </summary>
/// <param name="texts">Texts with known contact details.</param>
/// <param name="sites">The organisations' own websites. Addresses at their domains belong to their staff.</param>
internal sealed class KnownContacts(IEnumerable<string> texts, IEnumerable<string> sites)
{
    private const string OfTelephone = $"{nameof(FindingKind.TelephoneNumber)}\n";
    private const string OfEmail = $"{nameof(FindingKind.EmailAddress)}\n";

    /// <summary>Mailboxes of organisations, in upper case like the canonical form.</summary>
    private static readonly FrozenSet<string> shared = FrozenSet.Create(
        StringComparer.Ordinal,
        "POST",
        "POSTMOTTAK",
        "INFO",
        "KONTAKT",
        "MAIL",
        "EPOST",
        "FIRMAPOST",
        "RESEPSJON",
        "SENTRALBORD",
        "BOOKING",
        "KURS",
        "PAMELDING",
        "PÅMELDING"
    );

    private readonly HashSet<string> _known = new(
        texts.SelectMany(PersonalDataCheck.FindCanonicalContactDetails),
        StringComparer.Ordinal
    );

    private readonly HashSet<string> _domains = new(
        sites.Select(DomainOf).OfType<string>(),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>True for contact details that need no review.</summary>
    /// <param name="contact">The canonical form of a passage.</param>
    public bool NeedsNoReview(string contact) =>
        _known.Contains(contact) || IsServiceNumber(contact) || IsWorkAddress(contact);

    /// <summary>Only services have numbers that begin with 8.</summary>
    private static bool IsServiceNumber(string passage) =>
        passage.StartsWith(OfTelephone, StringComparison.Ordinal) && passage[OfTelephone.Length] == '8';

    private bool IsWorkAddress(string passage)
    {
        var parts = passage.StartsWith(OfEmail, StringComparison.Ordinal) ? passage[OfEmail.Length..].Split('@') : [];
        return parts is [var mailbox, var domain] && (shared.Contains(mailbox) || _domains.Contains(domain));
    }

    private static string? DomainOf(string site)
    {
        if (!Uri.TryCreate(site, UriKind.Absolute, out var address) || address.Host is not { Length: > 0 } host)
        {
            return null;
        }

        return host.StartsWith("www.", StringComparison.OrdinalIgnoreCase) ? host["www.".Length..] : host;
    }
}
