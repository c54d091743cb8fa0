using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors.HelpWords;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.OpenDoors;

/// <summary>Maps the events of the help words to state. There is one list, so the read model has no table for it.</summary>
internal sealed class HelpWordsDefinition : IAggregateDefinition<HelpWordList, HelpWordsEvent>
{
    public string Name => "help-words";

    public char Prefix => 'g';

    public HelpWordList Empty => HelpWordList.None;

    public ImmutableArray<string> Tables { get; } = [];

    public ImmutableArray<string> Writing { get; } = ["help.written"];

    public int SnapshotForm => 1;

    public HelpWordList With(HelpWordList state, HelpWordsEvent change) => state.With(change);

    public string AuditSentence(string id, HelpWordsEvent change) => "wrote the help words";

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<HelpWordList, HelpWordsEvent> applied) => [];

    public ImmutableArray<Statement> Rows(AppliedEvent<HelpWordList, HelpWordsEvent> applied) => [];
}
