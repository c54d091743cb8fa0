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

    public string Act(string id, MemberEvent change) =>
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

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Member, MemberEvent> it) => [new(it.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Member, MemberEvent> it) =>
        [
            .. it.Change is MemberCreated ? [Organisations.Take(it.Id, "member")] : ImmutableArray<Statement>.Empty,
            .. it.Before.Profile?.OrganisationNumber != it.After.Profile!.OrganisationNumber ? Number(it) : [],
            Statement.Of(
                $"""
                INSERT INTO member_row (id, version, kind, profile, name_key)
                VALUES ({it.Id}, {it.Version}, {it.After.Profile.Kind}, {JournalJson.Write(it.After.Profile)},
                  {NetworkNames.KeyOf(it.After.Profile.Name)})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, profile = excluded.profile,
                  name_key = excluded.name_key
                """
            ),
            .. it.Before.Profile is { Kind: var kind } && kind != it.After.Profile.Kind
                ? NetworkCounts.IsOfKind(it.Id, kind, it.After.Profile.Kind)
                : [],
            .. Logos.Rows(Name, it.Id, it.Before.Profile?.Logo, it.After.Profile?.Logo),
            .. it.Change is MemberRedacted
                ? ImmutableArray<Statement>.Empty
                :
                [
                    PublicChanges.Of(
                        it.Change is MemberCreated ? "member.created" : "member.changed",
                        Name,
                        it.Id,
                        it.Version,
                        it.At
                    ),
                ],
        ];

    private static IEnumerable<Statement> Number(AppliedEvent<Member, MemberEvent> it) =>
        [
            Statement.Of($"DELETE FROM organisation_number WHERE organisation = {it.Id}"),
            .. it.After.Profile!.OrganisationNumber is not { } number
                ? ImmutableArray<Statement>.Empty
                :
                [
                    Statement.Of(
                        $"INSERT INTO organisation_number (number, organisation) VALUES ({number}, {it.Id}) ON CONFLICT (number) DO NOTHING",
                        "member.number_taken"
                    ),
                ],
        ];
}
