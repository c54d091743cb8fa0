using System.Collections.Immutable;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Places;

/// <summary>Sorts centres by their distance from a place. Pure.</summary>
internal static class NearestCentres
{
    /// <summary>The centres with their distances, nearest first. Those whose location is unknown come last.</summary>
    /// <param name="here">The place.</param>
    /// <param name="doors">
    /// The centres' opening statuses, each with its place. Those that are equally near stay in this order.
    /// </param>
    public static ImmutableArray<OpeningStatus> SortByDistanceFrom(
        Place here,
        IEnumerable<(OpeningStatus Door, Place? Place)> doors
    ) =>
        [
            .. from one in doors
            let distance = one.Place?.DistanceTo(here)
            orderby distance ?? double.MaxValue
            select one.Door with
            {
                Distance = distance is { } far ? (int)Math.Round(far) : null,
            },
        ];
}
