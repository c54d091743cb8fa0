namespace NetworkBackend.CrisisHelp;

/// <summary>
/// Maps the events of the help words to state. There is one list, so the read model has no table for it.
/// </summary>
internal sealed class HelpWordsDefinition : IAggregateDefinition<HelpWordList, HelpWordsEvent>
{
    public string GrainTypeName => "help-words";

    public char KeyPrefix => 'g';

    public HelpWordList InitialState => HelpWordList.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = [];

    public ImmutableArray<string> EditEventTypes { get; } = ["help.written"];

    public int SnapshotFormatVersion => 2;

    public HelpWordList With(HelpWordList state, HelpWordsEvent change) => state.With(change);

    public string AuditSentence(string id, HelpWordsEvent change) => "wrote the help words";

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<HelpWordList, HelpWordsEvent> applied) => [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<HelpWordList, HelpWordsEvent> applied) => [];
}
