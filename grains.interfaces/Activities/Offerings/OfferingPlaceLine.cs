using NetworkBackend.Activities;
using NetworkBackend.Agendas;

namespace NetworkBackend.Offerings;

/// <summary>Writes an offering's place in the one line that an activity has for it.</summary>
public static class OfferingPlaceLine
{
    /// <summary>Null if there is nothing to write. A centre's house needs no town beside its address.</summary>
    public static string? ToActivityLine(this OfferingPlace place)
    {
        var isTownKnown =
            place is { Address: { } address, Town: { } town }
            && (
                place.Location?.Kind == LocationKind.House || address.EndsWith(town, StringComparison.OrdinalIgnoreCase)
            );
        string?[] parts = [place.Venue, place.Address, isTownKnown ? null : place.Town];
        var line = string.Join(", ", parts.OfType<string>());
        if (line.Length > ActivityProfileLimits.Place)
        {
            return place.Address ?? place.Town;
        }

        return line.Length == 0 ? null : line;
    }
}
