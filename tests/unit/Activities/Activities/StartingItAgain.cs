using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// A course on four Thursdays from 18 to 20, the first on 11 March 2027: the clocks go forward after the third.
/// </summary>
public class StartingItAgain
{
    private static readonly DateTime first = new(2027, 3, 11, 18, 0, 0);

    private static readonly NewActivity course = Conference with
    {
        Profile = Profile with
        {
            Kind = ActivityKind.Course,
            Summary = "Fire torsdager",
            Url = "https://example.org/mote",
            Funding = FundingStatus.Secured,
            Partners = [new(Bikuben, PartnerRole.CoOrganiser)],
        },
        Time = new(new(null, first), new(null, first.AddDays(21).AddHours(2)), null),
        Programme =
        [
            .. Enumerable
                .Range(0, 4)
                .Select(week => new ProgrammeSession(
                    new(null, first.AddDays(7 * week)),
                    new(null, first.AddDays(7 * week).AddHours(2)),
                    $"Del {week + 1}",
                    null,
                    "Salen",
                    []
                )),
        ],
        Pools = new(new(12, [new(Kbt, 3)]), null, new(new DateTimeOffset(2027, 3, 1, 0, 0, 0, TimeSpan.Zero), null)),
        Meeting = "https://example.org/hemmelig",
        IsUnlisted = true,
    };

    private static readonly Activity held = Propose(course)
        .After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt))
        .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon))
        .After(it => it.OpenRegistration(Editor(Sagatun), null, Noon))
        .RegisterEach([1, 2]);

    [Fact]
    public void a_repeated_course_keeps_its_weekly_rhythm_and_local_hours()
    {
        var autumn = new DateTime(2027, 10, 14, 18, 0, 0); // the clocks go back after the third
        var again = Again(Sagatun, autumn);
        Assert.Equal(
            Enumerable.Range(0, 4).Select(week => autumn.AddDays(7 * week)),
            again.Facts!.Programme.Select(it => Oslo.ToLocalTime(it.Starts).DateTime)
        );
        Assert.Equal(autumn.AddDays(21).AddHours(2), Oslo.ToLocalTime(again.Times.Ends!.Value).DateTime);
    }

    [Fact]
    public void a_repeated_activity_copies_texts_and_capacity_but_no_participants_or_co_organisers()
    {
        var again = Again(Sagatun, first.AddDays(70));
        Assert.Equal(
            ("Fire torsdager", "Gardermoen", 12, true),
            (
                again.Facts!.Profile.Summary,
                again.Facts.Profile.Place,
                again.Seats.Physical!.Plan.Capacity,
                again.Facts.IsUnlisted
            )
        );
        Assert.Empty(again.Seats.All);
        Assert.Empty(again.CoOrganiserConsents);
        Assert.Equal(
            (null, null, FundingStatus.NotNeeded),
            (again.Facts.Meeting, again.Facts.Profile.Url, again.Facts.Profile.Funding)
        );
        Assert.Equal(ActivityState.Proposed, again.State);
    }

    [Fact]
    public void the_organiser_who_repeats_an_activity_owns_the_copy_without_place_or_partners()
    {
        var again = Again(Kbt, first.AddDays(70));
        Assert.Equal((Kbt, null), (again.Owner, again.Facts!.Profile.Place));
        Assert.Empty(again.Facts.Profile.Partners);
    }

    [Fact]
    public void a_non_organiser_cannot_repeat_an_activity() =>
        Assert.Equal("activity.not_organiser", held.PlanCopy(Editor(Bikuben), At(first)).Refusal?.Code);

    private static ActivityCopyRequest At(DateTime starts) => new(new(null, starts));

    private static Activity Again(OrganisationId by, DateTime starts) =>
        Propose(held.PlanCopy(Editor(by), At(starts)).Plan!);
}
