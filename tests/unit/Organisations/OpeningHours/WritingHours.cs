using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class WritingHours
{
    private static readonly OrganisationId centre = new("sagatun");
    private static readonly Caller editor = TestCaller.Editor(centre);
    private static readonly DateOnly today = new(2026, 12, 21);
    private static readonly CentreHours hours = new(
        WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday], new(10, 0), new(14, 0))],
        },
        Visits.WalkIn,
        Checked: today.AddDays(-30)
    );

    private static readonly CentreOpeningHours written = CentreOpeningHours.None.With(new HoursWritten(hours));

    [Fact]
    public void writing_the_same_hours_twice_changes_nothing() =>
        Assert.Empty(written.Put(editor, centre, hours, today, context: default).Events);

    [Fact]
    public void only_the_centres_editors_can_write_or_check_its_hours()
    {
        Assert.Equal(
            HoursRefusals.NotAnEditor,
            CentreOpeningHours.None.Put(editor, new("kbt"), hours, today, context: default).Refusal
        );
        Assert.Equal(
            HoursRefusals.NotAnEditor,
            written.ConfirmHours(editor with { Role = Role.Reader }, centre, today).Refusal
        );
    }

    [Fact]
    public void hours_that_end_before_they_start_are_refused() =>
        Assert.Equal(
            WeeklyRefusals.EndsTooEarly.Code,
            CentreOpeningHours
                .None.Put(
                    editor,
                    centre,
                    hours with
                    {
                        Week = WeeklyTimes.None with { Times = [new([DayOfWeek.Monday], new(10, 0), new(9, 0))] },
                    },
                    today,
                    context: default
                )
                .Refusal!.Code
        );

    /// <summary>"Updated" is not "checked".</summary>
    [Fact]
    public void a_change_without_a_check_date_keeps_the_last_check_date()
    {
        var change = Assert.Single(
            written
                .Put(editor, centre, hours with { Visits = Visits.RingFirst, Checked = null }, today, context: default)
                .Events
        );
        Assert.Equal(hours.Checked, written.With(change).Hours!.Checked);
    }

    [Fact]
    public void each_change_of_the_centres_phone_number_clears_the_copy_in_the_hours_once()
    {
        var earlier = CentreOpeningHours.None.With(
            new HoursWritten(hours with { Telephone = "61 00 00 00", Address = "Storgata 1" })
        );
        ContactChanged changed = new(CentreVersion: 2, Telephone: true, Address: false);
        var followed = earlier.With(Assert.Single(earlier.FollowContact(changed).Events));
        Assert.Equal((null, "Storgata 1"), (followed.Hours!.Telephone, followed.Hours.Address));
        Assert.Empty(followed.FollowContact(changed).Events);
        Assert.Single(followed.FollowContact(changed with { CentreVersion = 3 }).Events);

        // A message can be overtaken.
        Assert.Single(followed.FollowContact(new(CentreVersion: 1, Telephone: false, Address: true)).Events);
    }

    [Fact]
    public void a_check_date_in_the_future_is_refused() =>
        Assert.Equal(
            HoursRefusals.CheckedLater,
            written.Put(editor, centre, hours with { Checked = today.AddDays(1) }, today, context: default).Refusal
        );

    [Fact]
    public void checking_the_hours_sets_todays_date_once_a_day()
    {
        var now = written.With(Assert.Single(written.ConfirmHours(editor, centre, today).Events));
        Assert.Equal(today, now.Hours!.Checked);
        Assert.Empty(now.ConfirmHours(editor, centre, today).Events);
        Assert.Equal(HoursRefusals.NotFound, CentreOpeningHours.None.ConfirmHours(editor, centre, today).Refusal);
    }
}
