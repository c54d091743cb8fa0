using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

public class EncryptingAFile
{
    private static readonly FileParts key = new("upload", Convert.ToBase64String(new byte[32]));

    /// <summary>AES-GCM keeps nothing secret if one key is used twice with the same nonce.</summary>
    [Fact]
    public void equal_parts_with_different_numbers_encrypt_differently() =>
        Assert.NotEqual(
            FileCipher.Encrypt(key, number: 0, "Rapport"u8),
            FileCipher.Encrypt(key, number: 1, "Rapport"u8)
        );
}
