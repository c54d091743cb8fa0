using System.Xml.Linq;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

public class TheProjects
{
    /// <summary>
    /// Without <c>artifacts</c>, where the test of the installation keeps a whole Debian with links that lead outside.
    /// </summary>
    private static readonly IReadOnlyList<string> files =
    [
        .. from folder in Directory.EnumerateDirectories(Repository.Root)
        where Path.GetFileName(folder) != "artifacts"
        from file in Directory.EnumerateFiles(folder, "*.csproj", SearchOption.AllDirectories)
        select Path.GetRelativePath(Repository.Root, file),
    ];

    [Fact]
    public void no_project_file_sets_its_own_package_version() =>
        Assert.Empty(
            files.SelectMany(file =>
                VersionsIn(XDocument.Load(Path.Combine(Repository.Root, file))).Select(it => $"{file}: {it}")
            )
        );

    [Fact]
    public void every_project_is_in_the_solution_file() =>
        Assert.Empty(MissingIn(File.ReadAllText(Path.Combine(Repository.Root, "NetworkBackend.sln")), files));

    [Fact]
    public void the_checks_detect_a_missing_project_and_a_local_package_version()
    {
        Assert.Contains(Path.Combine("api", "api.csproj"), files);
        Assert.Equal(
            ["some/some.csproj"],
            MissingIn("= \"api\", \"api\\api.csproj\"", ["api/api.csproj", "some/some.csproj"])
        );
        Assert.Equal(
            ["Npgsql 1.0.0", "Markdig 1.0.0"],
            VersionsIn(
                XDocument.Parse(
                    """<Project><ItemGroup><PackageReference Include="Npgsql" Version="1.0.0" /><PackageReference Include="Markdig"><VersionOverride>1.0.0</VersionOverride></PackageReference></ItemGroup></Project>"""
                )
            )
        );
    }

    private static IEnumerable<string> MissingIn(string solution, IEnumerable<string> projects) =>
        projects.Where(it => !solution.Contains($"\"{it.Replace('/', '\\')}\"", StringComparison.Ordinal));

    private static IEnumerable<string> VersionsIn(XDocument project) =>
        from reference in project.Descendants("PackageReference")
        from version in reference
            .Attributes()
            .Where(it => it.Name.LocalName is "Version" or "VersionOverride")
            .Select(it => it.Value)
            .Concat(
                reference
                    .Elements()
                    .Where(it => it.Name.LocalName is "Version" or "VersionOverride")
                    .Select(it => it.Value)
            )
        select $"{reference.Attribute("Include")!.Value} {version}";
}
