using System.Collections.Immutable;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Files;

/// <summary>
/// Which things show which file, or did, and who may read it for that reason. A file stays readable with the earlier versions of what showed it: those of a
/// published update are public, those of a page are for its editors.
/// </summary>
internal static class FileUses
{
    public const string Table = "file_use";

    public static ImmutableArray<Statement> Rows(AppliedEvent<Update, UpdateEvent> it) => !it.After.HadFiles ? [] : Rows(
        "update", it.Id, (it.Before.Said.AllFiles, AudienceOf(it.Before)), (it.After.Said.AllFiles, AudienceOf(it.After)), areEarlierPublic: true);

    public static ImmutableArray<Statement> Rows(AppliedEvent<EditablePage, PageEvent> it) => Rows(
        "page", it.Id, (it.Before.Files, PictureAudience.Everybody), (it.After.Files, PictureAudience.Everybody), areEarlierPublic: false);

    private static ImmutableArray<Statement> Rows(
        string kind, string id, (ImmutableArray<FileId> Files, PictureAudience Audience) before, (ImmutableArray<FileId> Files, PictureAudience Audience) after,
        bool areEarlierPublic) => before.Files.SequenceEqual(after.Files) && before.Audience == after.Audience ? [] :
        [
            // What was never published stays with the staff.
            .. before.Audience == after.Audience && areEarlierPublic ? ImmutableArray<Statement>.Empty
                : [Statement.Of($"UPDATE file_use SET audience = {(long)PictureAudience.Staff} WHERE kind = {kind} AND id = {id}")],
            .. before.Files.Except(after.Files).Select(file =>
                Statement.Of($"UPDATE file_use SET shown = {false} WHERE file = {file.Value} AND kind = {kind} AND id = {id}")),
            .. after.Files.Select(file => Statement.Of($"""
                INSERT INTO file_use (file, kind, id, audience, shown) VALUES ({file.Value}, {kind}, {id}, {(long)after.Audience}, {true})
                ON CONFLICT (file, kind, id) DO UPDATE SET audience = excluded.audience, shown = excluded.shown
                """)),
        ];

    private static PictureAudience AudienceOf(Update of) => of switch
    {
        { State: UpdateState.Published, IsForMembers: true } => PictureAudience.Members,
        { State: UpdateState.Published } => PictureAudience.Everybody,
        _ => PictureAudience.Staff,
    };
}
