using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Documentation;

/// <summary>The two pages from which <c>deploy/release.sh</c> takes the notes of each version.</summary>
public class TheReleaseNotes
{
    /// <summary>A folder with four numbers is of a commit between two releases, which has no notes.</summary>
    private static readonly string[] released =
    [
        .. new DirectoryInfo(Path.Combine(Repository.Root, "tests", "Releases"))
            .GetDirectories()
            .Select(it => it.Name)
            .Where(it => it.Split('.').Length == 3),
    ];

    private static readonly (string Version, string Text)[] notes =
    [
        .. ReadNotes("releases.md"),
        .. ReadNotes("earlier-releases.md"),
    ];

    [Fact]
    public void every_release_has_its_notes_on_exactly_one_page() =>
        Assert.All(released, version => Assert.Single(notes, it => it.Version == version));

    [Fact]
    public void a_version_is_marked_as_unreleased_until_its_golden_files_exist()
    {
        var unreleased = notes.Select(it => it.Version).Except(released);
        var marked = notes.Where(it =>
            it.Text.StartsWith("This version is not released yet.\n\n", StringComparison.Ordinal)
        );

        Assert.Equal(unreleased, marked.Select(it => it.Version));
    }

    private static IEnumerable<(string Version, string Text)> ReadNotes(string page) =>
        from section in File.ReadAllText(Path.Combine(Repository.Root, "docs", page)).Split("\n## ")
        where char.IsAsciiDigit(section[0])
        let parts = section.Split("\n\n", count: 2)
        select (parts[0], parts[1]);
}
