using System.Security.Cryptography;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Tests.Push;

public class SealingASecret
{
    private readonly SealedSecrets _secrets = new(new Key(1));

    [Theory, InlineData(""), InlineData("hemmelig"), InlineData("æøå 🎶")]
    public void gives_it_again_for_what_it_is_for(string secret)
    {
        var kept = _secrets.Encrypt(secret, "this");
        Assert.Equal(secret, _secrets.Decrypt(kept, "this"));
        Assert.NotEqual(kept, _secrets.Encrypt(secret, "this"));
    }

    [Fact]
    public void gives_it_for_nothing_else_and_to_nobody_else()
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
