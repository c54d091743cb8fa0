using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Silo.Storage.Schema;

/// <summary>
/// A schema migration: <c>NNNN-name.sql</c>, or <c>NNNN-name.sqlite.sql</c> and <c>NNNN-name.postgres.sql</c> if the
/// databases need different SQL.
/// </summary>
/// <remarks>
/// Its first lines may contain <c>-- form N</c>: the database then refuses servers below compatibility level N. They
/// may also contain <c>-- rebuild</c>: the read model has to be rebuilt, because the migration adds data that only
/// events contain.
/// </remarks>
internal sealed partial record MigrationScript(int Number, string Name, string Sql)
{
    /// <summary>The lowest compatibility level of a server that can use the database after this migration.</summary>
    public int CompatibilityLevel =>
        CompatibilityLinePattern().Match(Sql) is { Success: true } line
            ? int.Parse(line.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
            : 1;

    /// <summary>True if the read model has to be rebuilt afterwards.</summary>
    public bool NeedsRebuild => RebuildLinePattern().IsMatch(Sql);

    /// <summary>The SHA-256 of the text before placeholders are replaced, in lower-case hex.</summary>
    public string Checksum => Digest.Of(Sql.ReplaceLineEndings("\n"));

    /// <summary>All migrations for a database that are embedded in this server, in order.</summary>
    public static ImmutableArray<MigrationScript> LoadEmbedded(string dialect)
    {
        var assembly = typeof(MigrationScript).Assembly;
        return
        [
            .. assembly
                .GetManifestResourceNames()
                .Where(name => name.EndsWith(".sql", StringComparison.Ordinal) && char.IsAsciiDigit(name[0]))
                .Where(name => name.Split('.') is [_, _] || name.Split('.') is [_, var own, _] && own == dialect)
                .Select(name =>
                {
                    using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
                    return From(name, reader.ReadToEnd());
                })
                .OrderBy(script => script.Number),
        ];
    }

    [GeneratedRegex(@"\A(?:--[^\n]*\n)*?-- form (\d+)\r?\n", RegexOptions.CultureInvariant)]
    private static partial Regex CompatibilityLinePattern();

    [GeneratedRegex(@"\A(?:--[^\n]*\n)*?-- rebuild\r?\n", RegexOptions.CultureInvariant)]
    private static partial Regex RebuildLinePattern();

    private static MigrationScript From(string resource, string text)
    {
        var parts = resource.Split('.')[0].Split('-', 2);
        return new(int.Parse(parts[0], CultureInfo.InvariantCulture), parts[1], text);
    }
}
