using System.Collections.Frozen;
using System.IO.Compression;
using System.Text;
using NetworkBackend.Api.Http.Conditionals;
using MenuGroup = (string Name, System.Collections.Generic.IReadOnlyList<(string Address, string Name)> Pages);

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>All pages under <c>/docs</c>, rendered once from the OpenAPI document and the manual.</summary>
internal sealed class DocumentationPages(DocumentEndpoint description, Examples examples, ReferenceTexts texts)
    : ISingleton
{
    private const string FrontPage = "/docs";

    private static readonly string[] readers =
    [
        "Everybody",
        "Webmasters",
        "Integrators",
        "Operators",
        "Privacy",
        "Contributors",
    ];

    private readonly SharedComputation<Rendered> _rendering = new();

    /// <summary>
    /// The page at a path; null if there is none. The filter applies to the front page's list of operations.
    /// </summary>
    public async ValueTask<Representation?> FindPageByPath(
        string address,
        string filter,
        CancellationToken cancellation
    )
    {
        var rendered = await _rendering.GetOrCompute(RenderAllPages, cancellation);
        return address == FrontPage && filter.Length > 0
            ? RenderFrontPage(rendered.Chapters, DocsFrontPage.RenderFiltered(rendered.Chapters, new(filter, texts)))
            : rendered.Pages.GetValueOrDefault(address);
    }

    private async Task<Rendered> RenderAllPages()
    {
        var document = await description.GetParsedDocument(CancellationToken.None);
        var chapters = Chapter.ReadAllFromOpenApi(document, texts.Parts);
        ReferenceObjects objects = new(document, chapters);
        FieldTable fields = new(document, objects);
        CallExample calls = new(fields, examples, texts);
        var mainJobs = new MainJobsSection(chapters, calls, texts).Render();
        Dictionary<string, Representation> pages = new(StringComparer.Ordinal)
        {
            [FrontPage] = RenderFrontPage(chapters, DocsFrontPage.Render(chapters, mainJobs)),
            ["/docs/style.css"] = ToRepresentation(ReadEmbeddedResource("style.css"), "text/css; charset=utf-8"),
        };
        foreach (var (address, resource) in Manual.Pictures)
        {
            pages[address] = ToRepresentation(ReadEmbeddedResource(resource), "image/png");
        }

        OperationLinks links = new(chapters);
        MenuGroup[] manualMenu =
        [
            .. readers.Select(it =>
                (it, Manual.PagesUnderHeading(it).Select(page => (page.Address, page.Title)).ToArray())
            ),
        ];
        foreach (var (address, title, html) in Manual.PagesByFileName.Values)
        {
            pages[address] = RenderPage(
                address,
                title,
                $"<div class=\"guide\">{links.LinkRequestMentionsToReference(html)}</div>",
                manualMenu
            );
        }

        SharedHeadersAndErrorsPage common = new(chapters, fields);
        pages[SharedHeadersAndErrorsPage.Address] = RenderPage(
            SharedHeadersAndErrorsPage.Address,
            SharedHeadersAndErrorsPage.Title,
            common.Render(),
            MenuOf(chapters)
        );

        ReferencePage reference = new(fields, objects, common, calls);
        foreach (var chapter in chapters)
        {
            Chapter[] parts = [.. chapters.Where(it => it.Tag == chapter.Name && it.Name != chapter.Name)];
            pages[chapter.Address] = RenderPage(
                chapter.Address,
                chapter.Name,
                reference.Render(chapter, parts),
                MenuOf(chapters)
            );
        }

        return new(chapters, pages.ToFrozenDictionary(StringComparer.Ordinal));
    }

    private static Representation RenderFrontPage(IReadOnlyList<Chapter> chapters, string main) =>
        RenderPage(FrontPage, "Recovery network API", main, MenuOf(chapters));

    private static MenuGroup[] MenuOf(IReadOnlyList<Chapter> chapters) =>
        [.. chapters.GroupBy(it => it.Group, it => (it.Address, it.Name)).Select(it => (it.Key, it.ToArray()))];

    private static Representation RenderPage(string address, string title, string main, MenuGroup[] menu)
    {
        var html = DocsLayout.RenderPage(title, main, address, [DocsLayout.FirstMenuGroup, .. menu]);
        return ToRepresentation(Encoding.UTF8.GetBytes(html), "text/html; charset=utf-8");
    }

    private static Representation ToRepresentation(byte[] bytes, string mediaType) =>
        new(bytes, mediaType, EntityTag.Of(bytes), CompressionLevel.Optimal);

    private static byte[] ReadEmbeddedResource(string name)
    {
        using var resource = typeof(DocumentationPages).Assembly.GetManifestResourceStream(name)!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    private sealed record Rendered(IReadOnlyList<Chapter> Chapters, FrozenDictionary<string, Representation> Pages);
}
