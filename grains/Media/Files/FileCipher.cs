using System.Buffers.Binary;
using System.Security.Cryptography;

namespace NetworkBackend.Files;

/// <summary>
/// Encrypts the parts of a file with a key of its own (AES-256-GCM). Who erases the key has erased the file, also where
/// the database keeps deleted rows: a table with keys is soon written anew, one with all files is not.
/// </summary>
internal static class FileCipher
{
    private const int TagSize = 16;

    public static byte[] Encrypt(FileParts key, int number, ReadOnlySpan<byte> content)
    {
        var written = new byte[content.Length + TagSize];
        using AesGcm cipher = new(Convert.FromBase64String(key.Secret), TagSize);
        cipher.Encrypt(
            NonceForPart(number),
            content,
            written.AsSpan(..content.Length),
            written.AsSpan(content.Length..)
        );
        return written;
    }

    /// <exception cref="CryptographicException">The part was changed.</exception>
    public static byte[] Decrypt(string secret, int number, ReadOnlySpan<byte> written)
    {
        var content = new byte[written.Length - TagSize];
        using AesGcm cipher = new(Convert.FromBase64String(secret), TagSize);
        cipher.Decrypt(NonceForPart(number), written[..content.Length], written[content.Length..], content);
        return content;
    }

    /// <summary>The number of the part. Each key encrypts each part once.</summary>
    private static byte[] NonceForPart(int number)
    {
        var nonce = new byte[12];
        BinaryPrimitives.WriteInt32LittleEndian(nonce, number);
        return nonce;
    }
}
