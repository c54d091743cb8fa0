using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Outages;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>What a gateway's <see cref="OpeningHoursSnapshot"/> says, from a forecast alone.</summary>
public class ForecastingDoors
{
    private static readonly DayOfWeek[] everyDay = Enum.GetValues<DayOfWeek>();

    [Theory]
    [InlineData("2026-11-03T09:00+01:00")]
    [InlineData("2026-12-23T15:29+01:00")] // before Christmas Eve, of which nobody has said anything
    [InlineData("2026-12-24T23:00+01:00")] // before a public holiday
    [InlineData("2026-10-24T23:59+02:00")] // the clocks go back
    [InlineData("2027-03-27T23:30+01:00")] // and forward
    public void the_cached_forecast_equals_the_live_opening_status_for_a_whole_day(string instant)
    {
        var read = DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture);
        var centres = Houses(DateOnly.FromDateTime(read.Date));
        var confirmed = read + OpeningForecast.RenewedAfter;
        var snapshot = Copy(centres, read) with { ConfirmedAt = confirmed };
        for (
            var now = read;
            now < confirmed + OpeningForecast.TrustedFor;
            now = now.AddMinutes(now.Minute % 30 is 0 or 29 ? 1 : 29 - (now.Minute % 30))
        )
        {
            OpenCentres openCentres = new(centres, now);
            Assert.Equal(openCentres.StatusesInDisplayOrder.AsEnumerable(), snapshot.CentreStatusesAt(now));
            Assert.Equal(
                openCentres
                    .StatusesByDistanceFrom(NetworkBackend.Places.PlaceNames.FindByNameOrPostcode("Elverum")[0])
                    .AsEnumerable(),
                snapshot.CentresNear("elverum", now)!.Doors
            );
        }
    }

    [Fact]
    public void a_forecast_older_than_a_day_shows_ring_first_instead_of_open_or_closed()
    {
        var now = TestClock.OrdinaryDay;
        var doors = Copy(Houses(new(2026, 11, 3)), now).CentreStatusesAt(now + OpeningForecast.TrustedFor);
        Assert.All(doors, door =>
            Assert.Equal(
                (door.Centre.Value == "telephone" ? DoorState.NoVisits : DoorState.RingFirst, null, null, null),
                (door.State, door.Opening, door.Next, door.Instead)
            )
        );
        Assert.All(doors, it => Assert.Null(it.Staffed));
        Assert.Equal("62 50 97 55", doors.Single(it => it.Centre.Value == "day").Telephone);
    }

    [Fact]
    public void an_old_forecast_shows_the_week_from_today()
    {
        var now = TestClock.OrdinaryDay;
        var centres = Houses(new(2026, 11, 3));
        var later = Copy(centres, now).StatusAndHoursOf(new("closing"), new(SiteWords.Bokmal, "", "/", now.AddDays(3)));
        Assert.Equal(Enumerable.Range(6, 7), later.Days.Select(it => it.Date.Day));
        Assert.DoesNotContain(later.Exceptions, it => it.Date < new DateOnly(2026, 11, 6));
    }

    [Theory]
    [InlineData(7, 59, true)]
    [InlineData(8, 0, false)]
    [InlineData(7, 60, false)]
    [InlineData(7, -1, false)]
    public void the_forecast_is_outdated_after_a_change_or_an_hour(long change, int minutes, bool isCurrent) =>
        Assert.Equal(
            isCurrent,
            Copy([], TestClock.OrdinaryDay).IsUpToDateWithDatabase(change, TestClock.OrdinaryDay.AddMinutes(minutes))
        );

    private static OpeningHoursSnapshot Copy(CentreWithHours[] centres, DateTimeOffset now) =>
        new(
            new SiteContext(SiteWords.Bokmal, "", "/", now),
            OpeningForecasts.Compute(centres, now),
            LastChangeNumber: 7,
            now
        );

    private static CentreWithHours[] Houses(DateOnly today)
    {
        CentreHours usual = new(new([new([.. everyDay], new(8, 0), new(15, 30))], []), Visits.WalkIn, Checked: today);
        return
        [
            Centre(
                "closing",
                "Gjøvik",
                "61 00 00 01",
                usual with
                {
                    Week = new(usual.Week.Times, [new(today.AddDays(1), null, [], Reason: "Kurs")]),
                }
            ),
            Centre("day", "Hamar", "62 50 97 55", usual),
            Centre(
                "night",
                "Oslo",
                "22 00 00 01",
                usual with
                {
                    Week = new([new([.. everyDay], new(20, 0), new(3, 0))], []),
                }
            ),
            Centre("ring", "Moss", "69 00 00 01", usual with { Visits = Visits.RingFirst }),
            Centre("silent", "Grue", null, null),
            Centre("telephone", "Ingensteds", "77 00 00 01", usual with { Visits = Visits.NoVisits }),
            Centre(
                "unchecked",
                "Bergen",
                "55 00 00 01",
                usual with
                {
                    Checked = today.AddDays(1 - OpeningDays.DaysUntilUnchecked),
                }
            ),
        ];
    }

    private static CentreWithHours Centre(string id, string place, string? telephone, CentreHours? hours) =>
        new(
            new(id),
            new(
                CentreKind.Local,
                id,
                Summary: null,
                place,
                Region: null,
                Site: null,
                Departments: [],
                Values: [],
                Board: null,
                telephone is null ? null : new(telephone)
            ),
            hours
        );
}
