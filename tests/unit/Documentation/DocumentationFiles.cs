using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Documents.Pages;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Documentation;

/// <summary>README.md and the pages in docs name only what exists.</summary>
[Trait("Size", "rest")]
public partial class DocumentationFiles
{
    private static readonly string[] sources =
    [
        "api",
        "deploy",
        "grains",
        "grains.interfaces",
        "lib",
        "silo",
        "tests",
        "web",
    ];
    private static readonly string[] foldersWithReadme =
    [
        "clients",
        "clients/dotnet",
        "clients/typescript",
        "grains",
        "grains/Shared/Removals",
        "lib/places",
        "tests",
        "tests/bench",
        "web",
    ];
    private static readonly Dictionary<string, string> pages = Directory
        .GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
        .Concat(foldersWithReadme.Select(it => Path.GetFullPath(Path.Combine(Repository.Root, it, "README.md"))))
        .Append(Path.Combine(Repository.Root, "CONTRIBUTING.md"))
        .Append(Path.Combine(Repository.Root, "README.md"))
        .Concat(Directory.GetFiles(Path.Combine(Repository.Root, "deploy"), "README.md", SearchOption.AllDirectories))
        .ToDictionary(it => it, File.ReadAllText);

    [Fact]
    public void every_link_leads_to_an_existing_page_and_heading() =>
        Assert.Empty(
            from page in pages
            from Match link in Link().Matches(Code().Replace(page.Value, ""))
            where !Exists(Path.GetDirectoryName(page.Key)!, link.Groups["to"].Value, Path.GetFileName(page.Key))
            select $"{Path.GetFileName(page.Key)}: {link.Value}"
        );

    [Fact]
    public void every_readme_below_the_root_is_linked_from_another_page()
    {
        var linkedFiles =
            from page in pages
            from Match link in Link().Matches(page.Value)
            let path = link.Groups["to"].Value.Split('#')[0]
            select Path.GetFullPath(Path.Combine(Path.GetDirectoryName(page.Key)!, path));
        var readmes = pages.Keys.Where(it => Path.GetFileName(it) == "README.md");

        Assert.Equal([Path.Combine(Repository.Root, "README.md")], readmes.Except(linkedFiles));
    }

    /// <summary>Migrations are left out, because a released one never changes.</summary>
    [Fact]
    public void every_page_that_source_code_refers_to_exists() =>
        Assert.Empty(
            from folder in sources
            from file in Directory.EnumerateFiles(
                Path.Combine(Repository.Root, folder),
                "*",
                SearchOption.AllDirectories
            )
            where Path.GetExtension(file) is ".cs" or ".sh" or ".yaml" or ".service" && !BuildOutput().IsMatch(file)
            from Match reference in Reference().Matches(File.ReadAllText(file))
            where !Exists(Repository.Root, reference.Value, "")
            select $"{Path.GetRelativePath(Repository.Root, file)}: {reference.Value}"
        );

    [Fact]
    public void every_source_path_in_the_docs_exists() =>
        Assert.Empty(
            from page in pages
            where Path.GetFileName(page.Key) is not "configuration.md" // Generated from the options.
            from Match path in SourcePath().Matches(page.Value)
            where !Path.Exists(Path.Combine(Repository.Root, path.Groups["path"].Value))
            select $"{Path.GetFileName(page.Key)}: {path.Value}"
        );

    [Fact]
    public void every_option_named_in_the_docs_exists()
    {
        var scripts = string.Concat(
            Directory.GetFiles(Path.Combine(Repository.Root, "deploy"), "*.sh").Select(File.ReadAllText)
        );
        var options = OptionReader
            .AllOptions.SelectMany(it => new[] { it.Switch, it.Variable })
            .ToHashSet(StringComparer.Ordinal);

        Assert.Empty(
            from page in pages
            where Path.GetFileName(page.Key) != "releases.md" // Its upgrade steps name options that are gone.
            from Match option in Option().Matches(page.Value)
            where !options.Contains(option.Value) && !scripts.Contains(option.Value, StringComparison.Ordinal)
            select $"{Path.GetFileName(page.Key)}: {option.Value}"
        );
    }

    [Fact]
    public void every_desk_label_quoted_in_the_docs_exists_in_the_desk()
    {
        var words = string.Concat(
            Directory
                .GetFiles(Path.Combine(Repository.Root, "web"), "*.cs", SearchOption.AllDirectories)
                .Where(file =>
                    file.EndsWith("Words.cs", StringComparison.Ordinal)
                    || file.EndsWith("Messages.cs", StringComparison.Ordinal)
                )
                .Select(File.ReadAllText)
        );
        Assert.Empty(
            from page in new[]
            {
                "concepts.md",
                "operate/mail.md",
                "reference/e-mails.md",
                "privacy/README.md",
                "privacy/access.md",
            }
            from Match label in Label().Matches(File.ReadAllText(Path.Combine(Repository.Root, "docs", page)))
            where !words.Contains($"\"{label.Groups["text"].Value}\"", StringComparison.Ordinal)
            select $"{page}: {label.Value}"
        );
    }

    [Fact]
    public void manual_pages_get_the_same_urls_from_windows_paths()
    {
        var text = "# Updates\r\n\r\n[Files](files.md)"u8.ToArray();

        var manual = Manual.RenderPages([@"docs/api\updates.md", @"docs/api\files.md"], _ => new MemoryStream(text));

        var page = manual["docs/api/updates.md"];
        Assert.Equal(("/docs/manual/api/updates", "Updates"), (page.Address, page.Title));
        Assert.Contains("/docs/manual/api/files", page.Html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[packages](../deploy/README.md#faults)", "packages (<code>deploy/README.md</code>)")]
    [InlineData("[the *licence*](../LICENSE).", "the <em>licence</em> (<code>LICENSE</code>).")]
    [InlineData("[`tests/README.md`](../tests/README.md)", "<code>tests/README.md</code>")]
    public void a_link_that_leaves_the_served_manual_names_its_file_once(string markdown, string html)
    {
        var manual = Manual.RenderPages(["docs/concepts.md"], _ => new MemoryStream(Encoding.UTF8.GetBytes(markdown)));

        Assert.Equal($"<p>{html}</p>\n", manual["docs/concepts.md"].Html);
    }

    /// <param name="folder">The folder that the link is relative to.</param>
    /// <param name="link">A path, a heading, or both.</param>
    /// <param name="self">The file that a heading alone is in.</param>
    private static bool Exists(string folder, string link, string self)
    {
        var (path, heading) = link.Split('#') is [var before, var after] ? (before, after) : (link, null);
        var file = Path.GetFullPath(Path.Combine(folder, path.Length == 0 ? self : path));
        return Path.Exists(file) && (heading is null || HasAnchor(file, heading));
    }

    /// <summary>A section that was moved or renamed leaves an empty element with its anchor behind.</summary>
    private static bool HasAnchor(string file, string anchor) =>
        Headings(file).Contains(anchor) || pages[file].Contains($"<a id=\"{anchor}\"></a>", StringComparison.Ordinal);

    /// <summary>The anchors that GitHub gives to the headings of a file.</summary>
    private static IEnumerable<string> Headings(string file) =>
        from Match heading in Heading().Matches(Block().Replace(pages[file], ""))
        select string.Concat(
                heading
                    .Groups["text"]
                    .Value.Trim()
                    .ToLowerInvariant()
                    .Where(it => char.IsLetterOrDigit(it) || it is ' ' or '-' or '_')
            )
            .Replace(' ', '-');

    [GeneratedRegex(@"\]\((?!https?:)(?<to>[^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"^```.*?^```|`[^`\n]*`", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Code();

    [GeneratedRegex("^```.*?^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Block();

    [GeneratedRegex("^#+ (?<text>.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"\bdocs/[\w/-]+\.md(#[\w-]+)?")]
    private static partial Regex Reference();

    [GeneratedRegex(@"`(?<path>(api|deploy|grains|grains\.interfaces|lib|silo|tests|web)/(?!secrets/)[\w./-]*)`")]
    private static partial Regex SourcePath();

    [GeneratedRegex(@"(?<=`|run\.sh .*)--[a-z][a-z-]+|NETWORK_(?!TEST_)[A-Z_]+[A-Z]")]
    private static partial Regex Option();

    [GeneratedRegex(@"(?<!\*)\*(?<text>[^*\n]+)\*(?!\*)")]
    private static partial Regex Label();

    [GeneratedRegex(@"[/\\](bin|obj|node_modules)[/\\]")]
    private static partial Regex BuildOutput();
}
