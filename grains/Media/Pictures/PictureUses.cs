using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Pictures;

/// <summary>Something that has a picture.</summary>
/// <param name="Audience">Who may see it.</param>
internal sealed record PictureUse(string GrainType, string Id, PictureAudience Audience);

/// <summary>
/// Which things show which picture, and to whom. Every concept whose things have a picture adds these rows to its own,
/// so that a picture is public only as long as something public shows it.
/// </summary>
internal static class PictureUses
{
    public const string Table = "picture_use";

    /// <summary>More uses than these are not looked at, so that one request costs little.</summary>
    private const int MaxUses = 20;

    /// <summary>What shows a picture, that with the widest audience first.</summary>
    public static Task<ImmutableArray<PictureUse>> ListUses(
        IReadModel readModel,
        PictureId picture,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT kind, id, audience FROM picture_use WHERE picture = {picture.Value} AND audience > 0 ORDER BY audience DESC LIMIT {MaxUses}",
            row => new PictureUse(row.Text("kind"), row.Text("id"), (PictureAudience)row.Long("audience")),
            cancellation
        );

    /// <summary>The audience whose change log gets a change of the picture.</summary>
    /// <param name="isRemoved">True to include everybody who could ever see it, because they may have a copy.</param>
    public static async Task<PictureChangeAudience> ReadChangeAudience(
        IReadModel readModel,
        PictureId picture,
        bool isRemoved,
        CancellationToken cancellation
    )
    {
        var uses = await readModel.Query(
            $"""
            SELECT p.audience AS audience, p.widest AS widest, u.networks AS networks
            FROM picture_use p LEFT JOIN update_row u ON p.kind = 'update' AND u.id = p.id WHERE p.picture = {picture.Value}
            """,
            row =>
                (
                    Audience: (PictureAudience)row.Long(isRemoved ? "widest" : "audience"),
                    Networks: row.TextOrNull("networks")
                ),
            cancellation
        );
        if (uses.Any(it => it.Audience == PictureAudience.Everybody))
        {
            return new(IsEverybody: true, Networks: []);
        }

        var networks = uses.Where(it => it is { Audience: PictureAudience.Members, Networks: not null })
            .SelectMany(it => JournalJson.Read<ImmutableArray<NetworkId>>(it.Networks!))
            .Distinct();
        return new(IsEverybody: false, [.. networks]);
    }

    /// <summary>The updates that show a picture, or ever did.</summary>
    public static Task<ImmutableArray<UpdateId>> UpdatesShowing(
        IReadModel readModel,
        PictureId picture,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT id FROM picture_use WHERE picture = {picture.Value} AND kind = 'update'",
            row => new UpdateId(row.Text("id")),
            cancellation
        );

    /// <summary>The pictures that are set. An empty id means none, too.</summary>
    public static IEnumerable<PictureId> NonEmptyIds(params IEnumerable<PictureId?> pictures) =>
        pictures.OfType<PictureId>().Where(it => it is { Value.Length: > 0 });

    public static ImmutableArray<Statement> StatementsFor(
        string kind,
        string id,
        (PictureId? Picture, PictureAudience Audience) before,
        (PictureId? Picture, PictureAudience Audience) after
    ) =>
        StatementsFor(
            kind,
            id,
            (NonEmptyIds(before.Picture), before.Audience),
            (NonEmptyIds(after.Picture), after.Audience)
        );

    public static ImmutableArray<Statement> StatementsFor(
        string kind,
        string id,
        (IEnumerable<PictureId> Pictures, PictureAudience Audience) before,
        (IEnumerable<PictureId> Pictures, PictureAudience Audience) after
    )
    {
        var removed = before.Pictures.Except(after.Pictures);
        var changed = after.Pictures.Except(before.Audience == after.Audience ? before.Pictures : []);
        return
        [
            .. removed.Select(pictureId =>
                Statement.Of(
                    $"UPDATE picture_use SET audience = 0 WHERE picture = {pictureId.Value} AND kind = {kind} AND id = {id}"
                )
            ),
            .. changed.Select(pictureId =>
                Statement.Of(
                    $"""
                    INSERT INTO picture_use (picture, kind, id, audience, widest)
                    VALUES ({pictureId.Value}, {kind}, {id}, {(long)after.Audience}, {(long)after.Audience})
                    ON CONFLICT (picture, kind, id) DO UPDATE SET audience = excluded.audience,
                      widest = CASE WHEN excluded.widest > picture_use.widest THEN excluded.widest ELSE picture_use.widest END
                    """
                )
            ),
        ];
    }
}
