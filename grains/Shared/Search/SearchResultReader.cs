using System.Globalization;
using NetworkBackend.Html;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Html.Reading;
using NetworkBackend.Search;
using TextsByHash = System.Collections.Generic.Dictionary<(string Stream, string Hash), (string Title, string Text)>;

namespace NetworkBackend.Shared.Search;

/// <summary>Turns rows of the index into results, with titles, snippets and warnings.</summary>
internal sealed class SearchResultReader(IReadModel readModel, IEnumerable<IConcept> concepts, ISearchWarnings warnings)
    : ISingleton
{
    /// <summary>One result for each row, in their order.</summary>
    public async Task<ImmutableArray<FoundThing>> Read(
        ImmutableArray<FoundRow> rows,
        ImmutableArray<SearchCriterion> criteria,
        string? language,
        HashSet<string> idsWithoutSnippet,
        CancellationToken cancellation
    )
    {
        var wanted = rows.SelectMany(row =>
            row.Texts.Where(it => it.Hash is not null).Select(it => (StreamOf(row), it.Hash!))
        );
        var storedTexts = await LoadStoredTexts([.. wanted], cancellation);
        Snippets snippets = new(criteria);
        List<FoundThing> hits = [];
        foreach (var row in rows)
        {
            var (shownLanguage, title, body) = ChooseText(row, storedTexts, snippets, language);
            if (row.Labels.Sections is { } sections && snippets.CountTermsIn($"{title}\n{body}") < criteria.Length)
            {
                body = await ReadBestSection(StreamOf(row), sections, snippets, cancellation) ?? body;
            }

            var snippet = snippets.BestSnippetOf(idsWithoutSnippet.Contains(row.Id) ? "" : body);
            hits.Add(ToSearchResult(row, shownLanguage, snippets.Highlight(title), snippet));
        }

        return await warnings.AddWarningsTo([.. hits], cancellation);
    }

    private async Task<TextsByHash> LoadStoredTexts(
        ImmutableArray<(string Stream, string Hash)> wanted,
        CancellationToken cancellation
    )
    {
        if (wanted.IsEmpty)
        {
            return [];
        }

        var pairs = string.Join(
            ", ",
            wanted.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"(@p{2 * i}, @p{(2 * i) + 1})"))
        );
        var found = await readModel.Query(
            new Statement(
                $"SELECT hash, stream, title, body FROM content WHERE (hash, stream) IN (VALUES {pairs}) AND NOT redacted",
                [.. wanted.SelectMany(it => new object?[] { it.Hash, it.Stream })]
            ),
            row =>
                (Stream: row.Text("stream"), Hash: row.Text("hash"), Title: row.Text("title"), Body: row.Text("body")),
            cancellation
        );
        return found.ToDictionary(it => (it.Stream, it.Hash), it => (it.Title, it.Body));
    }

    /// <summary>The plain text of the section with the most search terms; null if none has any.</summary>
    private async Task<string?> ReadBestSection(
        string stream,
        ImmutableArray<string> hashes,
        Snippets snippets,
        CancellationToken cancellation
    )
    {
        var storedTexts = await LoadStoredTexts([.. hashes.Select(it => (stream, it))], cancellation);
        var best = hashes
            .Select(it => storedTexts.GetValueOrDefault((stream, it)).Text ?? "")
            .Select(it => (Text: it, Count: snippets.CountTermsIn(it)))
            .MaxBy(it => it.Count);
        return best.Count == 0 ? null : ToExcerptText(FootnoteSyntax.SpellOut(best.Text));
    }

    private string StreamOf(FoundRow row) =>
        concepts.First(it => it.ResourceType == row.Kind.LowerCaseName()).StreamOf(row.Id);

    /// <summary>The text in the requested language, or the one with the most matches.</summary>
    private (string? Language, string Title, string Text) ChooseText(
        FoundRow row,
        TextsByHash storedTexts,
        Snippets snippets,
        string? language
    )
    {
        var texts = row
            .Texts.Select(documentText =>
            {
                if (documentText.Hash is null)
                {
                    return (documentText.Language, Title: documentText.Title!, Text: documentText.Text!);
                }

                return storedTexts.TryGetValue((StreamOf(row), documentText.Hash), out var text)
                    ? (documentText.Language, text.Title, Text: ToExcerptText(text.Text))
                    : (documentText.Language, Title: "", Text: "");
            })
            .ToArray();
        return texts is [var only]
            ? only
            : texts
                .OrderByDescending(it => it.Language == language)
                .ThenByDescending(it => snippets.CountTermsIn($"{it.Title}\n{it.Text}"))
                .First();
    }

    /// <summary>The newest texts answer many searches, and rendering them would take a quarter of each.</summary>
    private static string ToExcerptText(string markdown) =>
        PlainTextRenderer.RenderUntilStruckOut(RenderedHtmlCache.GetOrRender(markdown)).Trim();

    private static FoundThing ToSearchResult(FoundRow row, string? language, MarkedText title, MarkedText snippet) =>
        new(
            row.Kind,
            row.Id,
            row.Dated,
            language,
            title,
            snippet,
            row.Labels.Centres,
            row.Labels.Networks,
            row.Labels.Topics,
            row.Cursor
        )
        {
            Members = row.Labels.Members ?? [],
        };
}
