using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Access;

/// <summary>A row: what each kind of caller sees in the response to a request.</summary>
/// <param name="Name">The operation of the API, or the page of the desk.</param>
/// <param name="Request">The method, and the path with the names of <see cref="AccessStory"/> in braces.</param>
/// <param name="Seen">The words for what is seen, by caller.</param>
internal sealed record AccessRow(string Name, string Request, IReadOnlyDictionary<string, string> Seen)
{
    public override string ToString() => $"| {Name} | `{Request}` | {string.Join(" | ", Seen.Values)} |";
}

/// <summary>Reads <c>who-sees-what.md</c>.</summary>
internal sealed partial class AccessTable
{
    public const string Nothing = "–";

    private const string Writes = "Changes";
    private const string Permissions = "Keys with one permission";

    private AccessTable(IEnumerable<string> lines)
    {
        var heading = "";
        string[] columns = [];
        foreach (var line in lines)
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                (heading, columns) = (line[3..], []);
            }
            else if (heading == Writes)
            {
                Changing.AddRange(Name().Matches(line).Select(it => it.Groups[1].Value));
            }
            else if (line.StartsWith("| ", StringComparison.Ordinal))
            {
                var cells = line.Trim('|', ' ').Split('|', StringSplitOptions.TrimEntries);
                if (columns.Length == 0)
                {
                    columns = cells;
                }
                else if (heading == Permissions)
                {
                    OfPermissions[cells[0].Trim('`')] = cells[1];
                }
                else if (columns[0] == "operation")
                {
                    Add(
                        heading,
                        new(
                            cells[0],
                            cells[1].Trim('`'),
                            columns.Skip(2).Zip(cells.Skip(2)).ToDictionary(it => it.First, it => it.Second)
                        )
                    );
                }
            }
        }
    }

    /// <summary>The rows below each heading.</summary>
    public Dictionary<string, List<AccessRow>> Parts { get; } = [];

    public IEnumerable<AccessRow> Rows => Parts.Values.SelectMany(it => it);

    /// <summary>What a key with one permission sees in all responses together.</summary>
    public Dictionary<string, string> OfPermissions { get; } = [];

    /// <summary>The operations and forms that only change something.</summary>
    public List<string> Changing { get; } = [];

    public static AccessTable Read() =>
        new(File.ReadLines(Path.Combine(Repository.Root, "tests", "integration", "Access", "who-sees-what.md")));

    private void Add(string heading, AccessRow row)
    {
        if (!Parts.TryGetValue(heading, out var rows))
        {
            Parts[heading] = rows = [];
        }

        rows.Add(row);
    }

    [GeneratedRegex("`([A-Za-z]+)`")]
    private static partial Regex Name();
}
