using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Inserts each row with its own statement. Within one process, a prepared statement costs little more than its row.
/// </summary>
internal sealed class SqliteInserts : IBatchInsertBuilder
{
    private const string Columns =
        "journal (position, stream, version, type, payload, person, organisation, role, command, at, hash)";
    private const string Values = "@p0, @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, @p9, @p10";
    private const string First = $"INSERT INTO {Columns} VALUES ({Values}) ON CONFLICT (stream, version) DO NOTHING";
    private const string After =
        $"INSERT INTO {Columns} SELECT {Values} WHERE EXISTS (SELECT 1 FROM journal WHERE stream = @p1 AND version = @p2 - 1 AND hash = @p11) ON CONFLICT (stream, version) DO NOTHING";

    public IEnumerable<BatchStatement> StatementsForCommands(IReadOnlyList<CommandRow> rows) =>
        rows.Select(row => new BatchStatement(
            row.ItemIndex,
            Expectation.NewCommand,
            Statement.Of(
                $"INSERT INTO command (id, stream, fingerprint, version, position, at) VALUES ({row.Command.Id}, {row.Stream}, {row.Command.Fingerprint}, {row.Version}, {row.Position}, {row.At}) ON CONFLICT (id) DO NOTHING"
            )
        ));

    public IEnumerable<BatchStatement> StatementsForTexts(IReadOnlyList<TextRow> rows) =>
        rows.Select(row => new BatchStatement(
            row.ItemIndex,
            Expectation.Nothing,
            Statement.Of(
                $"INSERT INTO content (hash, stream, title, summary, body, terms, redacted) VALUES ({row.Text.Hash}, {row.Stream}, {row.Text.Title}, {row.Text.Summary}, {row.Text.Body}, {row.Text.SearchIndexTerms}, FALSE) ON CONFLICT (hash, stream) DO NOTHING"
            )
        ));

    public IEnumerable<BatchStatement> StatementsForEvents(IReadOnlyList<EventRow> rows) =>
        rows.Select(row =>
        {
            var hashed = row.Event;
            object?[] values =
            [
                row.Position,
                hashed.Stream,
                hashed.Version,
                hashed.Type,
                hashed.Payload,
                hashed.PersonId,
                hashed.OrganisationId,
                hashed.Role,
                hashed.CommandId,
                hashed.At,
                row.Hash,
            ];
            return new BatchStatement(
                row.ItemIndex,
                Expectation.CurrentVersion,
                hashed.Version == 1 ? new(First, [.. values]) : new(After, [.. values, row.PreviousHash])
            );
        });

    public IEnumerable<BatchStatement> StatementsForOutbox(IReadOnlyList<OutboxRow> rows) =>
        rows.Select(row => new BatchStatement(
            row.ItemIndex,
            Expectation.Nothing,
            Statement.Of(
                $"INSERT INTO untold (stream, version, message, at) VALUES ({row.Stream}, {row.Version}, {row.Message}, {row.At})"
            )
        ));

    public IEnumerable<BatchStatement> StatementsForOtherRows(IReadOnlyList<BatchStatement> rows) => rows;
}
