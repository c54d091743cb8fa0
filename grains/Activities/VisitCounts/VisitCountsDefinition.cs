namespace NetworkBackend.VisitCounts;

/// <summary>Maps the events of visits to state. Only their grain reads them, so the read model has no table.</summary>
internal sealed class VisitCountsDefinition : IAggregateDefinition<VisitBook, VisitEvent>
{
    public string GrainTypeName => "visit-counts";

    public char KeyPrefix => 'o';

    public VisitBook InitialState => VisitBook.Empty;

    public ImmutableArray<string> ReadModelTableNames { get; } = [];

    public int SnapshotFormatVersion => 2;

    public VisitBook With(VisitBook state, VisitEvent change) => state.With(change);

    public string AuditSentence(string id, VisitEvent change) => $"counted visits to {id}";

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<VisitBook, VisitEvent> applied) =>
        [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<VisitBook, VisitEvent> applied) => [];

    public bool ShouldWaitForGatewayCaches(Caller by, ImmutableArray<VisitEvent> changes) => false;
}
