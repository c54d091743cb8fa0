using System.Text.RegularExpressions;
using NetworkBackend.Html.Reading;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>A line of a pasted list of organisations.</summary>
/// <param name="Id">The id that it has or gets.</param>
/// <param name="Profile">What the line says.</param>
/// <param name="IsAlreadyRegistered">True if an organisation has this name.</param>
/// <param name="ErrorMessage">Why it cannot be added; null if it can.</param>
public sealed partial record ListedOrganisation(
    OrganisationId Id,
    MemberProfile Profile,
    bool IsAlreadyRegistered = false,
    string? ErrorMessage = null
)
{
    private const int MaxIdLength = 64;

    /// <summary>
    /// A repeated line counts once. Of different lines that would get the same id, only the first can be added.
    /// </summary>
    internal static IEnumerable<ListedOrganisation> ParseLines(
        IEnumerable<string> lines,
        string usualKind,
        IReadOnlyDictionary<OrganisationId, string> known,
        DeskWords words
    )
    {
        HashSet<OrganisationId> added = [];
        foreach (
            var organisation in lines
                .Where(it => !HeadingLine().IsMatch(it))
                .Select(it => ParseLine(it, usualKind, known, words))
                .Distinct()
        )
        {
            var isNew = organisation is { IsAlreadyRegistered: false, ErrorMessage: null };
            yield return isNew && !added.Add(organisation.Id)
                ? organisation with
                {
                    ErrorMessage = words.AddressIsTaken,
                }
                : organisation;
        }
    }

    /// <summary>Reads a name, which a kind and an organisation number may follow in any order.</summary>
    private static ListedOrganisation ParseLine(
        string line,
        string usualKind,
        IReadOnlyDictionary<OrganisationId, string> known,
        DeskWords words
    )
    {
        var cells = SplitIntoCells(
            ListMarker.TextAfterBullet(line) ?? ListMarker.NumberedItemPattern().Replace(line, "").TrimStart(),
            words
        );
        var name = cells[0];
        MemberProfile profile = new(usualKind, name, OrganisationNumber: null, Municipality: null);
        if (
            known.FirstOrDefault(it => EqualsIgnoringCase(NormaliseCell(it.Value), name)) is
            { Value: not null } existing
        )
        {
            return new(existing.Key, profile, IsAlreadyRegistered: true);
        }

        if (!OrganisationId.TryFrom(string.Concat(SiteLinks.Slugify(name).Take(MaxIdLength)).TrimEnd('-'), out var id))
        {
            return new(id, profile with { Name = line }, ErrorMessage: words.NameNeedsLetters);
        }

        foreach (var cell in cells.Skip(1).Where(it => it.Length > 0))
        {
            if (FindOrganisationKind(cell, words) is { } kind)
            {
                profile = profile with { Kind = kind };
            }
            else if (OrganisationNumber.IsValid(OrganisationNumber.Normalise(cell)))
            {
                profile = profile with { OrganisationNumber = cell };
            }
            else if (IsOrganisationNumber(cell))
            {
                return new(id, profile, ErrorMessage: words.RefusalMessageFor("member.organisation_number"));
            }
            else
            {
                return new(id, profile, ErrorMessage: words.UnknownCellError(cell));
            }
        }

        return new(id, profile, ErrorMessage: known.ContainsKey(id) ? words.AddressIsTaken : null);
    }

    /// <summary>A name may have a comma, so commas separate cells only from the first kind or number on.</summary>
    private static List<string> SplitIntoCells(string line, DeskWords words)
    {
        List<string> cells = [.. line.Split([';', '\t'])];
        while (cells[0].Contains(',', StringComparison.Ordinal))
        {
            var comma = cells[0].LastIndexOf(',');
            var last = NormaliseCell(cells[0][(comma + 1)..]);
            var afterName = cells[0].Split(',').Skip(1).Select(NormaliseCell);
            if (
                last.Length > 0
                && !afterName.Any(it => FindOrganisationKind(it, words) is not null || IsOrganisationNumber(it))
            )
            {
                break;
            }

            cells[0] = cells[0][..comma];
            cells.Add(last);
        }

        return cells.ConvertAll(NormaliseCell);
    }

    private static string NormaliseCell(string cell)
    {
        var text = WhiteSpacePattern().Replace(cell, " ").Trim().Normalize();
        return text is ['"', .. var quoted, '"'] ? quoted.Replace("\"\"", "\"", StringComparison.Ordinal) : text;
    }

    private static string? FindOrganisationKind(string cell, DeskWords words) =>
        words
            .OrganisationKinds.Concat(DeskWords.ForLanguage("nb").OrganisationKinds)
            .FirstOrDefault(it => EqualsIgnoringCase(it.Name, cell) || EqualsIgnoringCase(it.Kind, cell))
            .Kind;

    private static bool IsOrganisationNumber(string cell) => cell.Count(char.IsAsciiDigit) == 9;

    private static bool EqualsIgnoringCase(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"[\s\p{Cc}\uFFFE]+")]
    private static partial Regex WhiteSpacePattern();

    /// <summary>A line that ends with a colon, or begins with the usual title of a column of names.</summary>
    [GeneratedRegex(
        @":\s*$|^\W*(na[vm]n|name|kommun(e|er|ar|ena[vm]n)|organisasjon(er|ar|sna[vm]n)?|medlem(mer|mar)?"
            + @"|virksomhet|organisations?|members?)""?\s*([;,\t]|$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex HeadingLine();
}
