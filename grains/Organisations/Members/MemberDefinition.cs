using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Members;

internal sealed class MemberDefinition : IAggregateDefinition<Member, MemberEvent>
{
    public string Name => "member";

    public char Prefix => 'o';

    public Member Empty => Member.None;

    public ImmutableArray<string> Tables { get; } =
    ["organisation", "organisation_number", "member_row", "network_count", "change", PictureUses.Table];

    public ImmutableArray<string> Writing { get; } = ["member.created", "member.changed"];

    public EventTexts Texts { get; } = EventTexts.At([.. MemberProfileFields.All.ErasablePaths("profile")]);

    public int SnapshotForm => 1;

    public Member With(Member state, MemberEvent change) => state.With(change);

    public string AuditSentence(string id, MemberEvent change) =>
        change switch
        {
            MemberCreated => $"created the member organisation {id}",
            MemberChanged => $"changed the profile of the member organisation {id}",
            MemberRedacted => $"erased the texts of earlier profiles of the member organisation {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>The erased texts read as empty ones, so the profile is recorded anew without them.</summary>
    public IEnumerable<MemberEvent> ErasedAgain(RepeatedErasure<Member, MemberEvent> erased) =>
        [
            new MemberRedacted(erased.Hashes),
            new MemberChanged(MemberProfileFields.All.KeepOmitted(erased.Now.Profile!, stored: null)),
        ];

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Member, MemberEvent> applied) => [new(applied.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Member, MemberEvent> applied) =>
        [
            .. applied.Change is MemberCreated
                ? [Organisations.Take(applied.Id, "member")]
                : ImmutableArray<Statement>.Empty,
            .. applied.Before.Profile?.OrganisationNumber != applied.After.Profile!.OrganisationNumber
                ? Number(applied)
                : [],
            Statement.Of(
                $"""
                INSERT INTO member_row (id, version, kind, profile, name_key)
                VALUES ({applied.Id}, {applied.Version}, {applied.After.Profile.Kind}, {JournalJson.Write(
                    applied.After.Profile
                )},
                  {NetworkNames.KeyOf(applied.After.Profile.Name)})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, profile = excluded.profile,
                  name_key = excluded.name_key
                """
            ),
            .. applied.Before.Profile is { Kind: var kind } && kind != applied.After.Profile.Kind
                ? NetworkCounts.IsOfKind(applied.Id, kind, applied.After.Profile.Kind)
                : [],
            .. Logos.Rows(Name, applied.Id, applied.Before.Profile?.Logo, applied.After.Profile?.Logo),
            .. applied.Change is MemberRedacted
                ? ImmutableArray<Statement>.Empty
                :
                [
                    PublicChanges.Of(
                        applied.Change is MemberCreated ? "member.created" : "member.changed",
                        Name,
                        applied.Id,
                        applied.Version,
                        applied.At
                    ),
                ],
        ];

    private static IEnumerable<Statement> Number(AppliedEvent<Member, MemberEvent> applied) =>
        [
            Statement.Of($"DELETE FROM organisation_number WHERE organisation = {applied.Id}"),
            .. applied.After.Profile!.OrganisationNumber is not { } number
                ? ImmutableArray<Statement>.Empty
                :
                [
                    Statement.Of(
                        $"INSERT INTO organisation_number (number, organisation) VALUES ({number}, {applied.Id}) ON CONFLICT (number) DO NOTHING",
                        "member.number_taken"
                    ),
                ],
        ];
}
