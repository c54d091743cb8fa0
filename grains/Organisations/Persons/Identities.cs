using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Persons;

/// <summary>
/// Links the identities in an issuer's tokens to persons, in an erasable table outside the journal. A token's subject
/// can be a national identity number. These are so few that a plain hash could be reversed, so the table holds hashes
/// keyed with a secret outside the database.
/// </summary>
internal sealed class Identities(IReadModel readModel, IEventStore store, ISealingKey key, TimeProvider clock)
    : ISingleton
{
    /// <summary>The prefix of keyed hashes. Earlier releases stored plain hashes without a prefix.</summary>
    private const string Keyed = "keyed:";

    private const int Batch = 500;

    /// <summary>To whom an identity is linked; null for nobody.</summary>
    /// <param name="identity">The identity, in the format of <see cref="IPersonGrain.LinkIdentity"/>.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public async Task<IdentityLink?> FindLink(string identity, CancellationToken cancellation)
    {
        var links = await readModel.Query(
            $"SELECT person, organisation, credential FROM identity WHERE identity = {KeyedHashOf(identity)} OR identity = {identity}",
            row => new IdentityLink(
                new PersonId(row.Text("person")),
                row.TextOrNull("organisation") is { } organisation ? new OrganisationId(organisation) : null,
                row.Text("credential")
            ),
            cancellation
        );
        return links.FirstOrDefault();
    }

    /// <summary>Links an identity to a person. Fails if it is linked already.</summary>
    /// <param name="organisation">The only organisation for which it counts; null for all.</param>
    public Statement LinkStatement(string identity, PersonId person, string issuer, OrganisationId? organisation) =>
        Statement.Of(
            $"""
            INSERT INTO identity (identity, person, issuer, organisation, credential)
            VALUES ({KeyedHashOf(identity)}, {person.Value}, {issuer}, {organisation?.Value},
              {RandomNumberGenerator.GetHexString(32, lowercase: true)})
            ON CONFLICT (identity) DO NOTHING
            """,
            PersonRefusals.IdentityTaken.Code
        );

    /// <summary>
    /// Lets an identity count for another organisation, or for all. Fails if it is not linked any more.
    /// </summary>
    public Statement MoveToOrganisationStatement(string identity, OrganisationId? organisation) =>
        Statement.Of(
            $"UPDATE identity SET organisation = {organisation?.Value} WHERE identity = {KeyedHashOf(identity)} OR identity = {identity}",
            PersonRefusals.IdentityTaken.Code
        );

    /// <summary>Unlinks the identities that count for the account's organisation only.</summary>
    public static Statement UnlinkStatement(StaffAccount account) =>
        Statement.OfErasure(
            $"DELETE FROM identity WHERE person = {account.Person.Value} AND organisation = {account.Organisation.Value}"
        );

    /// <summary>The issuers of which <see cref="UnlinkStatement"/> leaves the person no identity.</summary>
    public Task<ImmutableArray<string>> IssuersLostByUnlinking(StaffAccount account, CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT issuer FROM identity WHERE person = {account.Person.Value}
            GROUP BY issuer HAVING COUNT(*) = COUNT(CASE WHEN organisation = {account.Organisation.Value} THEN 1 END)
            """,
            row => row.Text("issuer"),
            cancellation
        );

    /// <summary>
    /// Replaces the plain hashes of earlier releases by keyed ones. Safe to repeat, and to run in several processes at
    /// once.
    /// </summary>
    public async Task RehashPlainIdentities(CancellationToken cancellation)
    {
        while (true)
        {
            var plain = await readModel.Query(
                $"SELECT identity FROM identity WHERE identity NOT LIKE {Keyed + "%"} LIMIT {(long)Batch}",
                row => row.Text("identity"),
                cancellation
            );
            if (plain.IsEmpty)
            {
                return;
            }

            var updates = plain.Select(hash =>
                Statement.OfErasure($"UPDATE identity SET identity = {KeyedHashOf(hash)} WHERE identity = {hash}")
            );
            await store.Write([.. updates], clock.GetUtcNow(), cancellation);
        }
    }

    private string KeyedHashOf(string identity) =>
        $"{Keyed}{Convert.ToHexStringLower(HMACSHA256.HashData(HMACSHA256.HashData(key.SecretsKey, "whom tokens are about"u8), Encoding.ASCII.GetBytes(identity)))}";
}
