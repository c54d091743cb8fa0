using NetworkBackend.Pages;
using NetworkBackend.Shared.Search;
using NetworkBackend.Updates;

namespace NetworkBackend.Files;

/// <summary>
/// Stores files in the database, which all silos share and backups include. They can name people, so they are kept
/// outside the journal and can be erased.
/// </summary>
/// <remarks>
/// <para>A file is split into rows of 256 KiB, so it never has to be in memory as a whole. Smaller rows are slower, and
/// larger ones need more memory.</para>
/// <para>A stored version of a file never changes. Replacing a file creates a new revision of the update that it is
/// attached to. The rules for the co-publishing centres' consent are the same as when the text changes.</para>
/// <para>A separate process extracts a file's text, so a hostile PDF cannot crash the server.</para>
/// <para>Rejected alternative: Overwriting a file. A joint report could be replaced without asking the other
/// centres.</para>
/// </remarks>
internal static class FileTables
{
    /// <summary>The columns of <see cref="ReadAttachedFile"/>, for queries with the table alias <c>f</c>.</summary>
    public const string Columns =
        "f.id AS id, f.address AS address, f.number AS number, f.name AS name, f.media_type AS media_type, f.length AS length, f.hash AS hash";

    public static Statement StoreStatement(FileId id, FileDraft draft, ReplacedFile? replaced, DateTimeOffset at) =>
        Statement.Of(
            $"""
            INSERT INTO file (id, address, number, owner, name, media_type, length, hash, stored, upload, secret, reading, body, terms, unsearched, authors, title)
            VALUES ({id.Value}, {(replaced?.FirstVersionId ?? id).Value}, {(long)(replaced?.LastVersionNumber ?? 0)
                + 1},
              {draft.Owner.Value}, {draft.Name}, {draft.MediaType},
              {draft.Length}, {draft.Hash}, {at}, {draft.Parts.Upload}, {draft.Parts.Secret}, {draft.Text.Reading.LowerCaseName()}, {draft.Text.Text},
              {SearchTerms.TermsOfFileText(
                draft.Text.Text
            )}, {draft.Text.Unsearched}, {draft.Text.Authors}, {draft.Text.Title})
            """
        );

    public static Statement StorePartStatement(FileParts parts, int number, ReadOnlySpan<byte> content) =>
        Statement.Of(
            $"""
            INSERT INTO file_part (upload, number, content)
            VALUES ({parts.Upload}, {number}, {FileCipher.Encrypt(parts, number, content)})
            """
        );

    /// <summary>Reads and decrypts a part; empty if there is none.</summary>
    public static async Task<ImmutableArray<byte>> ReadPart(
        LargeReads large,
        FileParts parts,
        int number,
        CancellationToken cancellation
    )
    {
        var found = await large.Query(
            $"SELECT content FROM file_part WHERE upload = {parts.Upload} AND number = {number}",
            row => FileCipher.Decrypt(parts.Secret, number, row.Bytes("content")),
            cancellation
        );
        return found is [var part] ? ImmutableArray.Create(part) : [];
    }

    public static AttachedFile ReadAttachedFile(IRow row) =>
        new(
            new FileId(row.Text("id")),
            new FileId(row.Text("address")),
            (int)row.Long("number"),
            row.Text("name"),
            row.Text("media_type"),
            row.Long("length"),
            row.Text("hash")
        );

    /// <summary>Reads files by their ids, in this order. Erased ones are left out.</summary>
    public static async Task<ImmutableArray<AttachedFile>> Find(
        IReadModel readModel,
        ImmutableArray<FileId> ids,
        CancellationToken cancellation
    )
    {
        if (ids.IsEmpty)
        {
            return [];
        }

        var files = await readModel.Query(
            Statements.WithInList($"SELECT {Columns} FROM file f WHERE f.id IN", ids.Select(it => it.Value)),
            ReadAttachedFile,
            cancellation
        );
        return SelectByIds(files, ids);
    }

    /// <summary>Selects files by their ids, in this order.</summary>
    public static ImmutableArray<AttachedFile> SelectByIds(
        ImmutableArray<AttachedFile> files,
        ImmutableArray<FileId> ids
    ) => [.. ids.Select(id => files.FirstOrDefault(it => it.Id == id)).OfType<AttachedFile>()];

    public static ImmutableArray<Statement> EraseStatements(FileId id) =>
        EraseStatements(Statement.Of($"SELECT id FROM file WHERE id = {id.Value}"));

    /// <summary>
    /// Erases files that an update showed and no longer shows, unless something else shows them or did.
    /// </summary>
    public static ImmutableArray<Statement> EraseUnusedFilesStatements(ImmutableArray<FileId> files, UpdateId update) =>
        [
            .. files.SelectMany(id =>
                EraseStatements(
                    Statement.Of(
                        $"""
                        SELECT id FROM file WHERE id = {id.Value} AND NOT EXISTS (
                          SELECT 1 FROM file_use u WHERE u.file = {id.Value} AND NOT (u.kind = 'update' AND u.id = {update.Value}))
                        """
                    )
                )
            ),
        ];

    /// <summary>
    /// Erases files that a page showed, except those that it keeps, unless something else shows them or did.
    /// </summary>
    public static ImmutableArray<Statement> EraseUnusedFilesStatements(PageId page, ImmutableArray<FileId> keptFiles) =>
        EraseStatements(
            Statements.WithInList(
                """
                SELECT p.file FROM file_use p WHERE p.kind = 'page' AND p.id = @p0
                  AND NOT EXISTS (SELECT 1 FROM file_use u WHERE u.file = p.file AND NOT (u.kind = 'page' AND u.id = @p0)) AND p.file NOT IN
                """,
                keptFiles.Select(it => it.Value).DefaultIfEmpty(""),
                page.Value
            )
        );

    /// <param name="selection">Selects the ids.</param>
    private static ImmutableArray<Statement> EraseStatements(Statement selection) =>
        [
            selection with
            {
                Sql = $"DELETE FROM file_part WHERE upload IN (SELECT upload FROM file WHERE id IN ({selection.Sql}))",
                IsErasure = true,
            },
            selection with
            {
                Sql = $"DELETE FROM file WHERE id IN ({selection.Sql})",
                IsErasure = true,
            },
        ];
}
