using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

/// <summary>
/// The house is open from 9 to 15. On Tuesday it has a course from 17 to 19, and a café from 20 to 1.
/// </summary>
public class WalkingIntoAClosedHouse
{
    private static readonly CentreWithHours centre = Centre with { Hours = Centre.Hours! with { Checked = Monday } };
    private static readonly CentreWithHours other = centre with { Id = new("annet") };

    private static readonly OfferingView cafe = Cafe.With(times =>
        times with
        {
            Times = [new([DayOfWeek.Tuesday], new(20, 0), new(1, 0))],
        }
    );

    private static readonly ActivityView course = Course with
    {
        Profile = Course.Profile with
        {
            Access = OfferingAccess.WalkIn,
            Location = Location.At(centre.Id),
            Tags = ["Unge"],
        },
    };

    [Fact]
    public void a_closed_centre_shows_its_next_drop_in_item_until_the_item_ends()
    {
        AgendaSources sources = new([centre], [cafe], [course]);
        int[] hours = [-1, 8, 12, 18, 19, 24, 25];

        var named = hours.Select(it =>
            sources.Directory.OpenCentresAt(At(Tuesday, 0).AddHours(it)).StatusesInDisplayOrder[0].WalkIn
        );

        Assert.Equal([null, "Kurs", null, "Kurs", "Kafé", "Kafé", null], named.Select(it => it?.Titles[0].Title));
    }

    [Fact]
    public void an_uncertain_off_site_or_contact_first_item_is_not_shown_as_drop_in()
    {
        OfferingView[] offerings =
        [
            cafe.With(it => it.With(new(Tuesday, null, []))),
            cafe.With(it => it with { Until = Monday }),
            cafe with
            {
                IsHouseDeclined = true,
            },
            cafe with
            {
                Facts = cafe.Facts with { Checked = Monday.AddYears(-1) },
            },
            cafe with
            {
                Facts = cafe.Facts with { Access = OfferingAccess.ContactFirst },
            },
            cafe with
            {
                Facts = cafe.Facts with { Place = new("Hamar", null, "Parkgata 1", []) },
            },
        ];

        Assert.All(offerings, it =>
            Assert.Empty(WalkIns.RemainingTodayByCentre(new([centre], [it], []), At(Tuesday, 18)))
        );
        Assert.Empty(
            WalkIns.RemainingTodayByCentre(
                new([centre.With(new(Tuesday, null, []))], [cafe], [course]),
                At(Tuesday, 18)
            )
        );
    }

    [Fact]
    public void the_host_centre_shows_another_centres_drop_in_item_and_is_listed_first()
    {
        var borrowed = course with { Owner = other.Id };

        var doors = new AgendaSources([other, centre], [], [borrowed])
            .Directory.OpenCentresAt(At(Tuesday, 18))
            .StatusesInDisplayOrder;

        Assert.Equal(centre.Id, doors[0].Centre);
        Assert.Equal(ForWhom.YoungPeople, Assert.Single(doors[0].WalkIn!.ForWhom));
        Assert.Null(doors[1].WalkIn);
    }

    [Fact]
    public void cached_opening_hours_still_end_at_closing_time()
    {
        var directory = new AgendaSources([centre], [], []).Directory;

        Assert.Single(directory.CentresOpenOn(Monday, [other.Id, centre.Id], At(Monday, 14)));
        Assert.Empty(directory.CentresOpenOn(Monday, [centre.Id], At(Monday, 15)));
        Assert.Single(directory.CentresOpenOn(Tuesday, [centre.Id], At(Monday, 15)));
    }

    [Theory]
    [InlineData(0, 14, Visits.WalkIn, true), InlineData(0, 15, Visits.WalkIn, false)]
    [InlineData(1, 8, Visits.RingFirst, false), InlineData(5, 8, Visits.WalkIn, false)]
    [InlineData(17, 8, Visits.WalkIn, false), InlineData(63, 8, Visits.WalkIn, false)]
    public void a_centre_counts_as_open_only_with_checked_hours_that_have_not_ended(
        int days,
        int hour,
        Visits visits,
        bool isOpen
    )
    {
        AgendaSources sources = new([centre with { Hours = centre.Hours! with { Visits = visits } }], [], []);

        Assert.Equal(
            isOpen,
            sources.Directory.CentresOpenOn(Monday.AddDays(days), [centre.Id], At(Monday, hour)).Any()
        );
    }
}
