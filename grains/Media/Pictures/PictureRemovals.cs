using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Pictures;

/// <summary>Words that were removed from a picture's description. Each change erases the one before it.</summary>
internal sealed class PictureRemovals : IRemovals<Picture, PictureEvent>
{
    private const string DescriptionEdited = "description-edited";
    private const string Field = PartKeys.Description;

    /// <summary>What a change of the description has to log. The event has only a hash of it.</summary>
    public static ImmutableArray<Statement> LogStatements(
        string stream,
        string before,
        string after,
        DateTimeOffset now
    ) =>
        FieldText.FieldsWithRemovedWords([new(Field, before)], [new(Field, after)]).Any()
            ? [RemovalRows.LogRemovalStatement(stream, new Removal(DescriptionEdited), now)]
            : [];

    public IEnumerable<Removal> RemovalsIn(Transition<Picture, PictureEvent> transition) => [];

    /// <summary>Followers begin anew after a restore, so they need not hear of it.</summary>
    public Decision<PictureEvent> DecideRepeatedRemoval(Picture state, Removal removal, RemovalContext context)
    {
        if (removal.ActionCode != DescriptionEdited || state.IsRemoved)
        {
            return Decision.AlreadySo;
        }

        Decision<PictureEvent> emptied = new PictureDescribed(
            Picture.HashOfCaption(new PictureCaption("")),
            new PictureChangeAudience(IsEverybody: false, Networks: [])
        );
        return emptied with
        {
            Statements =
            [
                StoredPictures.SetAltTextStatement(new PictureId(context.ResourceId), ""),
                RemovalRows.StaffTaskStatement(state.Owner, RestoreTaskTypes.Texts, context.Stream, Field),
            ],
        };
    }
}
