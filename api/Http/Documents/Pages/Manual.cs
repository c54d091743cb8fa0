using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>A page of the manual.</summary>
/// <param name="Address">Its path on this server.</param>
/// <param name="Title">Its first heading.</param>
/// <param name="Html">Its content.</param>
internal sealed record ManualPage(string Address, string Title, string Html);

/// <summary>
/// Renders the files in the folder <c>docs</c>. Their links lead to each other's pages and pictures; a link to any
/// other file becomes plain text that names the file.
/// </summary>
internal static partial class Manual
{
    private const string Folder = "docs/";
    private const string PictureFolder = "docs/pictures/";

    /// <summary>The same anchors as in the repository.</summary>
    private static readonly MarkdownPipeline pipeline = new MarkdownPipelineBuilder()
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UsePipeTables()
        .Build();

    private static readonly Lazy<SortedDictionary<string, ManualPage>> embedded = new(() =>
        RenderPages(typeof(Manual).Assembly.GetManifestResourceNames(), it =>
            typeof(Manual).Assembly.GetManifestResourceStream(it)!
        )
    );

    /// <summary>All pages by the names of their files, such as <c>docs/api/updates.md</c>.</summary>
    public static IReadOnlyDictionary<string, ManualPage> PagesByFileName => embedded.Value;

    /// <summary>The embedded resources that are PNG pictures, each with its path on this server.</summary>
    public static IEnumerable<(string Address, string Resource)> Pictures =>
        from resource in typeof(Manual).Assembly.GetManifestResourceNames()
        where IsPicture(resource)
        select (AddressOf(resource), resource);

    /// <summary>The pages under one heading of the manual's contents, in their order.</summary>
    public static IEnumerable<ManualPage> PagesUnderHeading(string readers) =>
        from part in PagesByFileName["docs/README.md"].Html.Split("<h2")
        where part.Contains($">{readers}</h2>", StringComparison.Ordinal)
        from Match item in ContentsListLinkPattern().Matches(part)
        join page in PagesByFileName.Values on item.Groups["address"].Value equals page.Address
        select page;

    /// <summary>Renders those resources that are pages. A build on Windows has backslashes in their names.</summary>
    public static SortedDictionary<string, ManualPage> RenderPages(
        IEnumerable<string> resources,
        Func<string, Stream> open
    )
    {
        var resourceByFile = resources
            .Where(it => it.StartsWith(Folder, StringComparison.Ordinal))
            .ToDictionary(it => it.Replace('\\', '/'));
        var files = resourceByFile.Keys.ToHashSet();
        SortedDictionary<string, ManualPage> pages = new(StringComparer.Ordinal);
        foreach (var (file, resource) in resourceByFile.Where(it => !IsPicture(it.Key)))
        {
            using StreamReader reader = new(open(resource));
            var text = reader.ReadToEnd().ReplaceLineEndings("\n");
            var document = Markdown.Parse(text, pipeline);
            foreach (
                var link in document
                    .Descendants<LinkInline>()
                    .Where(it => RelativeLinkPattern().IsMatch(it.Url ?? ""))
                    .ToArray()
            )
            {
                RewriteLink(link, file, files);
            }

            pages[file] = new(
                AddressOf(file),
                TitlePattern().Match(text).Groups["title"].Value,
                document.ToHtml(pipeline)
            );
        }

        return pages;
    }

    private static void RewriteLink(LinkInline link, string from, HashSet<string> files)
    {
        Uri to = new(new Uri($"file:///{from}"), link.Url);
        var file = to.AbsolutePath[1..];
        if (files.Contains(file))
        {
            link.Url = AddressOf(file) + to.Fragment;
            return;
        }

        var namesFile = link.Descendants<CodeInline>().Any(it => it.Content == file);
        if (!namesFile)
        {
            link.AppendChild(new LiteralInline(" ("));
            link.AppendChild(new CodeInline(file));
            link.AppendChild(new LiteralInline(")"));
        }

        link.ReplaceBy(new ContainerInline());
    }

    private static bool IsPicture(string file) => file.StartsWith(PictureFolder, StringComparison.Ordinal);

    /// <summary>A page's address has no extension, and a README has the address of its folder.</summary>
    private static string AddressOf(string file)
    {
        var path = IsPicture(file) ? file : file[..^".md".Length];
        return $"/docs/manual/{path[Folder.Length..]}".Replace("/README", "", StringComparison.Ordinal);
    }

    [GeneratedRegex("""<li><a href="(?<address>[^"]+)">""")]
    private static partial Regex ContentsListLinkPattern();

    /// <summary>Neither a complete URL nor a path of the server, nor a place on the same page.</summary>
    [GeneratedRegex(@"^(?![/#]|[a-z]+:)")]
    private static partial Regex RelativeLinkPattern();

    [GeneratedRegex(@"^# (?<title>.+)$", RegexOptions.Multiline)]
    private static partial Regex TitlePattern();
}
