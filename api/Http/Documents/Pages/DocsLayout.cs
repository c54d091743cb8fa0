using System.Net;
using System.Text;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The frame of every page.</summary>
internal static class DocsLayout
{
    /// <summary>The first group of every menu.</summary>
    public static (string Group, IReadOnlyList<(string Address, string Name)> Pages) FirstMenuGroup { get; } =
        ("Documentation", [("/docs", "API reference"), ("/docs/manual", "Manual"), ("/problems", "Errors")]);

    /// <summary>Renders a whole page.</summary>
    /// <param name="title">The title, as text.</param>
    /// <param name="main">The content, as HTML.</param>
    /// <param name="address">The path of the page.</param>
    /// <param name="ways">The links of the menu, in groups.</param>
    public static string RenderPage(
        string title,
        string main,
        string address,
        IReadOnlyList<(string Group, IReadOnlyList<(string Address, string Name)> Pages)> ways
    )
    {
        StringBuilder links = new();
        foreach (var (group, pages) in ways)
        {
            links.Append("<h2>").Append(group).Append("</h2><ul>");
            foreach (var (to, name) in pages)
            {
                links
                    .Append("<li><a href=\"")
                    .Append(to)
                    .Append(to == address ? "\" aria-current=\"page\">" : "\">")
                    .Append(WebUtility.HtmlEncode(name))
                    .Append("</a></li>");
            }

            links.Append("</ul>");
        }

        // On a narrow screen the menu follows the page, and a link at the top leads to it.
        return $"""
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>{WebUtility.HtmlEncode(title)}</title>
            <link rel="stylesheet" href="/docs/style.css">
            <link rel="service-desc" type="application/json" href="/openapi/v1.json">
            </head>
            <body>
            <a class="skip" href="#main">Skip to content</a>
            <header><a href="/docs">Recovery network <b>API</b></a><a class="menu" href="#ways">Contents</a></header>
            <div class="frame">
            <main id="main">
            {main}
            </main>
            <nav id="ways" aria-label="Contents">
            {links}
            </nav>
            </div>
            </body>
            </html>

            """;
    }

    /// <summary>HTML that shows when its title is pressed; nothing if there is none.</summary>
    public static string RenderCollapsible(string title, string html) =>
        html.Length == 0 ? "" : $"<details><summary>{WebUtility.HtmlEncode(title)}</summary>\n{html}</details>\n";

    /// <summary>Text as HTML, with backticks as code.</summary>
    public static string RenderTextWithCodeSpans(string text) =>
        string.Concat(
            WebUtility.HtmlEncode(text).Split('`').Select((part, i) => i % 2 == 0 ? part : $"<code>{part}</code>")
        );
}
