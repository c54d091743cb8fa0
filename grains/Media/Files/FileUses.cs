using NetworkBackend.Pictures;

namespace NetworkBackend.Files;

/// <summary>
/// Which things show which file, or did. Others than its owner read a file only while something shows it to them. A
/// row that is no longer shown keeps its audience, who may have copies and must hear of an erasure.
/// </summary>
internal static class FileUses
{
    public const string Table = "file_use";

    public static ImmutableArray<Statement> StatementsFor(
        string kind,
        string id,
        (ImmutableArray<FileId> Files, PictureAudience Audience) before,
        (ImmutableArray<FileId> Files, PictureAudience Audience) after
    )
    {
        if (before.Files.SequenceEqual(after.Files) && before.Audience == after.Audience)
        {
            return [];
        }

        List<Statement> rows = [];
        if (before.Audience != after.Audience)
        {
            // The new audience has never seen the earlier files.
            rows.Add(
                Statement.Of(
                    $"UPDATE file_use SET audience = {(long)PictureAudience.Staff} WHERE kind = {kind} AND id = {id}"
                )
            );
        }

        rows.AddRange(before.Files.Except(after.Files).Select(Hide));
        rows.AddRange(after.Files.Select(Show));
        return [.. rows];

        Statement Hide(FileId file) =>
            Statement.Of(
                $"UPDATE file_use SET shown = {false} WHERE file = {file.Value} AND kind = {kind} AND id = {id}"
            );

        Statement Show(FileId file) =>
            Statement.Of(
                $"""
                INSERT INTO file_use (file, kind, id, audience, shown)
                VALUES ({file.Value}, {kind}, {id}, {(long)after.Audience}, {true})
                ON CONFLICT (file, kind, id) DO UPDATE SET audience = excluded.audience, shown = excluded.shown
                """
            );
    }
}
