using System.Security.Cryptography;
using System.Text;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>Short hashes, by which a form knows what it was based on. They are stored with unsaved texts.</summary>
internal static class Digests
{
    public static string Of(string text, int length) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..length];

    /// <summary>The digest of one input. For a text, it is the beginning of <see cref="Field.Digest"/>.</summary>
    public static string OfInput(IEnumerable<string?> values) => TypedField.DigestOf(values);
}
