using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Shared.Outbound;

/// <summary>
/// The encryption key for secrets that are shared with other servers: 32 bytes, stored outside of the database.
/// </summary>
internal interface ISealingKey
{
    byte[] SecretsKey { get; }
}

/// <summary>
/// Encrypts secrets that are shared with other servers, so that the database alone does not reveal them. Uses
/// AES-256-GCM, bound to a purpose.
/// </summary>
internal sealed class SealedSecrets(ISealingKey key) : ISingleton
{
    private const int NonceSize = 12;
    private const int TagSize = 16;

    /// <summary>Encrypts a secret for storage.</summary>
    /// <param name="purpose">Only the same purpose can decrypt it.</param>
    public string Encrypt(string secret, string purpose)
    {
        var plain = Encoding.UTF8.GetBytes(secret);
        var kept = new byte[NonceSize + plain.Length + TagSize];
        var nonce = kept.AsSpan(0, NonceSize);
        RandomNumberGenerator.Fill(nonce);
        using AesGcm cipher = new(key.SecretsKey, TagSize);
        cipher.Encrypt(
            nonce,
            plain,
            kept.AsSpan(NonceSize, plain.Length),
            kept.AsSpan(NonceSize + plain.Length),
            Encoding.UTF8.GetBytes(purpose)
        );
        return Convert.ToBase64String(kept);
    }

    /// <summary>Decrypts a secret; null if that is no longer possible.</summary>
    public string? TryDecrypt(string kept, string purpose)
    {
        try
        {
            return Decrypt(kept, purpose);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Decrypts a secret.</summary>
    /// <exception cref="CryptographicException">It was encrypted for another purpose, or changed.</exception>
    public string Decrypt(string kept, string purpose)
    {
        var bytes = Convert.FromBase64String(kept);
        if (bytes.Length < NonceSize + TagSize)
        {
            throw new CryptographicException("what is kept is too short to be a secret");
        }

        var plain = new byte[bytes.Length - NonceSize - TagSize];
        using AesGcm cipher = new(key.SecretsKey, TagSize);
        cipher.Decrypt(
            bytes.AsSpan(0, NonceSize),
            bytes.AsSpan(NonceSize, plain.Length),
            bytes.AsSpan(NonceSize + plain.Length),
            plain,
            Encoding.UTF8.GetBytes(purpose)
        );
        return Encoding.UTF8.GetString(plain);
    }
}
