using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>The claims of a valid token.</summary>
/// <param name="Subject">The value of <c>sub</c>, or an organisation number.</param>
internal sealed record TokenClaims(Issuer Issuer, string Subject, IReadOnlyList<string> Scopes)
{
    /// <summary>
    /// A hash of issuer and subject. The subject can be a national identity number, whose hash is easily reversed, so
    /// this value is neither stored nor logged: <see cref="IPersonQueries.GetIdentityLink"/> stores a keyed hash of it.
    /// </summary>
    public string Identity => Sha256Hex($"{Issuer.Address}\n{Subject}");

    /// <summary>
    /// An id in place of an API key's, for limits, idempotency and the person's own registrations. A person who acts
    /// for two organisations has two, and each of their identities has its own: a leader can invite somebody else in a
    /// colleague's name.
    /// </summary>
    /// <param name="organisation">The organisation that the caller acts for.</param>
    /// <param name="linked">
    /// Of a person's identity, so that nothing stored depends on the subject; null for programs of an organisation.
    /// </param>
    public KeyId DerivePseudoKeyId(OrganisationId organisation, string? linked = null) =>
        new($"key-{Sha256Hex($"{linked ?? Identity}\n{organisation}")[..40]}");

    /// <summary>Omits the subject.</summary>
    public override string ToString() => $"Presented {{ Issuer = {Issuer.Name} }}";

    private static string Sha256Hex(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
