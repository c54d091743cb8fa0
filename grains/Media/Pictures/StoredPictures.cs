using System.Globalization;
using System.Security.Cryptography;
using NetworkBackend.Files;
using NetworkBackend.Updates;

namespace NetworkBackend.Pictures;

/// <summary>
/// Stores pictures in the database, which all silos share and backups include. They can show people, so they are kept
/// outside the journal and can be erased. Each size is encrypted like a part of a file (<see cref="FileCipher"/>), with
/// its width as the number.
/// </summary>
internal static class StoredPictures
{
    /// <summary>The columns of a displayed picture, for queries with the table alias <c>p</c>.</summary>
    public const string Columns =
        "p.id AS picture, p.alt AS picture_alt, p.focus_x AS picture_x, p.focus_y AS picture_y, p.widths AS picture_widths, p.height AS picture_height";

    /// <summary>Sorts after the hexadecimal ids of uploads, so the sweep of abandoned ones leaves pictures.</summary>
    private const string UploadPrefix = "picture/";

    public static ImmutableArray<Statement> StoreStatements(
        PictureId id,
        Photo photo,
        PictureCaption caption,
        ImmutableArray<PictureFile> files
    ) =>
        [
            Statement.Of(
                $"""
                INSERT INTO picture (id, alt, focus_x, focus_y, widths, height, owner, pixels)
                VALUES ({id.Value}, {caption.Alt}, {caption.FocusX}, {caption.FocusY},
                  {string.Join(' ', files.Select(it => it.Width))}, {files[
                    ^1
                ].Height}, {photo.Owner.Value}, {photo.Pixels})
                """
            ),
            .. StoreFilesStatements(id, files),
        ];

    /// <summary>Encrypts the sizes of a picture with a new key, which goes into the picture's row.</summary>
    public static ImmutableArray<Statement> StoreFilesStatements(PictureId id, ImmutableArray<PictureFile> files)
    {
        FileParts parts = new(UploadKeyOf(id), Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));
        var heights = string.Join(' ', files.OrderBy(it => it.Width).Select(it => it.Height));
        return
        [
            Statement.Of($"UPDATE picture SET secret = {parts.Secret}, heights = {heights} WHERE id = {id.Value}"),
            .. files.Select(it => FileTables.StorePartStatement(parts, number: it.Width, it.Content.AsSpan())),
        ];
    }

    /// <summary>The key of a picture's rows in <c>file_part</c>.</summary>
    public static string UploadKeyOf(PictureId id) => UploadPrefix + id.Value;

    /// <summary>The sizes in a row with <c>widths</c> and <c>heights</c>, from the narrowest.</summary>
    public static ImmutableArray<(int Width, int Height)> ReadSizes(IRow row) =>
        [.. ParseNumbers(row.Text("widths")).Order().Zip(ParseNumbers(row.Text("heights")))];

    public static Statement SetCaptionStatement(PictureId id, PictureCaption caption) =>
        Statement.OfErasure(
            $"UPDATE picture SET alt = {caption.Alt}, focus_x = {caption.FocusX}, focus_y = {caption.FocusY} WHERE id = {id.Value}"
        );

    public static Statement SetAltTextStatement(PictureId id, string alt) =>
        Statement.OfErasure($"UPDATE picture SET alt = {alt} WHERE id = {id.Value}");

    public static ImmutableArray<Statement> EraseStatements(PictureId id) =>
        [
            Statement.OfErasure($"DELETE FROM file_part WHERE upload = {UploadKeyOf(id)}"),
            Statement.OfErasure($"DELETE FROM picture WHERE id = {id.Value}"),
        ];

    /// <summary>Erases all copies of a photo.</summary>
    public static ImmutableArray<Statement> EraseStatements(Photo photo)
    {
        const string Copies = "FROM picture WHERE owner = @p0 AND pixels = @p1";
        const string Uploads = $"SELECT '{UploadPrefix}' || id {Copies}";
        return
        [
            new($"DELETE FROM file_part WHERE upload IN ({Uploads})", [photo.Owner.Value, photo.Pixels])
            {
                IsErasure = true,
            },
            new($"DELETE {Copies}", [photo.Owner.Value, photo.Pixels]) { IsErasure = true },
        ];
    }

    /// <summary>Erases the picture of an update whose text is erased, unless something else shows it.</summary>
    /// <remarks>
    /// Followers of the change log have a copy of a changed description, so the outbox has its removal announced.
    /// The first such change is the picture's second event.
    /// </remarks>
    public static ImmutableArray<Statement> EraseIfUnusedStatements(
        PictureId id,
        UpdateId update,
        DateTimeOffset now
    ) =>
        [
            .. EraseUnlessOthersShowStatements(id, kind: "update", update.Value),
            AnnounceErasureStatement(id, eventVersion: 2, eventType: "picture.described", now),
        ];

    /// <summary>Erases a former picture or logo of an activity or a profile, unless something else shows it.</summary>
    /// <remarks>
    /// These items give programs only the picture's id, so programs keep its description until its removal is announced.
    /// </remarks>
    /// <param name="kind">The item's grain type.</param>
    public static ImmutableArray<Statement> EraseReplacedStatements(
        PictureId id,
        string kind,
        string item,
        DateTimeOffset now
    ) =>
        [
            .. EraseUnlessOthersShowStatements(id, kind, item),
            AnnounceErasureStatement(id, eventVersion: 1, eventType: "picture.stored", now),
        ];

    /// <summary>Erases pictures that no item, draft or earlier version has ever had.</summary>
    public static ImmutableArray<Statement> EraseNeverUsedStatements(DateTimeOffset storedBefore)
    {
        const string NeverUsed = """
            SELECT p.id FROM picture p WHERE NOT EXISTS (SELECT 1 FROM picture_use u WHERE u.picture = p.id)
              AND (SELECT j.at FROM journal j WHERE j.stream = 'picture/b:' || p.id AND j.version = 1) < @p0
            """;
        const string Uploads = $"SELECT '{UploadPrefix}' || unused.id FROM ({NeverUsed}) AS unused";
        return
        [
            new($"DELETE FROM file_part WHERE upload IN ({Uploads})", [storedBefore]) { IsErasure = true },
            new($"DELETE FROM picture WHERE id IN ({NeverUsed})", [storedBefore]) { IsErasure = true },
        ];
    }

    /// <summary>The picture in a row with <see cref="Columns"/>; null if there is none.</summary>
    public static ShownPicture? ReadShownPicture(IRow row)
    {
        if (row.TextOrNull("picture") is not { } id)
        {
            return null;
        }

        return new(
            new PictureId(id),
            new PictureCaption(row.Text("picture_alt"), (int)row.Long("picture_x"), (int)row.Long("picture_y")),
            [.. ParseNumbers(row.Text("picture_widths"))],
            (int)row.Long("picture_height")
        );
    }

    private static ImmutableArray<Statement> EraseUnlessOthersShowStatements(PictureId id, string kind, string item) =>
        [
            Statement.OfErasure(
                $"""
                DELETE FROM picture WHERE id = {id.Value} AND NOT EXISTS (
                  SELECT 1 FROM picture_use WHERE picture = {id.Value} AND audience > 0
                    AND NOT (kind IN ({kind}, {Logos.UseKindOf(kind)}) AND id = {item}))
                """
            ),
            Statement.OfErasure(
                $"""
                DELETE FROM file_part WHERE upload = {UploadKeyOf(id)}
                  AND NOT EXISTS (SELECT 1 FROM picture WHERE id = {id.Value})
                """
            ),
        ];

    /// <summary>Has the outbox record the removal, if the picture is gone and its history has this event.</summary>
    private static Statement AnnounceErasureStatement(
        PictureId id,
        long eventVersion,
        string eventType,
        DateTimeOffset now
    ) =>
        Statement.Of(
            $"""
            INSERT INTO untold (stream, version, message, at)
            SELECT stream, {now.UtcTicks}, {"{}"}, {now} FROM journal
            WHERE stream = {$"picture/b:{id}"} AND version = {eventVersion} AND type = {eventType}
              AND NOT EXISTS (SELECT 1 FROM picture WHERE id = {id.Value})
            ON CONFLICT DO NOTHING
            """
        );

    private static IEnumerable<int> ParseNumbers(string list) =>
        list.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(it => int.Parse(it, CultureInfo.InvariantCulture));
}
