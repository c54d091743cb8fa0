using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Centres;

/// <summary>The SQL that updates the read model, in the transaction that records an event of a centre.</summary>
internal static class CentreRows
{
    public static List<Statement> StatementsFor(AppliedEvent<Centre, CentreEvent> applied)
    {
        var id = applied.Id;
        var before = applied.Before.Profile;
        var after = applied.After.Profile!;
        List<Statement> rows = [];
        if (applied.Change is CentreCreated)
        {
            rows.Add(Organisations.ReserveIdStatement(id, "centre"));
        }

        rows.Add(UpsertCentreStatement(id, applied.Version, after, applied.After.Closing));
        if (applied.Change is not CentreRedacted)
        {
            rows.Add(
                PublicChanges.InsertPublicChangeStatement(
                    applied.Change is CentreCreated ? "centre.created" : "centre.changed",
                    "centre",
                    id,
                    applied.Version,
                    applied.At
                )
            );
        }

        rows.AddRange(
            PictureUses.StatementsFor(
                "centre",
                id,
                PictureAndAudienceOf(applied.Before),
                PictureAndAudienceOf(applied.After)
            )
        );
        rows.AddRange(FormerRegions.RowsForChange(id, before?.Region, after.Region));
        rows.AddRange(Logos.LogoUseStatements("centre", id, before?.Logo, after.Logo));

        var documentBefore = SearchDocumentOf(id, applied.Before);
        var documentAfter = SearchDocumentOf(id, applied.After);
        rows.AddRange(SearchDocument.IndexStatementsForChange($"centre/o:{id}", id, documentBefore, documentAfter));
        return rows;
    }

    private static Statement UpsertCentreStatement(
        string id,
        long version,
        CentreProfile profile,
        CentreClosing? closing
    )
    {
        var profileJson = JournalJson.Write(profile);
        var closingJson = closing is null ? null : JournalJson.Write(closing);
        return Statement.Of(
            $"""
            INSERT INTO centre_row (id, version, kind, region, profile, closing)
            VALUES ({id}, {version}, {profile.Kind.LowerCaseName()}, {profile.Region}, {profileJson}, {closingJson})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, region = excluded.region,
              profile = excluded.profile, closing = excluded.closing
            """
        );
    }

    private static SearchDocument? SearchDocumentOf(string id, Centre centre)
    {
        if (centre is not { Profile: { } profile, Closing: null })
        {
            return null;
        }

        var text = string.Join(" · ", CentreProfileFields.All.Searched(profile, CentreProfileFields.Name));
        return new()
        {
            Kind = ThingKind.Centre,
            Texts = [new(Language: null, Hash: null, profile.Name, text)],
            Centres = [new(id)],
        };
    }

    private static (PictureId?, PictureAudience) PictureAndAudienceOf(Centre centre) =>
        (centre.Profile?.Picture, PictureAudience.Everybody);
}
