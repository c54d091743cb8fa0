using System.Security.Cryptography;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Tests.WebSub;

public class SealingASecret
{
    private readonly SealedSecrets _secrets = new(new Key(1));

    [Theory, InlineData(""), InlineData("hemmelig"), InlineData("æøå 🎶")]
    public void a_sealed_secret_opens_for_the_same_purpose_and_each_sealing_differs(string secret)
    {
        var kept = _secrets.Encrypt(secret, "this");
        Assert.Equal(secret, _secrets.Decrypt(kept, "this"));
        Assert.NotEqual(kept, _secrets.Encrypt(secret, "this"));
    }

    [Fact]
    public void opening_fails_with_another_purpose_another_key_or_altered_data()
    {
        var kept = _secrets.Encrypt("hemmelig", "this");
        Assert.ThrowsAny<CryptographicException>(() => _secrets.Decrypt(kept, "that"));
        Assert.ThrowsAny<CryptographicException>(() => new SealedSecrets(new Key(2)).Decrypt(kept, "this"));
        Assert.ThrowsAny<CryptographicException>(() => _secrets.Decrypt(Convert.ToBase64String(new byte[8]), "this"));
        var changed = Convert.FromBase64String(kept);
        changed[^1] ^= 1;
        Assert.ThrowsAny<CryptographicException>(() => _secrets.Decrypt(Convert.ToBase64String(changed), "this"));
    }

    private sealed class Key(byte first) : ISealingKey
    {
        public byte[] SecretsKey { get; } = [first, .. new byte[31]];
    }
}
