using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Ids;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Installations;

/// <summary>Derives this server's ids from the ids that clients use for their own posts and uploads.</summary>
/// <remarks>
/// <para>Ids are salted, so that outsiders cannot confirm a guess at an external id. The salt is in the database
/// and not among the secrets: those can be replaced, which would double every post.</para>
/// <para>The server derives the id of each mirrored update or upload from a salted hash of two values: the organisation
/// that owns it, and its id on the other website. Every request about one post therefore reaches the same grain, and
/// the server can recognise an erased post without keeping any of its content. The id on the other website can contain
/// the post's title, so that id is erased together with the post's texts.</para>
/// </remarks>
[GrainType("external-ids"), StatelessWorker, Reentrant]
internal sealed class ExternalIds(IReadModel readModel) : Grain, IExternalIds
{
    public async Task<string> GetDerivedId(
        string prefix,
        OrganisationId? owner,
        string externalId,
        CancellationToken cancellation
    )
    {
        var salt = await readModel.Query(
            $"SELECT value FROM installation WHERE name = {"external-id-salt"}",
            row => row.Text("value"),
            cancellation
        );
        var name = Encoding.UTF8.GetBytes($"{prefix}\n{owner}\n{externalId}");
        return DerivedId.Of(prefix, HMACSHA256.HashData(Encoding.UTF8.GetBytes(salt.Single()), name));
    }
}
