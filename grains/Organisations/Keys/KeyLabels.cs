using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>
/// The labels of keys. They can name people, so they are in a table outside the event log, and are erased with the
/// key's person.
/// </summary>
internal static class KeyLabels
{
    /// <summary>Stores the label of a new key, unless its person was erased in the meantime.</summary>
    public static Statement InsertLabelStatement(KeyId key, KeyRequest request)
    {
        if (request.Person is not { } person)
        {
            return Statement.Of(
                $"INSERT INTO key_label (id, label) VALUES ({key.Value}, {request.Label}) ON CONFLICT (id) DO NOTHING"
            );
        }

        return Statement.Of(
            $"""
            INSERT INTO key_label (id, label) SELECT {key.Value}, {request.Label}
            WHERE EXISTS (SELECT 1 FROM person WHERE id = {person.Value} AND name IS NOT NULL)
            ON CONFLICT (id) DO NOTHING
            """
        );
    }

    /// <summary>The label of a key; empty if it was erased.</summary>
    public static async Task<string> ReadLabel(IReadModel readModel, KeyId key, CancellationToken cancellation)
    {
        var labels = await readModel.Query(
            $"SELECT label FROM key_label WHERE id = {key.Value}",
            row => row.Text("label"),
            cancellation
        );
        return labels.SingleOrDefault() ?? "";
    }

    /// <summary>Erases the labels of a person's keys, and the digests of the requests that had them.</summary>
    public static ImmutableArray<Statement> EraseForPersonStatements(PersonId person) =>
        [
            Statement.OfErasure(
                $"DELETE FROM key_label WHERE id IN (SELECT id FROM key_row WHERE person = {person.Value})"
            ),
            Statement.OfErasure(
                $"""
                UPDATE command SET fingerprint = '' WHERE id IN (
                  SELECT j.command FROM journal j JOIN key_row k ON j.stream = 'key/k:' || k.id WHERE k.person = {person.Value} AND j.version = 1)
                """
            ),
        ];
}
