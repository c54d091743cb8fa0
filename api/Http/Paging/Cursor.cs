using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;

namespace NetworkBackend.Api.Http.Paging;

/// <summary>
/// A position in a list, opaque to clients: a format version, a checksum that binds it to the list and its filter, and
/// the key of the last element. It grants no access: permissions are checked again for every page.
/// </summary>
internal static class Cursor
{
    /// <summary>The maximum length in characters.</summary>
    public const int MaxLength = 400;

    private const byte Format = 1;
    private const int SumLength = 6;

    public static string Encode(string list, string key)
    {
        var text = Encoding.UTF8.GetBytes(key);
        var bytes = new byte[1 + SumLength + text.Length];
        bytes[0] = Format;
        WriteChecksum(list, text, bytes.AsSpan(1, SumLength));
        text.CopyTo(bytes, 1 + SumLength);
        return Base64Url.EncodeToString(bytes);
    }

    /// <summary>The key; null if the cursor is damaged, in another format, or from another list.</summary>
    public static string? Decode(string list, string cursor)
    {
        if (cursor.Length > MaxLength || !Base64Url.IsValid(cursor))
        {
            return null;
        }

        var bytes = Base64Url.DecodeFromChars(cursor);
        if (bytes.Length <= 1 + SumLength || bytes[0] != Format || Base64Url.EncodeToString(bytes) != cursor)
        {
            return null;
        }

        var key = bytes.AsSpan(1 + SumLength);
        Span<byte> sum = stackalloc byte[SumLength];
        WriteChecksum(list, key, sum);

        // The checksum is not a secret: a forged cursor only leads to another position. Databases cannot read a NUL.
        return sum.SequenceEqual(bytes.AsSpan(1, SumLength)) && Utf8.IsValid(key) && !key.Contains((byte)0)
            ? Encoding.UTF8.GetString(key)
            : null;
    }

    private static void WriteChecksum(string list, ReadOnlySpan<byte> key, Span<byte> sum)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData([Format]);
        hash.AppendData(Encoding.UTF8.GetBytes(list));
        hash.AppendData([0]);
        hash.AppendData(key);
        hash.GetHashAndReset().AsSpan(0, SumLength).CopyTo(sum);
    }
}
