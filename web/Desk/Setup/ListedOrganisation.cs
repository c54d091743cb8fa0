using System.Text.RegularExpressions;
using NetworkBackend.Html.Reading;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>A line of a pasted list of organisations.</summary>
/// <param name="Id">The id that it has or gets.</param>
/// <param name="Profile">What the line says.</param>
/// <param name="Exists">True if an organisation has this name.</param>
/// <param name="Problem">Why it cannot be added; null if it can.</param>
public sealed partial record ListedOrganisation(
    OrganisationId Id,
    MemberProfile Profile,
    bool Exists = false,
    string? Problem = null
)
{
    private const int LongestId = 64;

    /// <summary>A repeated line counts once. Of different lines that would get the same id, only the first can be added.</summary>
    internal static IEnumerable<ListedOrganisation> ReadAll(
        IEnumerable<string> lines,
        string usualKind,
        IReadOnlyDictionary<OrganisationId, string> known,
        DeskWords words
    )
    {
        HashSet<OrganisationId> added = [];
        foreach (
            var line in lines
                .Where(it => !Heading().IsMatch(it))
                .Select(it => Read(it, usualKind, known, words))
                .Distinct()
        )
        {
            var isNew = line is { Exists: false, Problem: null };
            yield return isNew && !added.Add(line.Id) ? line with { Problem = words.AddressIsTaken } : line;
        }
    }

    /// <summary>Reads a name, which a kind and an organisation number may follow in any order.</summary>
    private static ListedOrganisation Read(
        string line,
        string usualKind,
        IReadOnlyDictionary<OrganisationId, string> known,
        DeskWords words
    )
    {
        var cells = Cells(ListMarker.TextAfterBullet(line) ?? ListMarker.NumberedItemPattern().Replace(line, "").TrimStart(), words);
        var name = cells[0];
        MemberProfile profile = new(usualKind, name, OrganisationNumber: null, Municipality: null);
        if (known.FirstOrDefault(it => IsSame(Tidy(it.Value), name)) is { Value: not null } existing)
        {
            return new(existing.Key, profile, Exists: true);
        }

        if (!OrganisationId.TryFrom(string.Concat(SiteLinks.Slug(name).Take(LongestId)).TrimEnd('-'), out var id))
        {
            return new(id, profile with { Name = line }, Problem: words.NameNeedsLetters);
        }

        foreach (var cell in cells.Skip(1).Where(it => it.Length > 0))
        {
            if (KindOf(cell, words) is { } kind)
            {
                profile = profile with { Kind = kind };
            }
            else if (OrganisationNumber.IsValid(OrganisationNumber.Normalise(cell)))
            {
                profile = profile with { OrganisationNumber = cell };
            }
            else if (IsNumber(cell))
            {
                return new(id, profile, Problem: words.RefusalOf("member.organisation_number"));
            }
            else
            {
                return new(id, profile, Problem: words.UnknownCell(cell));
            }
        }

        return new(id, profile, Problem: known.ContainsKey(id) ? words.AddressIsTaken : null);
    }

    /// <summary>A name may have a comma, so commas separate cells only from the first kind or number on.</summary>
    private static List<string> Cells(string line, DeskWords words)
    {
        List<string> cells = [.. line.Split([';', '\t'])];
        while (cells[0].Contains(',', StringComparison.Ordinal))
        {
            var comma = cells[0].LastIndexOf(',');
            var last = Tidy(cells[0][(comma + 1)..]);
            var afterName = cells[0].Split(',').Skip(1).Select(Tidy);
            if (last.Length > 0 && !afterName.Any(it => KindOf(it, words) is not null || IsNumber(it)))
            {
                break;
            }

            cells[0] = cells[0][..comma];
            cells.Add(last);
        }

        return cells.ConvertAll(Tidy);
    }

    private static string Tidy(string cell)
    {
        var text = Spaces().Replace(cell, " ").Trim().Normalize();
        return text is ['"', .. var quoted, '"'] ? quoted.Replace("\"\"", "\"", StringComparison.Ordinal) : text;
    }

    private static string? KindOf(string cell, DeskWords words) =>
        words
            .OrganisationKinds.Concat(DeskWords.In("nb").OrganisationKinds)
            .FirstOrDefault(it => IsSame(it.Name, cell) || IsSame(it.Kind, cell))
            .Kind;

    private static bool IsNumber(string cell) => cell.Count(char.IsAsciiDigit) == 9;

    private static bool IsSame(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"[\s\p{Cc}\uFFFE]+")]
    private static partial Regex Spaces();

    /// <summary>A line that ends with a colon, or begins with the usual title of a column of names.</summary>
    [GeneratedRegex(
        @":\s*$|^\W*(na[vm]n|name|kommun(e|er|ar|ena[vm]n)|organisasjon(er|ar|sna[vm]n)?|medlem(mer|mar)?"
            + @"|virksomhet|organisations?|members?)""?\s*([;,\t]|$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Heading();
}
