using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Silo.Storage.Schema;

/// <summary>
/// A schema migration: <c>NNNN-name.sql</c>, or <c>NNNN-name.sqlite.sql</c> and <c>NNNN-name.postgres.sql</c> if the databases need different SQL.
/// </summary>
/// <remarks>
/// Its first lines may contain <c>-- form N</c>: the database then refuses servers below compatibility level N. They may also contain <c>-- rebuild</c>: the
/// read model has to be rebuilt, because the migration adds data that only events contain.
/// </remarks>
internal sealed partial record Script(int Number, string Name, string Text)
{
    /// <summary>The lowest compatibility level of a server that can use the database after this migration.</summary>
    public int Form =>
        FormLine().Match(Text) is { Success: true } line
            ? int.Parse(line.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
            : 1;

    /// <summary>True if the read model has to be rebuilt afterwards.</summary>
    public bool Rebuilds => RebuildLine().IsMatch(Text);

    /// <summary>The SHA-256 of the text before placeholders are replaced, in lower-case hex.</summary>
    public string Checksum => Digest.Of(Text.ReplaceLineEndings("\n"));

    /// <summary>All migrations for a database that are embedded in this server, in order.</summary>
    public static ImmutableArray<Script> Embedded(string dialect)
    {
        var assembly = typeof(Script).Assembly;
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
    private static partial Regex FormLine();

    [GeneratedRegex(@"\A(?:--[^\n]*\n)*?-- rebuild\r?\n", RegexOptions.CultureInvariant)]
    private static partial Regex RebuildLine();

    private static Script From(string resource, string text)
    {
        var parts = resource.Split('.')[0].Split('-', 2);
        return new(int.Parse(parts[0], CultureInfo.InvariantCulture), parts[1], text);
    }
}
