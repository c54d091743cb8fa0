using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Keys;
using NetworkBackend.Shared.Outbound;
using Orleans.Concurrency;

namespace NetworkBackend.Pictures;

/// <summary>A pass is the id of a key, a full stop, and a signature of that id and the picture's.</summary>
[GrainType("picture-passes"), StatelessWorker, Reentrant]
internal sealed class PicturePasses(ISealingKey secret) : Grain, IPicturePasses
{
    private const int SignatureBytes = 16;

    public Task<ImmutableDictionary<PictureId, string>> ListPasses(
        KeyId key,
        ImmutableArray<PictureId> pictures,
        CancellationToken cancellation
    ) => Task.FromResult(pictures.Distinct().ToImmutableDictionary(it => it, it => Sign(key, it)));

    public async Task<Caller> GetPassHolder(PictureId picture, string pass, CancellationToken cancellation)
    {
        if (!KeyId.TryFrom(pass.Split('.')[0], out var key))
        {
            return Caller.Public;
        }

        var expected = Encoding.UTF8.GetBytes(Sign(key, picture));
        if (!CryptographicOperations.FixedTimeEquals(expected, Encoding.UTF8.GetBytes(pass)))
        {
            return Caller.Public;
        }

        var holder = await GrainFactory.ApiKey(key).GetHolder(cancellation);
        return holder.Value ?? Caller.Public;
    }

    private string Sign(KeyId key, PictureId picture)
    {
        var signingKey = HMACSHA256.HashData(secret.SecretsKey, "passes for pictures"u8);
        var signature = HMACSHA256.HashData(signingKey, Encoding.UTF8.GetBytes($"{key}\n{picture}"));
        return $"{key}.{Convert.ToHexStringLower(signature, 0, SignatureBytes)}";
    }
}
