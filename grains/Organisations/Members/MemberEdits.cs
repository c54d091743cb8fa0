using System.Collections.Immutable;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Members;

/// <summary>The erasable fields of a member's profile.</summary>
internal sealed class MemberEdits : IEditedTexts<Member, MemberEvent>
{
    private static readonly ImmutableArray<TextField<MemberProfile>> erasable = MemberProfileFields.All.Erasable();

    public Statement AddTask(Member state, RemovalContext context, string field) =>
        RemovalRows.AddTask(new(context.Id), RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<MemberEvent> Redaction(ImmutableArray<string> hashes) => [new MemberRedacted(hashes)];

    public IEnumerable<FieldText> Fields(Member state, ImmutableDictionary<string, StoredText> texts, DateOnly today) =>
        FieldText.Of(erasable, state.Profile!);

    public (MemberEvent Change, ImmutableArray<StoredText> Texts) Empty(
        Member state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    ) => (new MemberChanged(FieldText.Without(field, erasable, state.Profile!)), []);
}
