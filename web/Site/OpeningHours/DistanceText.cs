using NetworkBackend.OpeningHours;

namespace NetworkBackend.Web.OpeningHours;

/// <summary>Says how far an entry is from the place that somebody typed.</summary>
internal static class DistanceText
{
    /// <summary>For example ", 27 km"; null in the same town, or if the distance is unknown.</summary>
    public static string? Suffix(int? kilometres) => kilometres > 0 ? $", {kilometres} km" : null;

    public static string? Suffix(OpeningStatusesNearPlace? place, OrganisationId centre) =>
        Suffix(place?.Doors.FirstOrDefault(it => it.Centre == centre)?.Distance);
}
