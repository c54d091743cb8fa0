using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.OpeningHours;

/// <summary>Computes which centres are open in the hours to come, by the same rules as for the present. Pure.</summary>
internal static class OpeningForecasts
{
    /// <summary>With a margin for a renewal that comes late.</summary>
    private static readonly TimeSpan reach = OpeningForecast.TrustedFor + (2 * OpeningForecast.RenewedAfter);

    public static OpeningForecast Compute(IEnumerable<CentreWithHours> centres, DateTimeOffset now)
    {
        CentreWithHours[] centresWithHours = [.. centres.OrderBy(it => it.Id.Value, StringComparer.Ordinal)];
        var today = Oslo.DayOf(now);
        return new(
            [.. StatusesByMoment(centresWithHours, now)],
            now + reach,
            new OpenCentres(centresWithHours.Select(WithHoursAsCallFirst), now).StatusesInDisplayOrder,
            [.. centresWithHours.Select(it => Compute(it, today))]
        );
    }

    /// <summary>
    /// An opening status that stays the same is the same object in the next moment, so that it is sent and kept once.
    /// </summary>
    private static IEnumerable<OpeningStatusesFromMoment> StatusesByMoment(
        CentreWithHours[] centres,
        DateTimeOffset now
    )
    {
        Dictionary<OrganisationId, OpeningStatus> last = [];
        for (var at = now; at < now + reach; )
        {
            OpenCentres openCentres = new(centres, at);
            yield return new(at, [.. openCentres.StatusesInDisplayOrder.Select(Shared)]);
            at = openCentres.NextChangeAt;
        }

        OpeningStatus Shared(OpeningStatus door) =>
            last.GetValueOrDefault(door.Centre) is { } knownDoor && knownDoor == door
                ? knownDoor
                : last[door.Centre] = door;
    }

    /// <summary>Without a check, the hours name no next opening either.</summary>
    private static CentreWithHours WithHoursAsCallFirst(CentreWithHours centre)
    {
        if (centre.Hours is { Visits: not Visits.NoVisits } hours)
        {
            return centre with { Hours = hours with { Visits = Visits.RingFirst, Checked = null } };
        }

        return centre;
    }

    private static CentreForecast Compute(CentreWithHours centre, DateOnly today)
    {
        var latitude = centre.Location?.Latitude;
        var longitude = centre.Location?.Longitude;
        if (centre.Hours is not { } hours)
        {
            return new(centre.Id, Days: [], Exceptions: [], Checked: null, latitude, longitude);
        }

        var week = OpeningDays.HoursForSevenDaysFrom(hours, today);
        return new(
            centre.Id,
            [.. week, .. OpeningDays.HoursForSevenDaysFrom(hours, today.AddDays(week.Length))],
            OpeningDays.UpcomingExceptions(hours, today),
            hours.Checked,
            latitude,
            longitude
        )
        {
            SpecialHours = UpcomingSpecialHours.Compute(hours.Week, today),
        };
    }
}
