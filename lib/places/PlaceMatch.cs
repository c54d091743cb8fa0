using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>How much a text says about its place, the least first.</summary>
internal enum PlaceCertainty
{
    /// <summary>
    /// Worth showing to somebody who asked, who is informed that it is a guess. Nothing is placed by it.
    /// </summary>
    Possible,

    /// <summary>Enough to place something, but other words in the text are not understood, or disagree.</summary>
    Likely,

    /// <summary>The text names the place.</summary>
    Certain,

    /// <summary>The text is a postal address, whose postcode leaves no doubt.</summary>
    Postal,
}

/// <summary>The places that a text may mean.</summary>
/// <param name="Places">The most likely first; empty for none.</param>
/// <param name="Certainty">How much the text says.</param>
/// <param name="IsOnlyNameOrPostcode">
/// True if the text is the name or postcode of the place, and no street address or house there.
/// </param>
/// <param name="IsArea">
/// True if the text is a county or a part of the country, and the places are some of its towns.
/// </param>
internal sealed record PlaceMatch(
    ImmutableArray<Place> Places,
    PlaceCertainty Certainty,
    bool IsOnlyNameOrPostcode = false,
    bool IsArea = false
)
{
    public static PlaceMatch None { get; } = new([], PlaceCertainty.Possible);
}
