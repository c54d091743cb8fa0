using NetworkBackend.Sources;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>
/// Maps the events of an intake to read-model rows: the keys of imported items, and the merge proposals.
/// </summary>
internal sealed class NewsImportDefinition : IAggregateDefinition<CentreNewsImports, NewsImportEvent>
{
    public string GrainTypeName => "intake";

    public char KeyPrefix => 'o';

    public CentreNewsImports InitialState => CentreNewsImports.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    ["imported_key", "merge_proposal", SourceNotices.Table];

    public int SnapshotFormatVersion => 2;

    public CentreNewsImports With(CentreNewsImports state, NewsImportEvent change) => state.With(change);

    public string AuditSentence(string id, NewsImportEvent change) =>
        change switch
        {
            ItemTaken taken => $"imported an item of the source {taken.Source} for {id}, as the update {taken.Update}",
            ItemRecognised recognised =>
                $"recognised an item of the source {recognised.Source} for {id} as the update {recognised.Update}",
            AddressRecorded recorded => $"recorded for {id} the original address of the update {recorded.Update}",
            AliasRecorded recorded => $"recognised a post of a website for {id} as the update {recorded.Update}",
            MergeProposed proposed =>
                $"reported to {id} that the update {proposed.Pair.Imported} may duplicate the update {proposed.Pair.Into}",
            MergeDismissed dismissed =>
                $"decided for {id} that the update {dismissed.Pair.Imported} does not duplicate the update {dismissed.Pair.Into}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(
        AppliedEvent<CentreNewsImports, NewsImportEvent> applied
    ) => [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<CentreNewsImports, NewsImportEvent> applied) =>
        applied.Change switch
        {
            ItemTaken { IsHeld: true } taken =>
            [
                .. InsertKeyStatements(applied.Id, taken.Update, taken.Keys),
                SourceNotices.InsertStatement(
                    "source.item_held",
                    new OrganisationId(applied.Id),
                    taken.Source.Value,
                    taken.Update.Value,
                    applied.At
                ),
            ],
            ItemTaken taken => InsertKeyStatements(applied.Id, taken.Update, taken.Keys),
            ItemRecognised recognised => InsertKeyStatements(applied.Id, recognised.Update, recognised.Keys),
            AddressRecorded recorded => InsertKeyStatements(applied.Id, recorded.Update, recorded.Keys),
            AliasRecorded recorded => InsertKeyStatements(
                applied.Id,
                recorded.Update,
                [StoredKeyPrefixes.Alias + recorded.Alias]
            ),
            MergeProposed { Pair: var pair } proposed =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO merge_proposal (centre, seq, update_id, into_id, at)
                    VALUES ({applied.Id}, {EventPosition.OfThisEvent}, {pair.Imported.Value}, {pair.Into.Value}, {applied.At})
                    """
                ),
                SourceNotices.InsertStatement(
                    "source.merge_proposed",
                    new OrganisationId(applied.Id),
                    proposed.Source.Value,
                    pair.Imported.Value,
                    applied.At
                ),
            ],
            MergeDismissed { Pair: var pair } =>
            [
                Statement.Of(
                    $"DELETE FROM merge_proposal WHERE centre = {applied.Id} AND update_id = {pair.Imported.Value} AND into_id = {pair.Into.Value}"
                ),
            ],
            _ => [],
        };

    /// <summary>An existing key stays with its update.</summary>
    private static ImmutableArray<Statement> InsertKeyStatements(
        string centre,
        UpdateId update,
        ImmutableArray<string> keys
    ) =>
        [
            .. keys.Select(key =>
                Statement.Of(
                    $"INSERT INTO imported_key (centre, key, update_id) VALUES ({centre}, {key}, {update.Value}) ON CONFLICT (centre, key) DO NOTHING"
                )
            ),
        ];
}
