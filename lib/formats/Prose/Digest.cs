using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Formats.Prose;

/// <summary>Derives fingerprints and ids from texts, so that the same text gives the same id after a crash.</summary>
internal static class Digest
{
    /// <summary>SHA-256 of a text in UTF-8, in lower-case hexadecimal.</summary>
    /// <param name="length">The number of digits, from the beginning.</param>
    public static string Of(string text, int length = 64) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..length];
}
