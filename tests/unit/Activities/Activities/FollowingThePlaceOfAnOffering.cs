using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>A group meets at the library on Tuesdays. One person has a seat on one of its dates.</summary>
public class FollowingThePlaceOfAnOffering
{
    private const string AtLibrary = "Biblioteket, Storgata 1, Hamar";

    private static readonly OfferingId group = new("off-aaaaaaaa");
    private static readonly WeeklyTimes tuesdays = new([new([DayOfWeek.Tuesday], new(9, 0), new(16, 0))], []);
    private static readonly OfferingPlace library = new("Hamar", "Biblioteket", "Storgata 1", [], Location.Elsewhere);
    private static readonly OfferingPlace park = library with { Venue = null, Address = "Parkgata 2" };
    private static readonly OfferingPlace house = new("Hamar", "Stua", "Prøvegata 3", [], Location.At(Sagatun));
    private static readonly OfferingPlace online = new(Town: null, Venue: null, Address: null, Facilities: []);
    private static readonly Activity date = WithSeat(AtLibrary, Location.Elsewhere);

    [Theory]
    [InlineData("Hamar", "Biblioteket", "Parkgata 2", "Biblioteket, Parkgata 2, Hamar")]
    [InlineData("Hamar", "Kafeen", "Storgata 1, 2317 Hamar", "Kafeen, Storgata 1, 2317 Hamar")]
    [InlineData("Elverum", "Biblioteket", "Storgata 1", "Biblioteket, Storgata 1, Elverum")]
    [InlineData("Hamar", null, null, "Hamar")]
    public void a_new_or_withheld_place_moves_the_date_and_notifies_once(
        string town,
        string? venue,
        string? address,
        string expected
    )
    {
        var change = Move(library, library with { Town = town, Venue = venue, Address = address });

        var decision = Decide(date, change);

        Assert.Equal(expected, date.After(decision).Facts!.Profile.Place);
        Assert.Equal(ScheduleAspects.Place, Assert.Single(decision.Events.OfType<ParticipantsNotified>()).Aspects);
        Assert.Empty(Decide(date.After(decision), change).Events);
    }

    [Theory]
    [InlineData("Biblioteket, Storgata 1", true)]
    [InlineData("storgata 1, 2317 Hamar", true)]
    [InlineData("Kafeen, Storgata 1, Hamar", false)]
    [InlineData("Biblioteket, Storgata 1, Elverum", false)]
    public void only_a_date_without_a_place_of_its_own_follows(string line, bool follows)
    {
        var activity = WithSeat(line, Location.Elsewhere);

        var followed = activity.After(Decide(activity, Move(library, park)));

        Assert.Equal(follows ? "Parkgata 2, Hamar" : line, followed.Facts!.Profile.Place);
    }

    [Theory]
    [InlineData("Kafeen, Storgata 1, Hamar", "Hamar"), InlineData("Parkgata 2, Hamar", "Parkgata 2, Hamar")]
    [InlineData("Storgata 1 (inngang bak), Hamar", "Hamar"), InlineData("Kafeen i Storgata 1 i Hamar", "Hamar")]
    [InlineData("Storgata 11, Hamar", "Storgata 11, Hamar"), InlineData("Storgata 1B, Hamar", "Hamar")]
    public void a_place_of_its_own_goes_only_if_it_has_the_withheld_street(string line, string expected)
    {
        var activity = WithSeat(line, Location.Elsewhere);

        var followed = activity.After(Decide(activity, Move(library, library with { Venue = null, Address = null })));

        Assert.Equal(expected, followed.Facts!.Profile.Place);
    }

    [Theory]
    [InlineData(null, "Skjulveien 7 inngang bak", "Skjulveien 7, Hamar")]
    [InlineData(null, "Skjulveien 7 (2. etasje)", "Kjøkkenet, skjulveien 7")]
    [InlineData(null, "Bakgården i Skjulveien 7", "Skjulveien 7")]
    [InlineData(null, "Skjulveien 7 B", "Skjulvn. 7b, Hamar")]
    [InlineData(null, "Skjulvegen 7", "Stua i Skjulveien 7")]
    [InlineData(null, "Skjulveien 7", "Skjulveien nr. 7")]
    [InlineData(null, "Skjulveien 7", "Skjulveien 7B")]
    [InlineData(null, "Skjulveien 7", "Skjulveien, Hamar")]
    [InlineData(null, "Olav Tryggvasons gate 12 B", "Olav Tryggvasons gt. 12")]
    [InlineData(null, "Bjørkealléen 3", "Bjørkealleen 3")]
    [InlineData(null, "Hemmeligveien 1024", "Stua, Hemmeligveien 1024")]
    [InlineData(null, "Gamle Solgården", "Stua, Gamle Solgården, Hamar")]
    [InlineData(null, "Skjulveien 7", "Skjulveien 2317 Hamar")]
    [InlineData(null, "Solgården, leilighet 3", "Stua, Solgården")]
    [InlineData(null, "Gamle Solgården (inngang bak)", "Stua, Gamle Solgården")]
    [InlineData(null, "Kjelleren, Torget 5", "Stua, Torget 5")]
    [InlineData("Leiligheten i Skjulveien 7", null, "Skjulveien 7, Hamar")]
    public void a_withheld_street_leaves_a_date_that_spells_the_address_otherwise(
        string? venue,
        string? address,
        string line
    )
    {
        var activity = WithSeat(line, Location.Elsewhere);
        var before = library with { Venue = venue, Address = address };

        var followed = activity.After(Decide(activity, Move(before, before with { Venue = null, Address = null })));

        Assert.Equal("Hamar", followed.Facts!.Profile.Place);
    }

    [Theory]
    [InlineData("Skjulveien 7", "Kinoen, Skjulveien 70, Hamar")]
    [InlineData("Skjulveien 7, rom 2", "Kinoen, rom 2, Hamar")]
    [InlineData("Kongens gate 2", "Dronningens gate 2, Hamar")]
    [InlineData("Gamle Solgården", "Gamle rådhus, Hamar")]
    [InlineData("Skjulveien 7 i 2. etasje", "Kafeen i 2. etasje i Olavshallen")]
    [InlineData("Skjulveien 7 Hamar 2317", "Kinoen, Prinsens gate 2, Hamar")]
    [InlineData("Skjulveien 7B 2. etg", "Rådhuset, inngang B")]
    [InlineData("Skjulveien 7, buss 3", "Bymarka, buss fra sentrum")]
    [InlineData("Gamle Solgården (inngang bak)", "Parkeringen bak kinoen")]
    [InlineData("Frivillighetens hus", "Litteraturens hus, Kongens gate 2")]
    [InlineData("Solgården Hamar", "Kinoen, Hamar")]
    public void a_date_at_another_address_keeps_it_when_the_offering_withholds_its_own(string address, string line)
    {
        var activity = WithSeat(line, Location.Elsewhere);
        var before = library with { Venue = null, Address = address };

        Assert.Empty(Decide(activity, Move(before, before with { Address = null })).Events);
    }

    [Fact]
    public void adding_the_streets_to_facts_of_an_earlier_release_changes_no_date()
    {
        var activity = WithSeat("Biblioteket, Storgata 1", Location.Elsewhere);
        WatchedChange change = new(Sagatun, group, Facts(library) with { Streets = null }, Facts(library));

        Assert.Empty(Decide(activity, change).Events);
    }

    [Fact]
    public void a_paused_offering_of_an_earlier_release_gets_its_streets()
    {
        var earlier = Facts(library) with { Streets = null };

        Assert.Equal(Facts(library).Streets, WatchedFactsConversion.FactsWhileOff(earlier, library).Streets);
    }

    [Fact]
    public void a_finished_course_loses_the_places_of_all_its_days_once_and_notifies_nobody()
    {
        var course = CourseOfTwoWeeks();
        var moved = course.After(Decide(course, Move(library, park), Starts.AddDays(1)));
        var change = Move(park, park with { Address = null });
        PreparedWatchedChange withholding = new(
            change,
            VenueLookup.None,
            new DroppedDays([], 0),
            IsDuringRestore: false
        );

        var decision = withholding.Decide(moved, Starts.AddDays(30));

        var hidden = moved.After(decision);
        Assert.IsType<ActivityChanged>(Assert.Single(decision.Events));
        Assert.Equal("Hamar", hidden.Facts!.Profile.Place);
        Assert.All(hidden.CourseHistory!.Held, it => Assert.Null(it.Place));
        Assert.Empty(withholding.Decide(hidden, Starts.AddDays(30)).Events);
    }

    [Fact]
    public void a_coming_date_loses_a_withheld_address_during_a_restore()
    {
        var change = Move(library, library with { Venue = null, Address = null });
        PreparedWatchedChange withholding = new(
            change,
            VenueLookup.None,
            new DroppedDays([], 0),
            IsDuringRestore: true
        );

        var hidden = date.After(withholding.Decide(date, Noon));

        Assert.Equal("Hamar", hidden.Facts!.Profile.Place);
        Assert.Empty(withholding.Decide(hidden, Noon).Events);
    }

    [Fact]
    public void a_date_that_staff_have_moved_into_the_house_stays() =>
        Assert.Empty(Decide(WithSeat(line: null, Location.At(Sagatun)), Move(library, park)).Events);

    [Fact]
    public void the_date_follows_into_a_house_and_out_again()
    {
        var inHouse = date.After(Decide(date, Move(library, house)));
        var back = inHouse.After(Decide(inHouse, Move(house, library)));

        Assert.Equal("Stua, Prøvegata 3", inHouse.Facts!.Profile.Place);
        Assert.Equal(Location.At(Sagatun), inHouse.Facts.Profile.Location);
        Assert.Equal(date.Facts!.Profile, back.Facts!.Profile);
    }

    [Fact]
    public void the_new_address_of_a_house_is_not_passed_on_twice()
    {
        var change = Move(house, house with { Address = "Nygata 4" });

        Assert.Empty(Decide(WithSeat("Stua", Location.At(Sagatun)), change).Events);
    }

    [Fact]
    public void the_date_goes_online_and_back_with_its_seats()
    {
        var decision = Decide(date, Move(library, online));
        var digital = date.After(decision);
        var back = digital.After(Decide(digital, Move(online, park)));

        Assert.Equal(ActivityFormat.Digital, digital.Format);
        Assert.Single(decision.Events.OfType<ParticipantsNotified>());
        Assert.Equal(ActivityFormat.Physical, back.Format);
        Assert.Equal("Parkgata 2, Hamar", back.Facts!.Profile.Place);
        Assert.Equal(250, back.CurrentSeatPlan.Physical!.Capacity);
    }

    [Fact]
    public void a_cancelled_date_follows_without_a_notice()
    {
        var cancelled = date.Halted(ActivityShape.Cancelled);

        var decision = Decide(cancelled, Move(library, park));

        Assert.Equal("Parkgata 2, Hamar", cancelled.After(decision).Facts!.Profile.Place);
        Assert.Empty(decision.Events.OfType<ParticipantsNotified>());
    }

    [Fact]
    public void a_cancelled_date_stays_cancelled_and_is_in_doubt_when_the_offering_goes_online()
    {
        var cancelled = date.Halted(ActivityShape.Cancelled);

        Assert.IsType<ScheduleLost>(Assert.Single(Decide(cancelled, Move(library, online)).Events));
    }

    [Fact]
    public void a_date_that_has_begun_stays() =>
        Assert.Empty(Decide(date, Move(library, park), Starts.AddMinutes(5)).Events);

    [Fact]
    public void a_listed_date_does_not_publish_the_address_of_an_offering_for_members()
    {
        var change = Move(library, park) with { After = Facts(park) with { IsForMembers = true } };

        Assert.Equal("Hamar", date.After(Decide(date, change)).Facts!.Profile.Place);
    }

    [Fact]
    public void a_private_date_does_not_get_the_address_of_an_offering_for_members()
    {
        var hidden = date.After(it => it.SetPrivate(Editor(Sagatun), isPrivate: true, Noon));
        var change = Move(library, park) with { After = Facts(park) with { IsForMembers = true } };

        Assert.Equal("Hamar", hidden.After(Decide(hidden, change)).Facts!.Profile.Place);
    }

    [Theory, InlineData(null, null), InlineData("Parkgata 2", AtLibrary)]
    public void a_held_day_keeps_its_place_unless_the_address_is_withheld(string? address, string? expected)
    {
        var course = CourseOfTwoWeeks();
        var change = Move(library, park with { Address = address });

        var followed = course.After(Decide(course, change, Starts.AddDays(1)));

        Assert.Equal(expected, Assert.Single(followed.CourseHistory!.Held).Place);
    }

    private static Activity CourseOfTwoWeeks()
    {
        ImmutableArray<ProgrammeSession> sessions = [SessionAt(Starts), SessionAt(Starts.AddDays(7))];
        var plan = Conference with
        {
            Profile = date.Facts!.Profile,
            Time = new(sessions[0].Starts, sessions[^1].Ends, Period: null),
            Programme = sessions,
        };
        return Propose(plan).After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));

        static ProgrammeSession SessionAt(DateTimeOffset starts) =>
            new(new Moment(starts, Local: null), new Moment(starts.AddHours(2), Local: null), "Kveld", null, null, []);
    }

    private static WatchedFacts Facts(OfferingPlace place) => new WatchedFacts(Sagatun, tuesdays).WithPlace(place);

    private static WatchedChange Move(OfferingPlace from, OfferingPlace to) =>
        new(Sagatun, group, Facts(from), Facts(to)) { NewPlace = to };

    private static Activity WithSeat(string? line, Location location)
    {
        var profile = Profile with { Offering = group, Place = line, Location = location };
        return Propose(Conference with { Profile = profile })
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon))
            .After(it => it.OpenRegistration(Editor(Sagatun), null, Noon))
            .RegisterEach(1);
    }

    private static Decision<ActivityEvent> Decide(Activity activity, WatchedChange change, DateTimeOffset? now = null)
    {
        OfferingFollower follower = new(change, StoredTextFactory.FromBody("Endret"), droppedDays: [], now ?? Noon);
        return activity.OnVenueOrOfferingChanged(change, VenueLookup.None, now ?? Noon, follower);
    }
}
