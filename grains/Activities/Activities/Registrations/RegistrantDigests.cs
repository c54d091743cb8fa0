using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Activities;

/// <summary>
/// The values by which an index finds a registrant, however the name, address or number was typed. They are digests of
/// what the same row has in plain text, so they need no secret, and are erased with it. Rows of releases before 0.5.0
/// have their activity's id instead: they are candidates for every search in it.
/// </summary>
internal static class RegistrantDigests
{
    /// <summary>Callers compare what they find, so a collision only costs a row.</summary>
    private const int Digits = 16;

    public static string? OfName(string? name) => DigestNormalised(name, Fingerprint.Normalise);

    public static string? OfEmail(string? email) => DigestNormalised(email, ContactComparison.NormaliseEmail);

    public static string? OfPhone(string? phone) => DigestNormalised(phone, ContactComparison.NormalisePhone);

    private static string? DigestNormalised(string? text, Func<string, string> normal) =>
        text is null ? null : Digest.Of(normal(text), Digits);
}
