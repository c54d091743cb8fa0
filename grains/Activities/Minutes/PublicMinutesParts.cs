using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Minutes;

/// <summary>
/// The minutes, questions and notes of a published report. Staff take a hidden one back from its earlier versions,
/// because only the activity knows who may hear of that.
/// </summary>
internal sealed class PublicMinutesParts : IPublicParts<ActivityMinutes, MinutesEvent>
{
    private static readonly StoredText placeholder = StoredTextFactory.ToStored(
        ErasedTexts.Untitled,
        PublicParts.Placeholder
    );

    public bool ReplacesTextsOnlyByOthers => true;

    /// <summary>Only the events say whether the report is published.</summary>
    public bool IsPublic(ActivityMinutes state) => true;

    public bool IsPublicEdit(MinutesEvent change) => change is PartWritten { IsPublic: true };

    public IEnumerable<string> TextHashesOf(ActivityMinutes state) => state.Parts.Select(it => it.Stored);

    public IEnumerable<PublicPart<ActivityMinutes, MinutesEvent>> PartsOf(
        ActivityMinutes state,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        from part in state.Parts
        where part.Stored != placeholder.Hash && texts.ContainsKey(part.Stored)
        let text = texts[part.Stored]
        select new PublicPart<ActivityMinutes, MinutesEvent>(
            $"{PartKeys.Report},{part.Id}",
            $"{text.Title}\n\n{text.Body}",
            write => write.IsHiding ? Hide(part, write.Now) : null
        );

    public IEnumerable<Statement> TaskStatements(ActivityMinutes state, string stream, HiddenPartKey part) =>
        [
            Statement.Of(
                $"""
                INSERT INTO restore_task (organisation, type, stream, detail)
                SELECT owner, {RestoreTaskTypes.Texts}, {stream}, {part.TaskDetail} FROM activity_row
                WHERE id = {GrainAccess.IdOfStream(stream)} ON CONFLICT DO NOTHING
                """
            ),
        ];

    /// <summary>Followers begin anew after a restore, so they need not hear of it.</summary>
    private static PartChange<MinutesEvent> Hide(MinutesPart part, DateTimeOffset now) =>
        new(new PartWritten(part.NextVersionWith(placeholder.Title, placeholder, now), IsPublic: false), placeholder);
}
