using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Documentation;

/// <summary>The page from which <c>deploy/release.sh</c> takes a version's news. No other page has history.</summary>
public partial class TheReleaseNotes
{
    private static readonly string releasePage = Path.Combine(Repository.Root, "docs", "releases.md");

    /// <summary>A folder with four numbers is of a commit between two releases, which has no notes.</summary>
    private static readonly Version[] released =
    [
        .. new DirectoryInfo(Path.Combine(Repository.Root, "tests", "Releases"))
            .GetDirectories()
            .Select(it => it.Name)
            .Where(it => it.Split('.').Length == 3)
            .Select(Version.Parse),
    ];

    private static readonly (Version Version, string Text)[] news =
    [
        .. from section in File.ReadAllText(releasePage).Split("\n## ")
        where char.IsAsciiDigit(section[0])
        let parts = section.Split("\n\n", count: 2)
        select (Version.Parse(parts[0]), parts[1]),
    ];

    [Fact]
    public void the_page_has_only_the_news_of_the_newest_version()
    {
        var (version, _) = Assert.Single(news);

        Assert.DoesNotContain(released, it => it > version);
    }

    [Fact]
    public void a_version_is_marked_as_unreleased_until_its_golden_files_exist()
    {
        var unreleased = news.Select(it => it.Version).Except(released);
        var marked = news.Where(it =>
            it.Text.StartsWith("This version is not released yet.\n\n", StringComparison.Ordinal)
        );

        Assert.Equal(unreleased, marked.Select(it => it.Version));
    }

    [Fact]
    public void no_other_page_of_the_manual_names_a_release()
    {
        var versions = released.Concat(news.Select(it => it.Version)).ToHashSet();
        var manual = Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories);
        var guides = Directory.GetFiles(Path.Combine(Repository.Root, "deploy"), "*.md", SearchOption.AllDirectories);

        Assert.Empty(
            from page in manual.Concat(guides)
            where page != releasePage
            from Match number in VersionNumber().Matches(File.ReadAllText(page))
            where versions.Contains(Version.Parse(number.Value))
            select $"{Path.GetRelativePath(Repository.Root, page)}: {number.Value}"
        );
    }

    /// <summary>Three numbers that are no part of an IP address.</summary>
    [GeneratedRegex(@"(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)")]
    private static partial Regex VersionNumber();
}
