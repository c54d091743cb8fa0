using System.Text.Json;
using Microsoft.IdentityModel.Tokens;

namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>
/// The public keys of an issuer. They are fetched again after ten minutes, and for an unknown key id, but at most every
/// thirty seconds. While the issuer is unreachable, the last keys are used for up to a day.
/// </summary>
internal sealed partial class SigningKeys(Issuer issuer, HttpClient http, TimeProvider clock, ILogger<SigningKeys> log)
    : IDisposable
{
    internal static readonly TimeSpan Fresh = TimeSpan.FromMinutes(10);
    internal static readonly TimeSpan Stalest = TimeSpan.FromDays(1);
    internal static readonly TimeSpan BetweenAttempts = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _asking = new(1, 1);
    private volatile Held _held = new([], DateTimeOffset.MinValue);
    private DateTimeOffset _attempted = DateTimeOffset.MinValue;

    /// <summary>Cached keys, and when they were fetched.</summary>
    private sealed record Held(ImmutableArray<SecurityKey> Keys, DateTimeOffset Since);

    /// <summary>
    /// The keys with this id, possibly none; null if the issuer is unreachable and the cached keys are too old.
    /// </summary>
    /// <param name="kid">The key id of the token; null if it has none.</param>
    public async ValueTask<ImmutableArray<SecurityKey>?> GetByKeyId(string? kid, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (now - _held.Since > Fresh || FilterByKeyId(_held, kid).IsEmpty)
        {
            await RefreshIfDue(now, cancellation);
        }

        return now - _held.Since > Stalest ? null : FilterByKeyId(_held, kid);
    }

    public void Dispose() => _asking.Dispose();

    private static ImmutableArray<SecurityKey> FilterByKeyId(Held held, string? kid) =>
        kid is null ? held.Keys : [.. held.Keys.Where(it => it.KeyId == kid)];

    private async Task RefreshIfDue(DateTimeOffset now, CancellationToken cancellation)
    {
        await _asking.WaitAsync(cancellation);
        try
        {
            if (now - _attempted < BetweenAttempts)
            {
                return;
            }

            _attempted = now;
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            ending.CancelAfter(timeout);
            _held = new(await DownloadKeys(ending.Token), now);
        }
        catch (Exception e)
            when (e
                    is HttpRequestException
                        or JsonException
                        or KeyNotFoundException
                        or OperationCanceledException
                        or ArgumentException
                        or InvalidOperationException
                && !cancellation.IsCancellationRequested
            )
        {
            NotAsked(e, issuer.Name);
        }
        finally
        {
            _asking.Release();
        }
    }

    private async Task<ImmutableArray<SecurityKey>> DownloadKeys(CancellationToken cancellation)
    {
        using var metadata = JsonDocument.Parse(await http.GetByteArrayAsync(issuer.MetadataAddress, cancellation));
        var name = metadata.RootElement.GetProperty("issuer").GetString();
        if (name != issuer.Address)
        {
            throw new InvalidOperationException(
                $"what is described at {issuer.MetadataAddress} is the issuer '{name}'"
            );
        }

        var address = metadata.RootElement.GetProperty("jwks_uri").GetString() ?? "";
        if (!Issuer.IsHttpsOrLoopback(address))
        {
            throw new InvalidOperationException($"its keys are at no https address: '{address}'");
        }

        var set = JsonWebKeySet.Create(await http.GetStringAsync(new Uri(address), cancellation));
        return [.. set.Keys.Where(IsAsymmetricSigningKey).SelectMany(ToSecurityKeys)];
    }

    /// <summary>
    /// Accepts only asymmetric keys. With a symmetric one, an attacker could use a public key as the secret.
    /// </summary>
    private static bool IsAsymmetricSigningKey(JsonWebKey key) =>
        key.Kty is JsonWebAlgorithmsKeyTypes.RSA or JsonWebAlgorithmsKeyTypes.EllipticCurve
        && key.Use is null or "sig"
        && !key.HasPrivateKey;

    private static IList<SecurityKey> ToSecurityKeys(JsonWebKey key)
    {
        JsonWebKeySet one = new();
        one.Keys.Add(key);
        return one.GetSigningKeys();
    }

    [LoggerMessage(9201, LogLevel.Warning, "The keys of the issuer {Issuer} could not be read")]
    private partial void NotAsked(Exception e, string issuer);
}
