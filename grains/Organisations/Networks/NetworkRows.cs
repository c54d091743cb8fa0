using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

/// <summary>The SQL that updates the read model, in the transaction that records an event of a network.</summary>
internal static class NetworkRows
{
    public static List<Statement> StatementsFor(AppliedEvent<Network, NetworkEvent> applied)
    {
        var id = applied.Id;
        var before = applied.Before.Profile;
        var after = applied.After.Profile!;
        List<Statement> rows = [UpsertNetworkStatement(id, applied.Version, after)];
        if (applied.Change is not NetworkRedacted)
        {
            rows.Add(
                PublicChanges.InsertPublicChangeStatement(
                    applied.Change is NetworkCreated ? "network.created" : "network.changed",
                    "network",
                    id,
                    applied.Version,
                    applied.At
                )
            );
        }

        rows.AddRange(Logos.LogoUseStatements("network", id, before?.Logo, after.Logo));

        var documentBefore = SearchDocumentOf(id, applied.Before);
        var documentAfter = SearchDocumentOf(id, applied.After);
        rows.AddRange(SearchDocument.IndexStatementsForChange($"network/n:{id}", id, documentBefore, documentAfter));
        return rows;
    }

    private static Statement UpsertNetworkStatement(string id, long version, NetworkProfile profile)
    {
        var nameKey = NetworkNames.ComparisonKeyOf(profile.Name);
        return Statement.Of(
            $"""
            INSERT INTO network_row (id, version, profile, name_key, kind)
            VALUES ({id}, {version}, {JournalJson.Write(profile)}, {nameKey}, {profile.Kind.LowerCaseName()})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, profile = excluded.profile,
              name_key = excluded.name_key, kind = excluded.kind
            """
        );
    }

    private static SearchDocument? SearchDocumentOf(string id, Network network)
    {
        if (network.Profile is not { } profile)
        {
            return null;
        }

        var text = string.Join(" · ", NetworkProfileFields.All.Searched(profile, NetworkProfileFields.Name));
        return new()
        {
            Kind = ThingKind.Network,
            Texts = [new(Language: null, Hash: null, profile.Name, text)],
            Networks = [new(id)],
        };
    }
}
