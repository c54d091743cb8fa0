using NetworkBackend.Formats.WordForms;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>The sections of needs.txt, which explains them.</summary>
internal enum NeedKind
{
    Troubles,
    LifeEvents,
    Wishes,
    Circumstances,
    Relatives,
}

/// <summary>Something that people seek help for: one line of needs.txt, which describes its format.</summary>
/// <param name="Written">The words that centres write. A text needs only one of them.</param>
/// <param name="Typed">The words that people type.</param>
/// <param name="Rank">Its place in the file, from 0.</param>
internal sealed record Need(
    NeedKind Kind,
    NeedName Name,
    ImmutableArray<SearchCriterion> Written,
    ImmutableArray<TypedPhrase> Typed,
    int Rank
)
{
    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    /// <summary>In the order of the file.</summary>
    public static ImmutableArray<Need> All { get; } = [.. Parse(Lexicon.ReadLines("needs.txt"))];

    /// <summary>The need that every offering for relatives meets.</summary>
    public static Need OfAllRelatives { get; } = All.First(it => it.Kind == NeedKind.Relatives);

    public static Need Anxiety { get; } = All.Single(it => it.Name.English == "anxiety");

    public static Need Anger { get; } = All.Single(it => it.Name.English == "anger");

    public static Need Partners { get; } = All.Single(it => it.Name.English == "partners");

    /// <summary>The need of those who are exposed to violence or abuse.</summary>
    public static Need Violence { get; } = All.Single(it => it.Name.English == "violence and abuse");

    /// <summary>The needs of partners, parents and other kinds of relative.</summary>
    public static ImmutableArray<Need> Relationships { get; } =
    [.. All.Where(it => it.Kind == NeedKind.Relatives).Skip(1)];

    /// <exception cref="InvalidDataException">A line lacks a name or a list of words.</exception>
    private static IEnumerable<Need> Parse(IEnumerable<string> lines)
    {
        var kind = NeedKind.Troubles;
        var rank = 0;
        var joined = string.Join('\n', lines).Replace("\n ", " ", StringComparison.Ordinal);
        foreach (var line in joined.Split('\n'))
        {
            if (line is ['[', .. var section, ']'])
            {
                kind = Enum.Parse<NeedKind>(section.Replace(" ", "", StringComparison.Ordinal), ignoreCase: true);
            }
            else
            {
                yield return ParseLine(kind, line, rank++);
            }
        }
    }

    private static Need ParseLine(NeedKind kind, string line, int rank)
    {
        if (
            line.Split('|', Trimmed) is not [var names, var written, var typed]
            || names.Split(';', Trimmed) is not [var bokmal, var nynorsk, var english]
        )
        {
            throw new InvalidDataException($"needs.txt has the line {line}");
        }

        return new(
            kind,
            new(bokmal, nynorsk, english, IsTopic: kind is NeedKind.Troubles or NeedKind.LifeEvents),
            [.. written.Split(',', Trimmed).Select(ParseWritten)],
            [.. typed.Split(',', Trimmed).Select(TypedPhrase.Parse)],
            rank
        );
    }

    private static SearchCriterion ParseWritten(string entry) =>
        SearchCriterion.ParseQuery(entry.Contains(' ', StringComparison.Ordinal) ? $"\"{entry}\"" : entry).Single();
}
