using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway.Described;

/// <summary>
/// The errors that the source declares: a status or a kind of refusal, a code and a text beside each other. Where a
/// text has a value, its name stays in braces.
/// </summary>
internal static partial class Declared
{
    /// <summary>The declared errors by code. Each is declared once.</summary>
    public static IReadOnlyDictionary<string, Explanation> Errors { get; } =
        All().ToDictionary(it => it.Code, it => it.Meaning);

    private static IEnumerable<(string Code, Explanation Meaning)> All() =>
        from folder in new[] { "api", "grains", "grains.interfaces", "lib/formats", "silo" }
        from file in Directory.EnumerateFiles(
            Path.Combine(Repository.Root, folder),
            "*.cs",
            SearchOption.AllDirectories
        )
        where
            !Path.GetRelativePath(Repository.Root, file)
                .Split(Path.DirectorySeparatorChar)
                .Intersect(["bin", "obj"])
                .Any()
        from Match match in Error().Matches(File.ReadAllText(file))
        select (match.Groups["code"].Value, new Explanation(Status(match), Text(match)));

    private static int Status(Match match) =>
        match.Groups["status"] is { Success: true } status ? int.Parse(status.Value, null)
        : match.Groups["kind"] is { Success: true } kind
            ? RefusalProblems.HttpStatusOf(Enum.Parse<Outcomes.RefusalKind>(kind.Value))
        : 503;

    private static string Text(Match match) =>
        Format().Replace(string.Concat(match.Groups["text"].Captures.Select(it => it.Value)), "}");

    /// <summary>Problems of the gateway, refusals, and what storage says.</summary>
    [GeneratedRegex(
        """
            (new\(\s*(?<status>[45][0-9]{2}),\s+|RefusalKind\.(?<kind>[A-Za-z]+),\s+|new\(\s*(?="storage\.))"(?<code>[a-z]+\.[a-z_]+)",\s+
            (string\.Create\(\s*CultureInfo\.InvariantCulture,\s+)?\$?"(?<text>[^"]+)"(\s+\+\s+\$?"(?<text>[^"]+)")*
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Error();

    /// <summary>The format of a value in a text.</summary>
    [GeneratedRegex(":[^ }]+}")]
    private static partial Regex Format();
}
