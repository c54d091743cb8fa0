using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Keys;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Secrets;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Derives API keys and other secrets from a master secret in a file outside of the database. Neither the database nor
/// the journal key is enough to compute them.
/// </summary>
internal sealed class KeySecrets(SiloSettings settings, IDatabase database)
    : IKeySecrets,
        IErasuresKey,
        IFindingsKey,
        IRegistrationsSecret,
        ISealingKey,
        IWebhookSecrets
{
    private const string Letters = "abcdefghijklmnopqrstuvwxyz234567";

    private readonly VerifiedSecret _keptSecret = DefineMasterSecret(
        Path.Combine(settings.DataFolder, DataFiles.KeysSecret),
        settings.KeysSecret
    );
    private byte[]? _secret;

    /// <summary>Reads the master secret, or creates one if no keys were ever issued.</summary>
    public async Task LoadOrCreate() => _secret = await _keptSecret.FindOrCreate(database);

    /// <inheritdoc cref="VerifiedSecret.VerifyOrRestoreFile"/>
    public SecretFileState EnsureSecretFile() => _keptSecret.VerifyOrRestoreFile(MasterSecret);

    /// <summary>Each purpose has its own derived key.</summary>
    public byte[] Bytes => HMACSHA256.HashData(MasterSecret, "findings of personal data"u8);

    public byte[] RegistrationsSecret => HMACSHA256.HashData(MasterSecret, "whose registrations are"u8);

    /// <summary>Stored digests were made with the key of registrations.</summary>
    public byte[] ErasuresKey => RegistrationsSecret;

    public byte[] SecretsKey => HMACSHA256.HashData(MasterSecret, "secrets shared with others"u8);

    public string DeriveSecret(WebhookId id, string made) =>
        $"whsec_{Convert.ToBase64String(HMACSHA256.HashData(HMACSHA256.HashData(MasterSecret, "what is told to webhooks"u8), Encoding.UTF8.GetBytes($"{id}\n{made}")))}";

    private byte[] MasterSecret => _secret ?? throw new InvalidOperationException("the silo has not been prepared");

    private static VerifiedSecret DefineMasterSecret(string file, string? given) =>
        new("keys-secret", file, given)
        {
            MissingMessage =
                $"The database has API keys, but the secret that they are derived from is missing: put it into '{file}'.",
            WrongSecretMessage =
                $"The API keys in this database were not derived from the secret in '{file}': restore the right secret.",
            MalformedMessage = "The secret of the API keys must be 64 hex digits.",
        };

    public string DeriveKeySecret(KeyId id, string command)
    {
        var hash = HMACSHA256.HashData(MasterSecret, Encoding.UTF8.GetBytes($"{id}\n{command}"));
        return $"rbs_{id.Value["key-".Length..]}_{string.Concat(hash.Select(it => Letters[it & 31]))}";
    }
}
