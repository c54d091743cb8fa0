using Microsoft.Extensions.Logging;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Files;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Repeats on a restored database what was erased after the copy was made, as <c>erased.log</c> in the data folder
/// lists it. This happens before anybody can read the database. The event log follows when the grains run, see
/// <see cref="Hosting.RepeatedErasures"/>.
/// </summary>
internal sealed partial class RestoreErasures(
    StorageOptions options,
    IDatabase database,
    TimeProvider clock,
    ILogger<RestoreErasures> log
)
{
    private const int Page = 200;

    /// <summary>
    /// Safe to repeat. Erasures that the restored database knows of are skipped: what was erased before and written
    /// again later stays.
    /// </summary>
    public async Task EraseAgain(CancellationToken cancellation)
    {
        ErasureFile file = new(Path.Combine(options.DataFolder, DataFiles.Erased));
        if (!file.Exists)
        {
            NoFile(options.DataFolder);
            return;
        }

        // Above every number in the file, so that it continues with these.
        var number = Math.Max(
            clock.GetUtcNow().ToUnixTimeSeconds() * 1_000_000,
            file.ReadErasures().Select(it => it.SequenceNumber).DefaultIfEmpty().Max()
        );
        foreach (var page in file.ReadErasures().Chunk(Page))
        {
            cancellation.ThrowIfCancellationRequested();
            number = await RegisterMissingErasures(page, number);
        }

        // Only now, because one erasure can take away what another one is about: with a person go their registrations.
        for (long? after = 0; after is not null; after = await EraseNextDuePage(after.Value))
        {
            cancellation.ThrowIfCancellationRequested();
        }

        var rows = await database.Read(
            Statement.Of($"SELECT kind, COUNT(*) AS number FROM erasure WHERE due GROUP BY kind"),
            row => (Kind: row.Text("kind"), Number: row.Long("number")),
            cancellation
        );
        var counts = rows.ToDictionary(it => it.Kind, it => it.Number);
        Repeated(
            counts.GetValueOrDefault(Erasure.Person),
            counts.GetValueOrDefault(Erasure.Registration),
            Erasure.NoteKinds.Sum(it => counts.GetValueOrDefault(it)),
            counts.GetValueOrDefault(Erasure.Text) + counts.GetValueOrDefault(Erasure.Replaced),
            counts.GetValueOrDefault(Erasure.Picture),
            counts.GetValueOrDefault(Erasure.File)
        );
    }

    private Task<long> RegisterMissingErasures(Erasure[] page, long number) =>
        database.RunInTransaction(async session =>
        {
            var rows = await session.Query(
                [
                    Statements.WithInList(
                        "SELECT number, kind, owner, id FROM erasure WHERE id IN",
                        page.Select(it => it.ErasedId)
                    ),
                ],
                Erasure.Of
            );
            var known = rows.ToDictionary(it => it with { SequenceNumber = 0 }, it => it.SequenceNumber);
            foreach (
                var erasure in page.Where(it =>
                    known.GetValueOrDefault(it with { SequenceNumber = 0 }) < it.SequenceNumber
                )
            )
            {
                known[erasure with { SequenceNumber = 0 }] = ++number;
                await session.Execute([RegisterMissingErasures(erasure with { SequenceNumber = number })]);
            }

            await session.Commit();
            return number;
        });

    /// <summary>Notes whether there is something to erase.</summary>
    private static Statement RegisterMissingErasures(Erasure erasure)
    {
        var there = erasure.Kind switch
        {
            Erasure.Registration => "registrant WHERE registration = @p3",
            Erasure.Person => "person WHERE name IS NOT NULL AND id = @p3",
            Erasure.Text or Erasure.Replaced => "content WHERE NOT redacted AND stream = @p2 AND hash = @p3",
            Erasure.Picture => "picture WHERE id = @p3",
            Erasure.File => "file WHERE id = @p3",
            Erasure.Unsaved => "unsaved_text WHERE owner = @p2",
            Erasure.ExternalId => "external_item WHERE external_id <> '' AND id = @p3",
            _ when Erasure.NoteKinds.Contains(erasure.Kind) =>
                $"registrant WHERE {erasure.Kind} IS NOT NULL AND registration = @p3",
            _ => "installation WHERE FALSE",
        };
        return new(
            $"""
            INSERT INTO erasure (number, kind, owner, id, due) VALUES (@p0, @p1, @p2, @p3, EXISTS (SELECT 1 FROM {there}))
            ON CONFLICT (kind, owner, id) DO UPDATE SET number = excluded.number, due = excluded.due OR erasure.due
            """,
            [erasure.SequenceNumber, erasure.Kind, erasure.ActivityOrStream, erasure.ErasedId]
        );
    }

    /// <summary>Returns the number of the last erasure, or null if there are no more.</summary>
    private Task<long?> EraseNextDuePage(long after) =>
        database.RunInTransaction<long?>(async session =>
        {
            var due = await session.Query(
                [
                    Statement.Of(
                        $"SELECT number, kind, owner, id FROM erasure WHERE due AND number > {after} ORDER BY number LIMIT {(long)Page}"
                    ),
                ],
                Erasure.Of
            );
            await session.Execute([.. due.SelectMany(it => ErasureStatements(it))]);
            await session.Commit();
            return due is [.., var last] ? last.SequenceNumber : null;
        });

    private static ImmutableArray<Statement> ErasureStatements(Erasure erasure) =>
        erasure.Kind switch
        {
            Erasure.Registration => RegistrantErasureStatements.EraseRegistrants([
                new RegistrationId(erasure.ErasedId),
            ]),
            Erasure.Person =>
            [
                Statement.Of($"UPDATE person SET name = NULL, email = NULL WHERE id = {erasure.ErasedId}"),
                Statement.Of($"DELETE FROM identity WHERE person = {erasure.ErasedId}"),
                Statement.Of($"DELETE FROM attention WHERE person = {erasure.ErasedId}"),
                SignInAddressRows.EraseForPersonStatement(new PersonId(erasure.ErasedId)),
                UnsavedTextGrain.EraseForPersonStatement(new PersonId(erasure.ErasedId)),
                .. PersonRegistrations.EraseStatements(new PersonId(erasure.ErasedId)),
                .. KeyLabels.EraseForPersonStatements(new PersonId(erasure.ErasedId)),
            ],
            Erasure.Text =>
            [
                // Rows and snapshots repeat the texts of events, and a text can have become current again.
                new(
                    $"""
                    INSERT INTO installation (name, value) SELECT @p0, '1' WHERE EXISTS (
                      SELECT 1 FROM journal j JOIN content c ON c.stream = j.stream
                      WHERE j.stream = @p1 AND c.hash = @p2 AND NOT c.redacted
                      AND {EventTexts.TextsHashSql("j")} = c.hash)
                    ON CONFLICT (name) DO NOTHING
                    """,
                    [ReadModelRebuild.Due, erasure.ActivityOrStream, erasure.ErasedId]
                ),
                // The search has the words of a submitted section.
                new(
                    """
                    INSERT INTO installation (name, value) SELECT @p0, '1' WHERE EXISTS (
                      SELECT 1 FROM search_document d JOIN content c ON c.stream = @p1 AND c.hash = @p2 AND NOT c.redacted
                      WHERE d.kind = 'consultation' AND d.labels LIKE '%' || c.hash || '%')
                    ON CONFLICT (name) DO NOTHING
                    """,
                    [ReadModelRebuild.Due, erasure.ActivityOrStream, erasure.ErasedId]
                ),
                Statement.Of($"DELETE FROM grain_state WHERE name = {erasure.ActivityOrStream.Split('/')[0]}"),
                Statement.Of(
                    $"UPDATE content SET title = '', summary = '', body = '', terms = '', redacted = TRUE WHERE stream = {erasure.ActivityOrStream} AND hash = {erasure.ErasedId}"
                ),
                UnsavedCopies.DeleteFormsStatement(erasure.ActivityOrStream),
            ],
            Erasure.Replaced =>
            [
                .. ErasedTexts.DeleteReplacedStatements(erasure.ActivityOrStream, [erasure.ErasedId]),
                UnsavedCopies.DeleteFormsStatement(erasure.ActivityOrStream),
            ],
            Erasure.Unsaved => [UnsavedTextGrain.EraseAgainStatement(erasure.ActivityOrStream, erasure.ErasedId)],
            Erasure.ExternalId => [ExternalItems.EraseStatement(erasure.ErasedId)],
            Erasure.Picture => StoredPictures.EraseStatements(new PictureId(erasure.ErasedId)),
            Erasure.File =>
            [
                // The search has its words.
                new(
                    """
                    INSERT INTO installation (name, value) SELECT @p0, '1' WHERE EXISTS (SELECT 1 FROM file_use WHERE file = @p1 AND shown)
                    ON CONFLICT (name) DO NOTHING
                    """,
                    [ReadModelRebuild.Due, erasure.ErasedId]
                ),
                .. FileTables.EraseStatements(new FileId(erasure.ErasedId)),
            ],
            _ when Erasure.NoteKinds.Contains(erasure.Kind) =>
            [
                new($"UPDATE registrant SET {erasure.Kind} = NULL WHERE registration = @p0", [erasure.ErasedId]),
            ],
            _ => [],
        };

    [LoggerMessage(
        LogLevel.Warning,
        "After the restore, this was erased again: {Persons} people with a role, {Registrations} participants, {Notes} notes, {Texts} texts, {Pictures} pictures and {Files} files"
    )]
    private partial void Repeated(long persons, long registrations, long notes, long texts, long pictures, long files);

    [LoggerMessage(
        LogLevel.Warning,
        "There is no erased.log in '{Folder}', so everything that was erased, revoked, withdrawn or cancelled after this copy of the database was made is back. If you have that file, stop the server, copy the file there, and start once with NETWORK_RESTORED=true"
    )]
    private partial void NoFile(string folder);
}
