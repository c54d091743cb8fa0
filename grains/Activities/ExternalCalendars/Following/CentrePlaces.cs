using NetworkBackend.Agendas;
using NetworkBackend.Lists.Rows;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Says where a calendar's places are, by a centre's programme and by what staff answer. Pure.</summary>
internal sealed class CentrePlaces(CentreWithHours centre, OwnItems items)
{
    private readonly KnownPlaces _known = KnownPlaces.Of(centre.Id, centre.Address, items.Offerings, items.Activities);

    /// <summary>An activity has its place and address in one line.</summary>
    public static string? ToOneLine(WantedPlace place)
    {
        var rest = place.Location == Location.Elsewhere ? place.Address ?? place.Town : null;
        var isRepeated = rest is null || place.Venue!.Contains(rest, StringComparison.OrdinalIgnoreCase);
        return isRepeated ? place.Venue : $"{place.Venue}, {rest}";
    }

    public bool IsKnown(string place) => FindKnown(place) is not null;

    /// <summary>An entry without a place is in the house. Returns null if nobody has said where this one is.</summary>
    public WantedPlace? Resolve(string? place, ImmutableArray<CalendarPlace> answers)
    {
        var given = answers.Where(it => it.Name == place).Select(it => new PlaceAnswer(it.IsInHouse, it.Address));
        var answer = place is null ? new(IsInHouse: true) : FindKnown(place) ?? given.FirstOrDefault();
        var town = centre.Location?.Name ?? centre.Town;
        if (answer is not { IsInHouse: false })
        {
            return answer is null ? null : new(town, place, centre.Address, Location.At(centre.Id));
        }

        var located = CentrePremisesMatching.LocateOnMap(centre, town: null, answer.Address ?? place);
        return new(answer.Town ?? located?.Name ?? town, place, answer.Address, Location.Elsewhere);
    }

    /// <summary>Apple and Google write the address after the name.</summary>
    private PlaceAnswer? FindKnown(string place) => _known.Find(place) ?? _known.Find(place.Split(',')[0]);
}
