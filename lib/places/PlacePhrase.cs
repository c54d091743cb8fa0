using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>What a term of a text is.</summary>
internal enum PlaceTermKind
{
    /// <summary>A word that says nothing about a place, or a name that is taken for an everyday word.</summary>
    Other,

    /// <summary>The name of one or more places.</summary>
    Name,

    /// <summary>A county or a part of the country.</summary>
    Area,

    /// <summary>A word that leaves the place the same.</summary>
    Filler,
}

/// <summary>A word, or the words of one name.</summary>
/// <param name="LookupKey">Its letters.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Places">The places of that name, or the towns of the area; empty for none.</param>
/// <param name="IsCapitalised">True if it has a capital that the beginning of the text does not explain.</param>
internal sealed record PlaceTerm(
    string LookupKey,
    PlaceTermKind Kind,
    ImmutableArray<Place> Places,
    bool IsCapitalised
);

/// <summary>What stands before a phrase.</summary>
internal enum PhraseStart
{
    /// <summary>Nothing, or a comma.</summary>
    Part,

    /// <summary>A preposition, or the slash between two names.</summary>
    Preposition,

    /// <summary>A street and a house number.</summary>
    Street,

    /// <summary>Other words, so four digits may be a year.</summary>
    Words,
}

/// <summary>The words between commas, prepositions and numbers. A postcode begins a phrase.</summary>
/// <param name="PrecededBy">What stands before it.</param>
/// <param name="Postcode">The postcode that it begins with; null for none.</param>
/// <param name="Terms">Its names and other words.</param>
/// <param name="IsFollowedByHouseNumber">True if a house number follows it.</param>
internal sealed record PlacePhrase(
    PhraseStart PrecededBy,
    Postcode? Postcode,
    ImmutableArray<PlaceTerm> Terms,
    bool IsFollowedByHouseNumber = false
)
{
    /// <summary>True if it says where something is, and nothing else.</summary>
    public bool HasOnlyPlaces => !IsFollowedByHouseNumber && Terms.All(it => it.Kind != PlaceTermKind.Other);

    /// <summary>True if a name in it can be taken as it stands.</summary>
    public bool HasStandaloneName => HasOnlyPlaces && Terms.Any(it => it.Kind == PlaceTermKind.Name);

    /// <summary>Its letters without fillers, to compare with names.</summary>
    public string LookupKey =>
        string.Concat(Terms.Where(it => it.Kind != PlaceTermKind.Filler).Select(it => it.LookupKey));
}
