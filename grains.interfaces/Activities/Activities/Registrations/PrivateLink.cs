using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>
/// Authenticates participants without an API key. The code in a private link gives access to one registration and to
/// nothing else. The participant's own link shows everything that is stored. The seat link, which staff, partners and
/// programs get to pass on, shows nothing about the person.
/// </summary>
public static class PrivateLink
{
    /// <summary>Returns the caller that a code authenticates.</summary>
    /// <param name="code">The code from the link.</param>
    public static Caller Of(string code) => new(PersonOf(code), Organisation: null, Role.None, Scopes: [], Key: null);

    /// <summary>Returns the person id that is derived from a code.</summary>
    public static PersonId PersonOf(string code) =>
        new($"per-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(code)))[..32]}");
}
