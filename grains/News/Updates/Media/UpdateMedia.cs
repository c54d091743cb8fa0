using NetworkBackend.Files;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>The rows that say which pictures and files an update shows, and to whom.</summary>
internal static class UpdateMedia
{
    public static ImmutableArray<Statement> PictureUseStatements(AppliedEvent<Update, UpdateEvent> applied)
    {
        var before = (applied.Before.Hashes.PictureIds(), AudienceOf(applied.Before));
        var after = (applied.After.Hashes.PictureIds(), AudienceOf(applied.After));
        return PictureUses.StatementsFor("update", applied.Id, before, after);
    }

    public static ImmutableArray<Statement> FileUseStatements(AppliedEvent<Update, UpdateEvent> applied)
    {
        if (!applied.After.HadFiles)
        {
            return [];
        }

        var before = (applied.Before.Hashes.AllFiles, AudienceOf(applied.Before));
        var after = (applied.After.Hashes.AllFiles, AudienceOf(applied.After));
        return FileUses.StatementsFor("update", applied.Id, before, after);
    }

    private static PictureAudience AudienceOf(Update update) =>
        update switch
        {
            { State: UpdateState.Published, IsForMembers: true } => PictureAudience.Members,
            { State: UpdateState.Published } => PictureAudience.Everybody,
            _ => PictureAudience.Staff,
        };
}
