using System.Reflection;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Tests.Start;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Documentation;

/// <summary>A rename in the code must reach the guides to adding a field, a task, a concept and a list.</summary>
public partial class TheContributorsGuides
{
    private const BindingFlags AnyMember =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly ILookup<string, Type> typesByName = new[]
    {
        typeof(Problem),
        typeof(SiteContext),
        typeof(GrainAccess),
        typeof(IAggregateDefinition<,>),
    }
        .SelectMany(it => it.Assembly.GetTypes())
        .ToLookup(it => it.Name.Split('`')[0]);

    public static TheoryData<string, string, string> Guides =>
        new()
        {
            { "docs/contributing.md", "## Add a field", "\n## " },
            { "docs/contributing.md", "## Add a kind of task", "\n## " },
            { "grains/README.md", "## Add a concept", "\n## " },
            { "api/Shared/Caching/ResponseCacheExtensions.cs", "<remarks>", "</remarks>" },
        };

    /// <summary>Lines that begin with a plus are those that the reader adds.</summary>
    [Theory, MemberData(nameof(Guides))]
    public void quoted_lines_exist_in_the_file_named_before_them(string file, string start, string end)
    {
        var guide = ReadSection(file, start, end);
        var blocks = CodeBlock().Matches(guide);

        Assert.NotEmpty(blocks);
        foreach (Match block in blocks)
        {
            var source = ReadFile(SourcePath().Matches(guide[..block.Index])[^1].Value);
            var lines = block.Groups["code"].Value.Split('\n').Select(it => it.TrimStart(' ', '/', '-'));
            var quoted = lines.Where(it => it.Length > 0 && !it.StartsWith('+')).ToArray();
            Assert.NotEmpty(quoted);
            Assert.All(quoted, it => Assert.Contains(it, source, StringComparison.Ordinal));
        }
    }

    [Theory, MemberData(nameof(Guides))]
    public void named_types_and_members_exist(string file, string start, string end)
    {
        // Two concepts, and a property that every page inherits.
        string[] others = ["Pages", "Activities", "At.Links"];
        var names = Identifier().Matches(ReadSection(file, start, end)).Select(it => it.Value).Except(others).ToArray();

        Assert.NotEmpty(names);
        Assert.All(names, it => Assert.True(Exists(it), $"{file} names {it}, which does not exist."));
    }

    [Fact]
    public void the_areas_of_the_architecture_page_are_folders()
    {
        var areas = FirstCell().Matches(ReadSection("docs/architecture.md", "| area,", "\n\n"));
        var folders = Directory.GetDirectories(Path.Combine(Repository.Root, "grains")).Select(Path.GetFileName);

        Assert.NotEmpty(areas);
        Assert.Empty(areas.Select(it => it.Value).Except(folders));
    }

    private static bool Exists(string name) =>
        name.Split('.') is [var type, var member]
            ? typesByName[type].Any(it => it.GetMember(member, AnyMember).Length > 0)
            : typesByName.Contains(name) || typesByName.Contains($"{name}Attribute");

    private static string ReadSection(string file, string start, string end) =>
        ReadFile(file).Split(start)[1].Split(end)[0];

    private static string ReadFile(string file) => File.ReadAllText(Path.Combine(Repository.Root, file));

    [GeneratedRegex(@"(```\w+|<code>)(?<code>.*?)(```|</code>)", RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"[\w.]+(/[\w.]+)+\.(cs|razor)")]
    private static partial Regex SourcePath();

    [GeneratedRegex(@"(?<=`|<c>)[A-Z]+[a-z]\w*(\.[A-Z]\w*)?(?=`|</c>)")]
    private static partial Regex Identifier();

    [GeneratedRegex(@"(?<=^\| `)\w+", RegexOptions.Multiline)]
    private static partial Regex FirstCell();
}
