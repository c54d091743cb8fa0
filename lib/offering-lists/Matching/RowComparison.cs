using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Matching;

/// <summary>
/// Says whether a cell means what is stored. A list says less than a form, and spells it in other ways: "Storstua"
/// agrees with "Storstua, Storgata 5", and "50,-" with "kr 50".
/// </summary>
internal static class RowComparison
{
    public static bool IsSameTown(string? one, string? other) =>
        Names.AreSame(one?.Split(',')[0], other?.Split(',')[0]);

    public static bool HasSamePrice(ImportedRow row, string? stored) =>
        !row.HasPrice || AmountOf(row.Facts!.Price) == AmountOf(CellTextParser.NormalisePrice(stored ?? ""));

    /// <summary>Staff may have added to the list's words.</summary>
    public static bool HasSameDescription(ImportedRow row, string? stored) =>
        Names.Normalise(stored ?? "").Contains(Names.Normalise(row.Facts!.Texts[0].Body), StringComparison.Ordinal);

    public static bool HasSamePlace(ImportedRow row, OfferingView group)
    {
        var listed = row.Facts!.Place;
        var stored = group.Facts.Place;
        if (!row.HasPlace || !IsSameTown(listed.Town, stored.Town))
        {
            return !row.HasPlace;
        }

        var hasSameAddress = stored.Address is null || Mentions(stored.Address, listed.Address?.Split(',')[0]);
        if (listed.Venue is null)
        {
            return SaysOnlyTown(row) || hasSameAddress;
        }

        var hasSameName = Names.AreSame(listed.Venue, stored.Venue) || Names.AreSame(listed.Venue, stored.Address);
        return hasSameName && (row.Address.Length == 0 || hasSameAddress);
    }

    public static bool HasSamePlace(ImportedRow row, ActivityView activity)
    {
        var listed = row.Facts!.Place;
        var line = activity.Profile.Place;
        return listed switch
        {
            _ when !row.HasPlace => true,
            { Town: null } => activity.Format != ActivityFormat.Physical,
            { Venue: { } venue } => Mentions(line, venue) && Mentions(line, row.Address.Split(',')[0]),
            { Location.Kind: LocationKind.House } when activity.Profile.Location == listed.Location => true,
            _ => Mentions(line, SaysOnlyTown(row) ? listed.Town.Split(',')[0] : listed.Address?.Split(',')[0]),
        };
    }

    /// <summary>True if a row has another place or price for a course, or for one date of a group. It changes neither.</summary>
    public static bool HasIgnoredPlaceOrPrice(ListMatch match) =>
        match switch
        {
            { Group: { } group, FirstRow.Date: not null } => !match.Rows.All(it =>
                HasSamePlace(it, group) && HasSamePrice(it, group.Facts.Price)
            ),
            { Activity: { } course } when ActivityDates.HasSeveralDays(course) => !match.Rows.All(it =>
                HasSamePlace(it, course) && HasSamePrice(it, course.Profile.Price)
            ),
            _ => false,
        };

    private static bool SaysOnlyTown(ImportedRow row) =>
        row.Address.Length == 0
        && (row.Fields.Place.Length == 0 || IsSameTown(row.Fields.Place, row.Facts!.Place.Town));

    /// <summary>True if a part is among a line's parts between commas, so "Rom 1" is not in "Rom 12".</summary>
    private static bool Mentions(string? line, string? part)
    {
        var parts = (line ?? "").Split(',').Select(Names.Normalise);
        return !(part ?? "").Split(',').Select(Names.Normalise).Where(it => it.Length > 0).Except(parts).Any();
    }

    private static string AmountOf(string? price) =>
        (price ?? "")
            .ToLowerInvariant()
            .Replace("kroner", "", StringComparison.Ordinal)
            .Replace("kr", "", StringComparison.Ordinal)
            .Replace(",-", "", StringComparison.Ordinal)
            .Replace(" ", "", StringComparison.Ordinal)
            .Trim('.');
}
