using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Members;

/// <summary>The erasable fields of a member's profile.</summary>
internal sealed class MemberEdits : IEditedTexts<Member, MemberEvent>
{
    private static readonly ImmutableArray<TextField<MemberProfile>> erasable = MemberProfileFields.All.Erasable();

    public Statement EmptiedFieldTaskStatement(Member state, RemovalContext context, string field) =>
        RemovalRows.StaffTaskStatement(
            new OrganisationId(context.ResourceId),
            RestoreTaskTypes.Texts,
            context.Stream,
            field
        );

    public IEnumerable<MemberEvent> RedactionEvents(ImmutableArray<string> hashes) => [new MemberRedacted(hashes)];

    public IEnumerable<FieldText> FieldTextsOf(
        Member state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    ) => FieldText.ExtractFieldTexts(erasable, state.Profile!);

    public (MemberEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        Member state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    ) => (new MemberChanged(FieldText.WithFieldEmptied(field, erasable, state.Profile!)), []);
}
