using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Tour;

/// <summary>One statement of a text that is to be followed, and what the text says that it prints.</summary>
internal sealed record Line(string Statement, string? Prints)
{
    /// <summary>The JSON block that follows the statement's block directly; null if there is none.</summary>
    public string? Response { get; init; }
}

/// <summary>The statements of tests/system/Tour/tour.md, and of the guides to begin with.</summary>
internal static class Lines
{
    private const string Mark = "  # → ";

    /// <summary>Those that stand in a file of the project.</summary>
    public static IReadOnlyList<Line> In(string file) => Of(File.ReadAllLines(Path.Combine(Repository.Root, file)));

    /// <summary>
    /// Those in the bash blocks of a text. A statement goes on while a quotation is open or its line ends in a
    /// backslash.
    /// </summary>
    public static IReadOnlyList<Line> Of(IEnumerable<string> text)
    {
        List<Line> lines = [];
        var (isInside, open) = (false, "");
        string[] page = [.. text];
        foreach (var (number, line) in page.Index())
        {
            if (isInside && page.AsSpan(number) is ["```", "", "```json", ..])
            {
                lines[^1] = lines[^1] with
                {
                    Response = string.Join('\n', page.Skip(number + 3).TakeWhile(it => it != "```")),
                };
            }

            if (line.StartsWith("```", StringComparison.Ordinal))
            {
                isInside = line == "```bash";
            }
            else if (isInside && line.Length > 0)
            {
                open += line + "\n";
                if (!line.EndsWith('\\') && open.Count(it => it == '\'') % 2 == 0)
                {
                    var parts = open.TrimEnd('\n').Split(Mark);
                    lines.Add(new(parts[0], parts.ElementAtOrDefault(1)));
                    open = "";
                }
            }
        }

        return open.Length == 0 ? lines : throw new FormatException($"the tour ends within a statement: {open}");
    }
}
