namespace NetworkBackend.Updates;

/// <summary>Lists an organisation's updates about which its staff must decide.</summary>
internal sealed class UpdatesToReview(IReadModel readModel) : ISingleton
{
    /// <summary>The kind of label, with the owner, of an update that is hidden until staff have compared it.</summary>
    public const string HiddenLabel = "hidden";

    /// <summary>The same for an update that staff must compare, and that is not hidden.</summary>
    public const string ShownDespiteLossLabel = "shown-despite-loss";

    /// <summary>The same for an update whose translation waits for staff.</summary>
    public const string OutdatedTranslationLabel = "outdated-translation";

    /// <summary>The kind of label, with the owner, of an update that has similar ones to review.</summary>
    private const string HasSimilarLabel = "has-similar";

    /// <summary>The kind of label that names one of those.</summary>
    private const string SimilarLabel = "similar";

    public static IEnumerable<(string Kind, string Value)> LabelsOf(Update update)
    {
        if (update.NeedsComparison)
        {
            yield return (update.AwaitsComparison ? HiddenLabel : ShownDespiteLossLabel, update.Owner.Value);
        }

        if (!update.WaitingTranslations.IsEmpty)
        {
            yield return (OutdatedTranslationLabel, update.Owner.Value);
        }

        foreach (var similar in update.SimilarToReview)
        {
            yield return (HasSimilarLabel, update.Owner.Value);
            yield return (SimilarLabel, similar.Value);
        }
    }

    public Task<ImmutableArray<(UpdateId Id, string Title)>> ListByLabel(
        string label,
        OrganisationId owner,
        CancellationToken cancellation
    )
    {
        const string Query = $"""
            SELECT u.id AS id,
              (SELECT c.title FROM {SimilarUpdates.UnerasedTexts} AND v.revision = u.revision
                ORDER BY v.place LIMIT 1) AS title
            FROM update_label l JOIN update_row u ON u.id = l.update_id WHERE l.kind = @p0 AND l.value = @p1
            """;
        return readModel.Query(
            new Statement(Query, [label, owner.Value]),
            row => (new UpdateId(row.Text("id")), row.TextOrNull("title") ?? ""),
            cancellation
        );
    }

    /// <summary>Leaves out an update whose similar ones have all been erased in another way.</summary>
    public Task<ImmutableArray<UpdateId>> ListWithSimilar(OrganisationId owner, CancellationToken cancellation)
    {
        const string Query = $"""
            SELECT l.update_id AS id FROM update_label l
            WHERE l.kind = '{HasSimilarLabel}' AND l.value = @p0 AND EXISTS (
              SELECT 1 FROM update_label s JOIN update_row u ON u.id = s.value
              WHERE s.update_id = l.update_id AND s.kind = '{SimilarLabel}' AND u.state <> 'merged'
                AND EXISTS (SELECT 1 FROM {SimilarUpdates.UnerasedTexts}))
            """;
        return readModel.Query(new Statement(Query, [owner.Value]), row => new UpdateId(row.Text("id")), cancellation);
    }
}
