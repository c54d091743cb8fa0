using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Recommendations;

/// <summary>
/// The current wording of each recommendation, and its current answer. Staff write a hidden one again, because only the
/// report knows who may hear of that.
/// </summary>
internal sealed class RecommendationParts : IPublicParts<ReportRecommendations, RecommendationEvent>
{
    /// <summary>Only the events say whether the report is public.</summary>
    public bool IsPublic(ReportRecommendations state) => true;

    public bool IsPublicEdit(RecommendationEvent change) =>
        change is RecommendationsChanged { IsPublic: true } or RecommendationAnswered { IsPublic: true };

    public IEnumerable<string> TextHashesOf(ReportRecommendations state) =>
        state.Items.SelectMany(CurrentEntries).Select(it => it.Hash).OfType<string>();

    public IEnumerable<PublicPart<ReportRecommendations, RecommendationEvent>> PartsOf(
        ReportRecommendations state,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        from item in state.Items
        from entry in CurrentEntries(item)
        let text = texts.GetValueOrDefault(entry.Hash ?? "")?.Body.Trim()
        where text is not (null or PublicParts.Placeholder)
        select new PublicPart<ReportRecommendations, RecommendationEvent>(KeyOf(item, entry), text, write =>
            write.IsHiding ? Hide(write, item.Number, entry) : null
        );

    public IEnumerable<Statement> TaskStatements(ReportRecommendations state, string stream, HiddenPartKey part) =>
        from item in state.Items
        from entry in CurrentEntries(item)
        where KeyOf(item, entry) == part.Key
        select part.TaskStatement(entry.By, stream);

    private static IEnumerable<RecommendationHistoryEntry> CurrentEntries(Recommendation item) =>
        item.Entries.Where(it => it.Step == RecommendationStep.Answered).TakeLast(1).Prepend(item.LastWrittenEntry);

    private static string KeyOf(Recommendation item, RecommendationHistoryEntry entry) =>
        $"{(entry.Step == RecommendationStep.Written ? PartKeys.Recommendation : PartKeys.Answer)},{item.Number}";

    /// <summary>Followers begin anew after a restore, so they need not hear of it.</summary>
    private static PartChange<RecommendationEvent> Hide(
        PartWrite<ReportRecommendations> write,
        int number,
        RecommendationHistoryEntry entry
    )
    {
        var state = write.State;
        var placeholder = state.TextToStore(number, entry.Step, PublicParts.Placeholder)!;
        if (entry.Step == RecommendationStep.Answered)
        {
            var answer = entry with { At = write.Now, Hash = placeholder.Hash };
            return new(new RecommendationAnswered(number, answer, IsPublic: false), placeholder);
        }

        var items = state.Items.Select(it => new ListedRecommendation(
            it.Number,
            it.Service,
            it.Number == number ? placeholder.Hash : it.LastWrittenEntry.Hash ?? ""
        ));
        return new(new RecommendationsChanged(state.Owner, [.. items], write.Now, IsPublic: false), placeholder);
    }
}
