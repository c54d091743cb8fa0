using System.Security.Cryptography;
using System.Text;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>Short hashes, by which a form knows what it was based on. They are stored with unsaved texts.</summary>
internal static class Digests
{
    public static string ShortHash(string text, int length) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..length];

    /// <summary>The digest of one input. For a text, it is the beginning of <see cref="Field.ValueDigest"/>.</summary>
    public static string HashInputValues(IEnumerable<string?> values) => TypedField.DigestOf(values);
}
