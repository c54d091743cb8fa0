using System.Reflection;
using System.Xml.Linq;
using NetworkBackend.Activities;
using NetworkBackend.Networks;
using NetworkBackend.Tests.Clients;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases.Promises;

/// <summary>Source that calls the C# client, grains.interfaces or lib of a release compiles with this one.</summary>
public sealed class CompilingEarlierSource
{
    private const string Standing = "Networks.NetworkStanding.#ctor(NetworkBackend.Networks.NetworkId,System.Boolean";

    /// <summary>deploy/release.sh runs this. It needs the history of the repository.</summary>
    [Fact, Trait("Size", "long")]
    public async Task the_assemblies_pass_apicompat_against_the_previous_release()
    {
        var folder = Databases.CreateFolder();
        await Build(Release.All.Last(it => it.IsOut), folder);
        var manifest = Path.Combine(Repository.Root, "tests/system/Releases/Promises/dotnet-tools.json");
        File.Copy(manifest, Path.Combine(folder, "dotnet-tools.json"));
        await OtherProgram.Run(folder, "dotnet", "tool", "restore");

        // Only the compiler calls the generators.
        var assemblies = Directory
            .GetFiles(Path.Combine(folder, "built"), "NetworkBackend.*.dll")
            .Where(it => Path.GetFileName(it) != "NetworkBackend.Generators.dll")
            .ToList();
        List<string> breaks = [];
        foreach (var assembly in assemblies)
        {
            breaks.AddRange(await Breaks(assembly, folder));
        }

        Assert.True(assemblies.Count >= 5);
        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Fact]
    public async Task calls_of_all_level_15_grain_methods_compile_without_imports_or_warnings()
    {
        var list = Path.Combine(Repository.Root, "tests/system/Releases/Promises/grain-methods-of-level-15.txt");
        var signatures = await File.ReadAllLinesAsync(list);
        var folder = Databases.CreateFolder();
        await File.WriteAllLinesAsync(
            Path.Combine(folder, "Caller.cs"),
            ["static class Calls {", .. signatures.Select(CallOf), "}"]
        );
        await File.WriteAllTextAsync(
            Path.Combine(folder, "caller.csproj"),
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <Nullable>enable</Nullable>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <RunAnalyzers>false</RunAnalyzers>
                <NuGetAudit>false</NuGetAudit>
              </PropertyGroup>
              <ItemGroup>
                <Reference Include="{typeof(GrainAccess).Assembly.Location}" Private="false" />
                <Reference Include="{typeof(IGrain).Assembly.Location}" Private="false" />
              </ItemGroup>
            </Project>
            """
        );

        await OtherProgram.Run(folder, "dotnet", "build", "-o", "built");

        Assert.Equal(561, signatures.Length);
        Assert.True(File.Exists(Path.Combine(folder, "built", "caller.dll")));
    }

    [Theory]
    [InlineData("CP0002", $"{Standing},System.Boolean,System.Boolean)", true)]
    [InlineData("CP0002", $"{Standing})", false)]
    [InlineData("CP0002", "Activities.PoolView.get_Gone", false)]
    [InlineData("CP0006", "Updates.IUpdateGrain.Added(System.String)", true)]
    [InlineData("CP0002", "Updates.IUpdateGrain.Get(System.String)", false)]
    [InlineData("CP0017", $"{Standing},System.Boolean,System.Boolean)", false)]
    public void only_added_grain_methods_and_optional_parameters_are_exempt_from_apicompat(
        string diagnostic,
        string member,
        bool passes
    ) =>
        Assert.Equal(
            passes,
            SourceCompatibility.Allows(typeof(PoolView).Assembly, diagnostic, $"M:NetworkBackend.{member}")
        );

    [Fact, Obsolete("It calls obsolete members.")]
    public void records_can_still_be_deconstructed_as_in_earlier_releases()
    {
        PoolView pool = new(AttendanceMode.Physical, Capacity: 9, 0, 0, 0, Shares: [], Held: 2, Repeated: 1);
        var (_, _, _, _, _, _, _, held) = pool;
        var (_, _, _, isMember) = new NetworkStanding(new("nett"), Exists: true, IsClosed: false, IsMember: true);

        Assert.Equal((2, 1, true), (held, pool.Repeated, isMember));
    }

    /// <summary>Returns a method that calls a grain's method with named arguments, and with positional ones.</summary>
    /// <param name="signature">The interface, result, name and parameters, separated by semicolons.</param>
    private static string CallOf(string signature)
    {
        var parts = signature.Split("; ");
        var contract = parts[0];
        var result = parts[1];
        var method = parts[2];
        var parameters = parts[3..];
        var names = parameters.Select(it => it.Split(' ')[^1]).ToArray();

        // This contract was obsolete at level 15 already.
        var attribute = contract.EndsWith(".IMailedLinks", StringComparison.Ordinal) ? "[System.Obsolete]" : "";
        return $"""
            {attribute} static {result}[] {method}({contract} grain, {string.Join(", ", parameters)}) =>
            [
                grain.{method}({string.Join(", ", names)}),
                grain.{method}({string.Join(", ", names.Select(it => $"{it}: {it}"))}),
            ];
            """;
    }

    private static async Task Build(Release release, string folder)
    {
        // In a folder of its own, because the release's manifest of tools would hide the one with ApiCompat.
        var source = Directory.CreateDirectory(Path.Combine(folder, "source")).FullName;
        var archive = Path.Combine(folder, "source.tar");
        await OtherProgram.Run(Repository.Root, "git", "archive", "-o", archive, release.Commit, "--", ".", ":!tests");
        await OtherProgram.Run(source, "tar", "-xf", archive);

        var projects = new[] { "clients/dotnet", "grains.interfaces", "lib" }.SelectMany(it =>
            Directory.GetFiles(Path.Combine(source, it), "*.csproj", SearchOption.AllDirectories)
        );
        XElement solution = new("Solution", projects.Select(it => new XElement("Project", new XAttribute("Path", it))));
        await File.WriteAllTextAsync(Path.Combine(source, "offered.slnx"), solution.ToString());
        await OtherProgram.Run(
            source,
            "dotnet",
            "build",
            "offered.slnx",
            "-m:1",
            "-p:RunAnalyzers=false",
            $"-p:OutDir={folder}/built/"
        );
    }

    private static async Task<IEnumerable<string>> Breaks(string earlier, string folder)
    {
        var current = Assembly.Load(Path.GetFileNameWithoutExtension(earlier));
        var report = $"{earlier}.findings.xml";
        await OtherProgram.Run(
            folder,
            "dotnet",
            "apicompat",
            "--left",
            earlier,
            "--right",
            current.Location,
            "--enable-rule-cannot-change-parameter-name",
            "--generate-suppression-file",
            "--suppression-output-file",
            report
        );

        var findings = File.Exists(report) ? XDocument.Load(report).Descendants("Suppression") : [];
        return from finding in findings
            let diagnostic = finding.Element("DiagnosticId")!.Value
            let target = finding.Element("Target")!.Value
            where !SourceCompatibility.Allows(current, diagnostic, target)
            select $"{diagnostic} {target}";
    }
}
