using System.Security.Cryptography;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Schema;

/// <summary>
/// Gives the pictures of earlier releases their owner and the digest of their pixels, which SQL cannot compute from
/// encrypted files. It runs in the transaction of the migrations. One file is in memory at a time.
/// </summary>
internal static class PictureDigests
{
    /// <summary>The number of the migration that it completes.</summary>
    public const int Migration = 560;

    public static async ValueTask FillAll(ISession session)
    {
        var pictures = await session.Query(
            $"""
            SELECT p.id AS id, p.secret AS secret, j.type AS type, j.payload AS payload
            FROM picture p JOIN journal j ON j.stream = 'picture/b:' || p.id AND j.version = 1 ORDER BY p.id
            """,
            row => (Id: new PictureId(row.Text("id")), Secret: row.Text("secret"), Owner: ReadOwner(row))
        );
        foreach (var (id, secret, owner) in pictures)
        {
            var widest = await session.Query(
                $"""
                SELECT number, content FROM file_part WHERE upload = {StoredPictures.UploadKeyOf(id)}
                ORDER BY number DESC LIMIT 1
                """,
                row => Decrypt(row, secret)
            );
            if (widest is [{ } file])
            {
                var pixels = Photo.Of(owner, [file]).Pixels;
                await session.Execute(
                    $"UPDATE picture SET owner = {owner.Value}, pixels = {pixels} WHERE id = {id.Value}"
                );
            }
        }
    }

    private static OrganisationId ReadOwner(DatabaseRow row) =>
        ((PictureStored)EventJson<PictureEvent>.Read(row.Text("type"), row.Text("payload"))).Owner;

    /// <summary>Null for a damaged file, which nobody can see, and which must not stop an upgrade.</summary>
    private static PictureFile? Decrypt(DatabaseRow row, string secret)
    {
        var width = (int)row.Long("number");
        try
        {
            return new(
                width,
                Height: 0,
                ImmutableArray.Create(FileCipher.Decrypt(secret, width, row.Bytes("content")))
            );
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
