using NetworkBackend.Changes;

namespace NetworkBackend.Pictures;

/// <summary>
/// Maps a picture's events to state and read-model rows. The image itself is in <see cref="StoredPictures"/>.
/// </summary>
internal sealed class PictureDefinition : IAggregateDefinition<Picture, PictureEvent>
{
    public string GrainTypeName => "picture";

    public char KeyPrefix => 'b';

    public Picture InitialState => Picture.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["change", "member_change"];

    public int SnapshotFormatVersion => 2;

    public Picture With(Picture state, PictureEvent change) => state.With(change);

    public string AuditSentence(string id, PictureEvent change) =>
        change switch
        {
            PictureStored stored => $"stored the picture {id} for {stored.Owner}",
            PictureDescribed => $"changed the description of the picture {id}",
            PictureRemoved => $"removed the picture {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Picture, PictureEvent> applied) =>
        applied.After.Owner is { } owner ? [owner] : [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Picture, PictureEvent> applied) =>
        applied.Change switch
        {
            PictureDescribed change => ChangeLogStatements(
                applied,
                "picture.described",
                change.Followers,
                deleted: false
            ),
            PictureRemoved change => ChangeLogStatements(applied, "picture.removed", change.Followers, deleted: true),
            _ => [],
        };

    private static ImmutableArray<Statement> ChangeLogStatements(
        AppliedEvent<Picture, PictureEvent> applied,
        string type,
        PictureChangeAudience? audience,
        bool deleted
    )
    {
        if (audience is null or { IsEverybody: true })
        {
            return
            [
                PublicChanges.InsertPublicChangeStatement(
                    type,
                    "picture",
                    applied.Id,
                    applied.Version,
                    applied.At,
                    deleted
                ),
            ];
        }

        var changes = audience.Networks.Select(network =>
            PublicChanges.InsertMembersOnlyChangeStatement(
                network.Value,
                type,
                "picture",
                applied.Id,
                applied.Version,
                applied.At,
                deleted
            )
        );
        return [.. changes];
    }
}
