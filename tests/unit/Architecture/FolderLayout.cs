using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

public class FolderLayout
{
    private static readonly string[] testProjects = ["tests/unit", "tests/integration", "tests/system"];

    /// <summary>Here a concept can have a subfolder for each subject, which keeps the concept's namespace.</summary>
    private static readonly string[] projectsWithSubjects = ["grains", "grains.interfaces"];

    [Theory]
    [InlineData("grains")]
    [InlineData("grains.interfaces")]
    [InlineData("api", "Desk", "Http", "Site", "Start")]
    [InlineData("web/Desk")]
    public void every_top_level_folder_is_an_area_or_a_hosting_folder(string project, params string[] hosting)
    {
        var folders = Repository.SourceFiles(project).Where(it => it.Contains('/')).Select(it => it.Split('/')[0]);

        Assert.Empty(folders.Except(Areas.All).Except(hosting));
    }

    [Fact]
    public void a_concept_is_in_the_same_area_in_every_project()
    {
        var concepts = Concepts.All.Select(it => it.Namespace!["NetworkBackend.".Length..]).Distinct().ToList();

        Assert.Contains("Updates", concepts);
        Assert.All(concepts, concept =>
        {
            var area = Assert.Single(AreasOf("grains", concept));
            Assert.Equal([area], AreasOf("grains.interfaces", concept));
            Assert.Equal([area], testProjects.SelectMany(it => AreasOf(it, concept)).Distinct());

            // Requests and external calendars have pages at the desk, and no operation.
            Assert.Equal(concept is "Requests" or "ExternalCalendars" ? [] : [area], AreasOf("api", concept));
        });
    }

    [Theory]
    [InlineData("grains", "NetworkBackend")]
    [InlineData("grains.interfaces", "NetworkBackend")]
    [InlineData("api", "NetworkBackend.Api")]
    [InlineData("web/Desk", "NetworkBackend.Web.Desk")]
    [InlineData("tests/shared", "NetworkBackend.Tests")]
    [InlineData("tests/unit", "NetworkBackend.Tests")]
    [InlineData("tests/integration", "NetworkBackend.Tests")]
    [InlineData("tests/system", "NetworkBackend.Tests")]
    public void a_namespace_matches_its_folder_path_without_the_area(string project, string root) =>
        Assert.Empty(
            from file in Declarations(project)
            let inArea = Areas.All.Contains(file.Folders.FirstOrDefault())
            where file.Namespace != NamespaceOf(root, file.Folders.Skip(inArea ? 1 : 0))
            let isSharedService = project == "grains" && file.Folders is ["Shared", ..]
            where !isSharedService || file.Namespace != NamespaceOf(root, file.Folders)
            let isSubjectOfConcept = inArea && file.Folders.Length == 3 && projectsWithSubjects.Contains(project)
            where !isSubjectOfConcept || file.Namespace != NamespaceOf(root, [file.Folders[1]])
            select file.Path
        );

    [Theory]
    [InlineData("grains/Activities/Activities")]
    [InlineData("grains/Consultations/Consultations")]
    [InlineData("grains/News/Updates")]
    public void a_large_concept_has_no_folder_with_more_than_24_files(string concept)
    {
        var folders = Repository.SourceFiles(concept).CountBy(it => Path.GetDirectoryName(it)!);

        Assert.DoesNotContain(folders, it => it.Value > 24);
    }

    [Theory]
    [InlineData("silo", "NetworkBackend.Silo")]
    [InlineData("web/Site", "NetworkBackend.Web")]
    [InlineData("lib/html", "NetworkBackend.Html")]
    [InlineData("lib/offering-lists", "NetworkBackend.Lists")]
    [InlineData("lib/places", "NetworkBackend.Places")]
    [InlineData("lib/formats", "NetworkBackend.Formats")]
    public void a_namespace_matches_its_folder_path_in_projects_without_areas(string folder, string root) =>
        Assert.Empty(
            from file in Declarations(folder)
            where file.Namespace != NamespaceOf(root, file.Folders)
            select file.Path
        );

    private static IEnumerable<string> AreasOf(string project, string concept) =>
        Areas.FoldersOf(project, concept).Select(it => Directory.GetParent(it)!.Name);

    private static string NamespaceOf(string root, IEnumerable<string> folders) =>
        string.Join('.', folders.Prepend(root));

    private static IEnumerable<(string Path, string[] Folders, string Namespace)> Declarations(string folder) =>
        from path in Repository.SourceFiles(folder)
        let lines = File.ReadLines(Path.Combine(Repository.Root, folder, path))
        from line in lines.Where(it => it.StartsWith("namespace ", StringComparison.Ordinal)).Take(1)
        select (path, path.Split('/')[..^1], line["namespace ".Length..^1]);
}
