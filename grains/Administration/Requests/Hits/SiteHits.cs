using NetworkBackend.CrisisHelp;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Pages;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in what the site shows permanently: offerings, static pages and help words.</summary>
internal static class SiteHits
{
    public static async IAsyncEnumerable<TextHit> FindInOfferings(TextSearch search)
    {
        var own = search.Organisation.Value;
        var all = await search.QueryIds($"SELECT id FROM offering_row WHERE owner = {own} ORDER BY id");
        var stored = await search.FindStoredTextsWithTerm("offering/v:", all);
        var inTownOrTags = await search.QueryIdsWithTermInJson(
            $"SELECT id, facts AS json FROM offering_row WHERE owner = {own}"
        );
        foreach (var id in stored.Select(it => it.Key).Union(inTownOrTags))
        {
            var grain = search.Grains.Offering(new(id));
            if ((await grain.Get(search.By, search.Cancellation)).Value is not { } offering)
            {
                continue;
            }

            var seen = await grain.Get(Caller.Public, search.Cancellation);
            var title = offering.Facts.Texts.FirstOrDefault()?.Title ?? "";
            Passages passages = new(OfferingFactsFields.All.Values(offering.Facts))
            {
                PublicTexts = seen.Succeeded ? OfferingFactsFields.All.Values(seen.Value.Facts) : [],
            };
            foreach (var hit in search.HitsIn(new(TextHitKind.Offering, id, title, Excerpts: []), passages))
            {
                yield return hit;
            }
        }
    }

    /// <summary>The coordinators of the national network edit the shared pages, and those of every centre.</summary>
    public static async IAsyncEnumerable<TextHit> FindInPages(TextSearch search)
    {
        var mayEditAll = await search.Grains.PageQueries.CanEditAll(search.By, search.Cancellation);
        var editable = await search.QueryIds(
            $"SELECT DISTINCT page_id AS id FROM page_text WHERE {mayEditAll} OR centre = {search.Organisation.Value}"
        );
        foreach (var rows in await search.FindStoredTextsWithTerm("page/g:", editable))
        {
            var grain = search.Grains.Page(new PageId(rows.Key));
            if ((await grain.GetIncludingHidden(search.By, search.Cancellation)).Value is not { } page)
            {
                continue;
            }

            TextHit baseHit = new(TextHitKind.Page, rows.Key, page.Texts.FirstOrDefault()?.Title ?? "", Excerpts: []);
            Passages passages = new(Passages.ExtractFromUpdateTexts(page.Texts))
            {
                EarlierTexts = rows.Select(it => Passages.JoinTitleAndBody(it.Title, it.Body)),
                PublicTexts = Passages.ExtractFromUpdateTexts(page.IsHidden ? [] : page.Texts),
            };
            foreach (var hit in search.HitsIn(baseHit, passages))
            {
                yield return hit;
            }
        }
    }

    public static async IAsyncEnumerable<TextHit> FindInPageAddresses(TextSearch search)
    {
        var mayEditAll = await search.Grains.PageQueries.CanEditAll(search.By, search.Cancellation);
        var addresses = await search.Query(
            $"""
            SELECT DISTINCT p.page_id AS id, p.centre AS centre, COALESCE(s.slug, p.page_id) AS slug
            FROM page_text p LEFT JOIN page_slug s ON s.page_id = p.page_id
            WHERE {mayEditAll} OR p.centre = {search.Organisation.Value}
            """,
            row => (Id: new PageId(row.Text("id")), Words: ReadChosenPartOfSlug(row))
        );
        var spellings = search.Term.ListSpellingsInSlugs().ToList();
        foreach (var (id, words) in addresses)
        {
            if (spellings.Find(it => it.OccursIn(words)) is not { } spelling)
            {
                continue;
            }

            var page = (await search.Grains.Page(id).GetIncludingHidden(search.By, search.Cancellation)).Value;
            if (page is null || PageId.Fixed.Contains(id))
            {
                continue;
            }

            var title = page.Texts.FirstOrDefault()?.Title ?? "";
            Passages passages = new([words]) { PublicTexts = page.IsHidden ? [] : [words] };
            var respelt = search with { Term = spelling };
            foreach (var hit in respelt.HitsIn(new(TextHitKind.PageAddress, id.Value, title, Excerpts: []), passages))
            {
                yield return hit;
            }
        }
    }

    /// <summary>Every centre edits the one list.</summary>
    public static async IAsyncEnumerable<TextHit> FindInHelpTexts(TextSearch search)
    {
        if (!(await search.Grains.Centre(search.Organisation).Get(search.Cancellation)).Succeeded)
        {
            yield break;
        }

        var list = await search.Grains.HelpWords.Get(search.Cancellation);
        var texts = (list.Value?.Entries ?? []).SelectMany(it => HelpEntryFields.All.Values(it));
        foreach (
            var hit in search.HitsInPublicPassages(new(TextHitKind.HelpWords, Item: "", Title: "", Excerpts: []), texts)
        )
        {
            yield return hit;
        }
    }

    /// <summary>Without the centre's id, or "Berg" would find every page of a centre in Bergen.</summary>
    private static string ReadChosenPartOfSlug(IRow row)
    {
        var slug = row.Text("slug");
        var prefix = row.TextOrNull("centre") is { } centre ? PageId.PrefixOf(new OrganisationId(centre)) : "";
        return slug.StartsWith(prefix, StringComparison.Ordinal) ? slug[prefix.Length..] : slug;
    }
}
