using System.Collections.Frozen;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>All pages under <c>/docs</c>, rendered once from the OpenAPI document and the manual.</summary>
internal sealed class DocumentationPages(DocumentEndpoint description) : ISingleton
{
    private static readonly string[] readers = ["Everybody", "Partners", "Integrators", "Operators", "Privacy", "Contributors"];

    private volatile FrozenDictionary<string, Representation>? pages;

    /// <summary>The page at a path; null if there is none.</summary>
    public async ValueTask<Representation?> Find(string address, CancellationToken cancellation) =>
        (pages ??= Make(await description.Read(cancellation))).GetValueOrDefault(address);

    private static FrozenDictionary<string, Representation> Make(JsonElement document)
    {
        var chapters = Chapter.All(document);
        (string, IReadOnlyList<(string, string)>) start =
            ("Documentation", [("/docs", "API reference"), ("/docs/manual", "Manual"), ("/problems", "Errors")]);
        (string, IReadOnlyList<(string, string)>)[] referenceMenu =
            [start, .. chapters.GroupBy(it => it.Group, it => (it.Address, it.Name)).Select(it => (it.Key, it.ToArray()))];
        (string, IReadOnlyList<(string, string)>)[] manualMenu =
            [start, .. readers.Select(it => (it, Manual.PagesFor(it).Select(page => (page.Address, page.Title)).ToArray()))];
        Representation Page(string address, string title, string main)
        {
            var menu = address.StartsWith("/docs/manual", StringComparison.Ordinal) ? manualMenu : referenceMenu;
            return Of(Layout.Page(title, main, address, menu), "text/html; charset=utf-8");
        }

        Dictionary<string, Representation> made = new(StringComparer.Ordinal)
        {
            ["/docs"] = Page("/docs", "Recovery network API", DocsFrontPage.Of(document, chapters)),
            ["/docs/style.css"] = Of(Resource("style.css"), "text/css; charset=utf-8"),
        };
        foreach (var (address, title, html) in Manual.Pages.Values)
        {
            made[address] = Page(address, title, $"<div class=\"guide\">{html}</div>");
        }

        foreach (var chapter in chapters)
        {
            made[chapter.Address] = Page(chapter.Address, chapter.Name, new ReferencePage(document).Of(chapter));
        }

        return made.ToFrozenDictionary(StringComparer.Ordinal);
    }

    private static Representation Of(string text, string mediaType)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        return new(bytes, mediaType, EntityTag.Of(bytes), CompressionLevel.Optimal);
    }

    private static string Resource(string name)
    {
        using StreamReader reader = new(typeof(DocumentationPages).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
