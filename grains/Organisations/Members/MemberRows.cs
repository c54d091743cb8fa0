using NetworkBackend.Changes;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Members;

/// <summary>The SQL that updates the read model, in the transaction that records an event of a member.</summary>
internal static class MemberRows
{
    public static List<Statement> StatementsFor(AppliedEvent<Member, MemberEvent> applied)
    {
        var id = applied.Id;
        var before = applied.Before.Profile;
        var after = applied.After.Profile!;
        List<Statement> rows = [];
        if (applied.Change is MemberCreated)
        {
            rows.Add(Organisations.ReserveIdStatement(id, "member"));
        }

        if (before?.OrganisationNumber != after.OrganisationNumber)
        {
            rows.AddRange(ReplaceOrganisationNumberStatements(id, after.OrganisationNumber));
        }

        rows.Add(UpsertMemberStatement(id, applied.Version, after));
        if (before is not null && before.Kind != after.Kind)
        {
            rows.AddRange(NetworkCounts.KindChangeStatements(id, before.Kind, after.Kind));
        }

        rows.AddRange(Logos.LogoUseStatements("member", id, before?.Logo, after.Logo));
        if (applied.Change is not MemberRedacted)
        {
            rows.Add(
                PublicChanges.InsertPublicChangeStatement(
                    applied.Change is MemberCreated ? "member.created" : "member.changed",
                    "member",
                    id,
                    applied.Version,
                    applied.At
                )
            );
        }

        return rows;
    }

    private static Statement UpsertMemberStatement(string id, long version, MemberProfile profile) =>
        Statement.Of(
            $"""
            INSERT INTO member_row (id, version, kind, profile, name_key)
            VALUES ({id}, {version}, {profile.Kind}, {JournalJson.Write(profile)}, {NetworkNames.ComparisonKeyOf(
                profile.Name
            )})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, profile = excluded.profile,
              name_key = excluded.name_key
            """
        );

    /// <summary>Refuses the whole command if another member has the organisation number.</summary>
    private static IEnumerable<Statement> ReplaceOrganisationNumberStatements(string id, string? number)
    {
        yield return Statement.Of($"DELETE FROM organisation_number WHERE organisation = {id}");
        if (number is not null)
        {
            yield return Statement.Of(
                $"INSERT INTO organisation_number (number, organisation) VALUES ({number}, {id}) ON CONFLICT (number) DO NOTHING",
                "member.number_taken"
            );
        }
    }
}
