using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.OpenDoors;

/// <summary>Computes which centres are open in the hours to come, by the same rules as for the present. Pure.</summary>
internal static class OpeningForecasts
{
    /// <summary>With a margin for a renewal that comes late.</summary>
    private static readonly TimeSpan reach = DoorForecast.TrustedFor + (2 * DoorForecast.RenewedAfter);

    public static DoorForecast Compute(IEnumerable<CentreWithHours> centres, DateTimeOffset now)
    {
        CentreWithHours[] houses = [.. centres.OrderBy(it => it.Id.Value, StringComparer.Ordinal)];
        var today = Oslo.DayOf(now);
        return new(
            [.. StatusesByMoment(houses, now)],
            now + reach,
            new OpenCentres(houses.Select(WithHoursAsCallFirst), now).StatusesInDisplayOrder,
            [.. houses.Select(it => Compute(it, today))]
        );
    }

    /// <summary>
    /// An opening status that stays the same is the same object in the next moment, so that it is sent and kept once.
    /// </summary>
    private static IEnumerable<DoorsFromMoment> StatusesByMoment(CentreWithHours[] houses, DateTimeOffset now)
    {
        Dictionary<OrganisationId, Door> last = [];
        for (var at = now; at < now + reach; )
        {
            OpenCentres street = new(houses, at);
            yield return new(at, [.. street.StatusesInDisplayOrder.Select(Shared)]);
            at = street.NextChangeAt;
        }

        Door Shared(Door door) =>
            last.GetValueOrDefault(door.Centre) is { } known && known == door ? known : last[door.Centre] = door;
    }

    /// <summary>Without a check, the hours name no next opening either.</summary>
    private static CentreWithHours WithHoursAsCallFirst(CentreWithHours house)
    {
        if (house.Hours is { Visits: not Visits.NoVisits } hours)
        {
            return house with { Hours = hours with { Visits = Visits.RingFirst, Checked = null } };
        }

        return house;
    }

    private static CentreForecast Compute(CentreWithHours house, DateOnly today)
    {
        var latitude = house.Location?.Latitude;
        var longitude = house.Location?.Longitude;
        if (house.Hours is not { } hours)
        {
            return new(house.Id, Days: [], Exceptions: [], Checked: null, latitude, longitude);
        }

        var week = OpeningDays.HoursForSevenDaysFrom(hours, today);
        return new(
            house.Id,
            [.. week, .. OpeningDays.HoursForSevenDaysFrom(hours, today.AddDays(week.Length))],
            OpeningDays.UpcomingExceptions(hours, today),
            hours.Checked,
            latitude,
            longitude
        );
    }
}
