using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Chooses what to restore of an archive of <c>pg_dump</c>. It has the whole database, also what an administrator or a
/// provider has added, such as extensions. The server needs none of that, and its role may not create it.
/// </summary>
internal static partial class ArchiveContents
{
    /// <summary>
    /// Divides the lines of <c>pg_restore --list</c> into the server's own objects, for <c>--use-list</c>, and
    /// descriptions of the others.
    /// </summary>
    public static (string[] Own, string[] Others) PartitionEntriesByServerOwnership(string list)
    {
        var lines = list.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(it => !it.StartsWith(';')).ToArray();
        ArchiveListEntry[] entries = [.. lines.Select(ArchiveListEntry.Parse)];
        if (entries.FirstOrDefault(it => it is { Kind: "TABLE", Name: "journal_head" })?.Schema is not { } schema)
        {
            return (lines, []); // the name of the schema has spaces, or only capital letters
        }

        // An extension's tables are made by the extension, and only their rows are in the archive.
        var created = entries
            .Where(it => it.Kind is "TABLE" or "SEQUENCE" && it.Schema == schema)
            .Select(it => it.Name)
            .ToHashSet(StringComparer.Ordinal);
        var isOwn = entries.ToLookup(entry =>
            entry.Kind switch
            {
                "SCHEMA" => entry.Name == schema,
                "TABLE DATA" or "SEQUENCE SET" => entry.Schema == schema && created.Contains(entry.Name),
                _ => entry.Schema == schema && !entry.Kind.StartsWith("PUBLICATION", StringComparison.Ordinal),
            }
        );
        return (
            [.. isOwn[true].Select(it => it.Line)],
            [
                .. isOwn[false]
                    .Where(it => it.Kind is "EXTENSION" or "SCHEMA" or "PUBLICATION" or "EVENT TRIGGER")
                    .Select(it => $"{it.Kind} {it.Name}"),
            ]
        );
    }

    /// <summary>True for the line of something that an added index can need.</summary>
    public static bool IsIndexPrerequisite(string line) => ArchiveListEntry.Parse(line).Kind is "SCHEMA" or "EXTENSION";

    /// <summary>
    /// True for the line of a kind of object that holds no data of its own, and that no migration creates.
    /// </summary>
    public static bool IsDispensableObject(string line) =>
        ArchiveListEntry.Parse(line).Kind
            is "VIEW"
                or "MATERIALIZED VIEW"
                or "MATERIALIZED VIEW DATA"
                or "RULE"
                or "FOREIGN TABLE"
                or "POLICY"
                or "COMMENT";

    [GeneratedRegex(@"^\d+; \d+ \d+ (?<kind>[A-Z]+( [A-Z]+)*) (?<schema>\S+) (?<name>\S+)")]
    private static partial Regex EntryPattern();

    /// <param name="Line">As it was listed.</param>
    /// <param name="Kind">Such as <c>TABLE DATA</c>.</param>
    /// <param name="Schema">A hyphen for an object of the whole database.</param>
    /// <param name="Name">The first word of its name.</param>
    private sealed record ArchiveListEntry(string Line, string Kind, string Schema, string Name)
    {
        public static ArchiveListEntry Parse(string line)
        {
            var fields = EntryPattern().Match(line).Groups;
            return new(line, fields["kind"].Value, fields["schema"].Value, fields["name"].Value);
        }
    }
}
