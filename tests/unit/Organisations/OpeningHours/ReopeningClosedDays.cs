using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>The centre is open on weekdays from 9 to 15, and Tuesday is reopened.</summary>
public class ReopeningClosedDays
{
    private static readonly TimeOfDay usual = new(new(9, 0), new(15, 0));
    private static readonly TimeOfDay evening = new(new(12, 0), new(20, 0));
    private static readonly DateOnly friday = Tuesday.AddDays(3);
    private static readonly WeeklyException closedDay = new(Tuesday, Until: null, Times: []);
    private static readonly WeeklyException closedWeek = new(Monday, friday, Times: []);
    private static readonly WeeklyException eveningDay = closedDay with { Times = [evening] };
    private static readonly WeeklyException eveningMonth = new(Monday, Monday.AddDays(30), [evening]);

    [Theory]
    [InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public void a_day_gets_its_own_hours_back(bool areHoursForMonth, bool isClosedForWeek)
    {
        var hours = After(areHoursForMonth ? eveningMonth : eveningDay, isClosedForWeek ? closedWeek : closedDay);

        var week = hours.WeekAfter(new(Tuesday, Tuesday), Monday);

        Assert.Equal(evening, Assert.Single(week.ScheduleOn(Tuesday).Times));
        Assert.Equal(isClosedForWeek, week.IsClosedOn(friday));
    }

    [Fact]
    public void hours_that_were_removed_before_the_closing_do_not_return()
    {
        var hours = After(eveningDay, closedDay, closedDay with { AsUsual = true }, closedDay);

        var week = hours.WeekAfter(new(Tuesday, Tuesday), Monday);

        Assert.Equal(usual, Assert.Single(week.ScheduleOn(Tuesday).Times));
    }

    [Fact]
    public void removing_a_closing_gives_back_the_hours_that_it_replaced()
    {
        var week = After(eveningDay, closedWeek).WeekAfter(new(Monday, friday, RemovesException: true), Monday);

        Assert.Equal(eveningDay, Assert.Single(week.Exceptions));
    }

    [Fact]
    public void removing_one_closing_leaves_a_day_closed_that_has_another()
    {
        var week = After(closedWeek, closedDay).WeekAfter(new(Tuesday, Tuesday, RemovesException: true), Monday);

        Assert.Equal(closedWeek, Assert.Single(week.Exceptions));
    }

    private static CentreHours After(params WeeklyException[] exceptions) =>
        exceptions.Aggregate(Centre.Hours!, (hours, exception) =>
        {
            var week = hours.Week.Add(exception, Overlap.Replace, Monday).Value!;
            return hours with { Week = week, ClosedDays = ClosedDays.AfterChange(hours, week, new(Monday, Now, [])) };
        });
}
