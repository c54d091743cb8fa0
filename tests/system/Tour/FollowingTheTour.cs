using System.Diagnostics;
using System.Globalization;
using System.Text;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Tour;

public class FollowingTheTour
{
    [Theory, OnDatabases]
    public async Task every_command_of_the_tour_prints_the_documented_output(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var server = await Server.StartOn(database, "--demo-network", "--offline");

        Assert.True(Lines.In("tests/system/Tour/tour.md").Count(it => it.Prints is not null) > 30);
        Assert.Equal("", await Differences(server, "tests/system/Tour/tour.md"));
    }

    [Fact]
    public async Task the_readme_commands_publish_a_joint_update_to_the_joint_feed()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, "--demo-network", "--offline");

        Assert.Equal("", await Differences(server, "README.md"));
        Assert.Contains("Open day", await server.Client.GetStringAsync("/v1/feeds/joint"), StringComparison.Ordinal);
    }

    /// <summary>Each page has to work for somebody who has read none of the others.</summary>
    [Fact]
    public async Task the_commands_in_the_other_docs_print_the_documented_output()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, "--demo-network", "--offline");
        var pages = Directory
            .GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Where(it => Lines.In(it).Count > 0)
            .Order(StringComparer.Ordinal)
            .Prepend("tests/system/Tour/single-requests.md")
            .ToArray();

        Assert.True(pages.Length >= 6);
        List<string> differences = [];
        foreach (var page in pages.Append("tests/system/Tour/search.md"))
        {
            differences.Add(await Differences(server, page));
        }

        Assert.True(differences.All(it => it.Length == 0), string.Join('\n', differences));
    }

    [Fact]
    public void the_tour_parser_reads_every_statement_of_a_bash_block() =>
        Assert.Equal(
            [new("a=1", null), new("b '\n c'", "2"), new("d \\\n e", null)],
            Lines.Of([
                "a=0",
                "```bash",
                "a=1",
                "",
                "b '",
                " c'  # → 2",
                "d \\",
                " e",
                "```",
                "    f",
                "```json",
                "g",
                "```",
            ])
        );

    [Theory]
    [InlineData("""{ "state": "open", "at": "2030-02-02", "new": 1 }""", true)]
    [InlineData("""{ "state": "full", "at": "2026-01-01" }""", false)]
    [InlineData("""{ "state": "open" }""", false)]
    [InlineData("", false)]
    public void the_tour_checker_compares_a_documented_json_response_with_the_real_one(string printed, bool isAsShown)
    {
        var lines = Lines.Of([
            "```bash",
            "curl",
            "```",
            "",
            "```json",
            """{ "state": "open", "at": "2026-01-01" }""",
            "```",
        ]);

        Assert.Equal(isAsShown, IsAsShown(lines.Single(), printed));
    }

    /// <summary>What a text says otherwise than it is.</summary>
    private static async Task<string> Differences(Server server, string file)
    {
        var isForIntegrators = file.Contains("/docs/api/", StringComparison.Ordinal);
        var lines = isForIntegrators ? await new DeskKeys(server, file).Statements() : Lines.In(file);
        var printed = await Run(server, lines);
        return string.Join(
            '\n',
            lines
                .Zip(printed)
                .Where(it => !IsAsShown(it.First, it.Second))
                .Select(it =>
                    $"{it.First.Statement} → {it.Second}, and not {it.First.Response ?? it.First.Prints ?? "nothing"}"
                )
        );
    }

    private static bool IsAsShown(Line line, string printed) =>
        line.Response is { } response ? ShownResponse.Matches(response, printed) : printed == (line.Prints ?? "");

    /// <summary>Runs the statements in one shell and gives what each of them printed.</summary>
    private static async Task<IReadOnlyList<string>> Run(Server server, IReadOnlyList<Line> lines)
    {
        var folder = Databases.CreateFolder();
        StringBuilder script = new();
        for (var i = 0; i < lines.Count; i++)
        {
            // In braces and not in a subshell: the next statements need what this one sets.
            script.Append(CultureInfo.InvariantCulture, $"{{ {lines[i].Statement}\n}} >{folder}/{i} 2>&1\n");
        }

        script
            .Replace("http://127.0.0.1:8080", server.Address.ToString().TrimEnd('/'))
            .Replace("data/operator.key", server.KeyFile);
        script
            .Replace("http://127.0.0.1:8081", server.Address.ToString().TrimEnd('/'))
            .Replace("sandbox/operator.key", server.KeyFile);
        ProcessStartInfo start = new("bash") { RedirectStandardInput = true, WorkingDirectory = folder };
        start.Environment["TMPDIR"] = folder;
        using var shell = Process.Start(start)!;
        await shell.StandardInput.WriteAsync(script);
        shell.StandardInput.Close();
        await shell.WaitForExitAsync();
        string[] printed = [.. lines.Select((_, i) => File.ReadAllText(Path.Combine(folder, $"{i}")).TrimEnd('\n'))];
        Directory.Delete(folder, recursive: true);
        return printed;
    }
}
