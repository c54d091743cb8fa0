using System.Text.RegularExpressions;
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
public sealed partial record ListedOrganisation(OrganisationId Id, MemberProfile Profile, bool Exists = false, string? Problem = null)
{
    private const int LongestId = 64;

    /// <summary>Reads a name, which a kind and an organisation number may follow in any order.</summary>
    internal static ListedOrganisation Read(
        string line, string usualKind, IReadOnlyDictionary<OrganisationId, string> known, DeskWords words)
    {
        var cells = ListMarker().Replace(line, "").Split([';', '\t']).Select(it => Spaces().Replace(it, " ").Trim()).ToArray();
        var name = cells[0];
        MemberProfile profile = new(usualKind, name, OrganisationNumber: null, Municipality: null);
        if (known.FirstOrDefault(it => IsSame(it.Value, name)) is { Value: not null } existing)
        {
            return new(existing.Key, profile, Exists: true);
        }

        if (!OrganisationId.TryFrom(string.Concat(SiteLinks.Slug(name).Take(LongestId)).TrimEnd('-'), out var id))
        {
            return new(id, profile with { Name = line }, Problem: words.NameNeedsLetters);
        }

        foreach (var cell in cells.Skip(1).Where(it => it.Length > 0))
        {
            var kinds = words.OrganisationKinds.AddRange(DeskWords.In("nb").OrganisationKinds);
            if (kinds.FirstOrDefault(it => IsSame(it.Name, cell) || IsSame(it.Kind, cell)).Kind is { } kind)
            {
                profile = profile with { Kind = kind };
            }
            else if (cell.Count(char.IsAsciiDigit) == 9)
            {
                profile = profile with { OrganisationNumber = cell };
            }
            else
            {
                return new(id, profile, Problem: words.UnknownCell(cell));
            }
        }

        return new(id, profile, Problem: known.ContainsKey(id) ? words.AddressIsTaken : null);
    }

    private static bool IsSame(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"[\s\p{Cc}]+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"^\s*([-–*•·]|\d+[.)])\s+")]
    private static partial Regex ListMarker();
}
