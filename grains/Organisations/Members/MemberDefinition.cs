using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;

namespace NetworkBackend.Members;

/// <summary>Tells the journal how to store the events of a member, and how the audit log describes them.</summary>
internal sealed class MemberDefinition : IAggregateDefinition<Member, MemberEvent>
{
    public string GrainTypeName => "member";

    public char KeyPrefix => 'o';

    public Member InitialState => Member.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    ["organisation", "organisation_number", "member_row", "network_count", "change", PictureUses.Table];

    public ImmutableArray<string> EditEventTypes { get; } = ["member.created", "member.changed"];

    public EventTexts TextLocations { get; } =
        EventTexts.FromJsonPaths([.. MemberProfileFields.All.ErasablePaths("profile")]);

    public IErasurePlanner<Member, MemberEvent> ErasureOfEarlierVersions { get; } =
        new ProfileErasure<Member, MemberEvent>
        {
            ReplacesProfile = it => it is MemberCreated or MemberChanged,
            Redaction = (hashes, _) => new MemberRedacted(hashes),
            Pictures = it => [it.Profile?.Logo],
            ErasesPictures = it => !it.Events.IsEmpty,
        };

    public int SnapshotFormatVersion => 2;

    public Member With(Member state, MemberEvent change) => state.With(change);

    public string AuditSentence(string id, MemberEvent change) =>
        change switch
        {
            MemberCreated => $"created the member organisation {id}",
            MemberChanged => $"changed the profile of the member organisation {id}",
            MemberRedacted => $"erased the texts of earlier profiles of the member organisation {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// Repeats an erasure after a restore. Erased texts are read as empty, so the profile is recorded again without
    /// them.
    /// </summary>
    public IEnumerable<MemberEvent> RepeatedErasureEvents(RepeatedErasure<Member, MemberEvent> erased) =>
        [
            new MemberRedacted(erased.ErasedTextHashes),
            new MemberChanged(MemberProfileFields.All.KeepOmitted(erased.CurrentState.Profile!, stored: null)),
        ];

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Member, MemberEvent> applied) =>
        [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Member, MemberEvent> applied) =>
        [.. MemberRows.StatementsFor(applied)];
}
