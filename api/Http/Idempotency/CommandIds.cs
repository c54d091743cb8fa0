using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Keys;

namespace NetworkBackend.Api.Http.Idempotency;

/// <summary>Creates the ids that make requests safe to repeat.</summary>
internal static class CommandIds
{
    /// <summary>
    /// A hash of credential, method, path and idempotency key, so that no client gets the response of another; a random
    /// id without a key.
    /// </summary>
    public static string Create(Caller caller, string method, string path, string? key, string? permission = null) =>
        key is null
            ? Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32))
            : Sha256Hex($"{IdempotencyOwnerKeyOf(caller, permission)?.Value ?? "public"}\n{method}\n{path}\n{key}");

    /// <summary>
    /// A hash of method, path and canonical body. It detects a key that is reused for another request.
    /// </summary>
    public static string FingerprintRequest(string method, string path, ReadOnlySpan<byte> canonicalBody)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"{method}\n{path}\n"));
        hash.AppendData(canonicalBody);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>An id for the resource that a command creates: a repeated command gets the same id.</summary>
    public static string DeriveResourceId(string prefix, string commandId)
    {
        const string letters = "abcdefghijklmnopqrstuvwxyz234567";
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes($"{prefix}\n{commandId}"));
        var suffix = string.Create(24, digest, static (text, bytes) =>
        {
            for (var i = 0; i < text.Length; i++)
            {
                text[i] = letters[bytes[i] & 31];
            }
        });
        return $"{prefix}-{suffix}";
    }

    /// <summary>
    /// The API key whose idempotency keys count. A rotation keeps it, so that a program's repeats stay repeats.
    /// </summary>
    private static KeyId? IdempotencyOwnerKeyOf(Caller caller, string? permission) =>
        permission switch
        {
            // A repeat returns a secret, which the holder of the other key must not get.
            "keys.write" or "keys.rotate" => caller.Key,

            // A leader can rotate a person's key, and must not learn from a repeat what that person takes part in.
            "registrations.write" when caller.Person is not null => caller.Key,
            _ => caller.FirstKey ?? caller.Key,
        };

    private static string Sha256Hex(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
