using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Site;

/// <summary>Follows the links of English pages, and finds Norwegian that is not marked as such.</summary>
internal static partial class EnglishCrawl
{
    /// <summary>Opens pages in the visitor's browser, and returns the address of each while it is open.</summary>
    /// <param name="visitor">The browser.</param>
    /// <param name="ofEachKind">How many pages to open whose addresses differ only in ids and values.</param>
    /// <param name="first">Where to begin. A crawl of the desk stays below the first address.</param>
    public static async IAsyncEnumerable<string> Pages(Visitor visitor, int ofEachKind, params string[] first)
    {
        Queue<string> next = new(first);
        HashSet<string> seen = [.. first];
        Dictionary<string, int> opened = [];
        var isOfSite = first[0].StartsWith("/en", StringComparison.Ordinal);
        while (next.TryDequeue(out var address))
        {
            HttpRequestMessage request = new(HttpMethod.Get, address) { Headers = { { "Accept", "text/html" } } };
            await visitor.Send(request);
            yield return address;

            var links = visitor.Page.QuerySelectorAll("a[href^='/']:not([rel=alternate], [download])");
            foreach (
                var link in links
                    .Select(it => it.GetAttribute("href")!.Split('#')[0])
                    .Where(it => !Document().IsMatch(it) && seen.Add(it))
            )
            {
                var kind = Variable().Replace(link, "");
                opened[kind] = opened.GetValueOrDefault(kind) + 1;
                if (opened[kind] <= ofEachKind && (isOfSite || link.StartsWith(first[0], StringComparison.Ordinal)))
                {
                    next.Enqueue(link);
                }
            }
        }
    }

    /// <summary>
    /// The texts and labels that a screen reader would read as English, and that have Norwegian words or times.
    /// </summary>
    /// <param name="names">Names of organisations and places, which are the same in every language.</param>
    public static IEnumerable<string> NorwegianIn(IDocument page, IEnumerable<string> names) =>
        from element in page.QuerySelectorAll("body, body *:not(script, style, textarea)")
        where element.Closest("[lang]")?.GetAttribute("lang") == "en"
        let labels = element.Attributes.Where(it =>
            it.Name is "aria-label" or "placeholder" or "data-editor" or "data-states"
        )
        from text in element.ChildNodes.OfType<IText>().Select(it => it.Data).Concat(labels.Select(it => it.Value))
        where
            Norwegian()
                .IsMatch(
                    names.Aggregate(Quotation().Replace(text, ""), (rest, name) =>
                        rest.Replace(name, "", StringComparison.Ordinal)
                    )
                )
        select text.Trim();

    [GeneratedRegex(
        @"[«»]|\b\p{Ll}*[æøå]|\b\d\d?\.\d\d?–|\b(?i:og|til|fra|av|med|som|det|er|ikke|har|kan|deg|du|vi|dere|eller|kl|alle|ingen|nei|ja|nye?|hver|uke"
            + @"|lagre|navn|sted|stengt|åpen|åpent|kurs|tilbud|svar|(man|tirs|ons|tors|fre)?dag|januar|februar|mars|mai|juni|juli|oktober|desember)\b"
    )]
    private static partial Regex Norwegian();

    [GeneratedRegex(@"‘[^’]*’|https?://\S+|\S+\.pdf")]
    private static partial Regex Quotation();

    [GeneratedRegex(@"^/(v1|docs|dashboard|problems)|/(filer|brev)|\.(?!html)[a-z]+(\?|$)")]
    private static partial Regex Document();

    [GeneratedRegex(
        @"[^/]*\b[a-z]{3}-[0-9a-z]{12,}|=[^&]*|\d+|(?<=/(desk|sentre|nettverk|centres|networks|topics)/)[^/]+"
    )]
    private static partial Regex Variable();
}
