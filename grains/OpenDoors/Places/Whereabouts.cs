using System.Collections.Immutable;

namespace NetworkBackend.OpenDoors.Places;

/// <summary>A place that a visitor asked for.</summary>
/// <param name="Place">The most likely one.</param>
/// <param name="Name">Its name; with its county if others may be meant.</param>
/// <param name="Others">Other places that may be meant, with their counties.</param>
/// <param name="IsGuess">True if no place has the name that was typed.</param>
internal sealed record SoughtPlace(Place Place, string Name, ImmutableArray<string> Others, bool IsGuess);

/// <summary>Says where a centre, an offering or a visitor is. Pure.</summary>
internal static class Whereabouts
{
    /// <summary>How far people travel to a centre or a group, in kilometres.</summary>
    public const int Reach = 60;

    /// <summary>The place of a town and a street address; null if neither names one.</summary>
    /// <param name="town">The town, as staff wrote it.</param>
    /// <param name="address">The street address.</param>
    /// <param name="region">The region of the centre, which may choose between places of one name.</param>
    public static Place? Of(string? town, string? address, string? region)
    {
        ImmutableArray<Place> places = town is null ? [] : PlaceNames.Find(town);
        if (places.IsEmpty && address is not null)
        {
            places = PlaceNames.Find(address[(address.LastIndexOf(',') + 1)..]);
        }

        return places.FirstOrDefault(it => it.Area == region) ?? places.FirstOrDefault();
    }

    /// <summary>The place that a visitor typed; null if the text is none in Norway.</summary>
    public static SoughtPlace? Sought(string text)
    {
        var named = PlaceNames.Find(text);
        return (named.IsEmpty ? PlaceNames.Guess(text) : named) is [var first, .. var others]
            ? new(first, others.IsEmpty ? first.Name : first.FullName, [.. others.Select(it => it.FullName)], IsGuess: named.IsEmpty)
            : null;
    }
}
