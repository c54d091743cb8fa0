using NetworkBackend.Web.Offerings;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Site;

public class JoiningDailyDates
{
    [Fact]
    public void a_date_with_a_note_keeps_its_own_row()
    {
        WeeklyTime daily = new([.. Enum.GetValues<DayOfWeek>()], new(11, 0), new(13, 0));
        var facts = Cafe.Facts with { Times = new([daily], []), Notes = [new(Tuesday, "Vi møtes på stasjonen")] };
        var week = Listed(new(Monday, Monday.AddDays(3)), Centre, [Cafe with { Facts = facts }]);

        var joined = ListedDays.DailyRepeatsByFirstId(week, Monday)[week[0].Id];

        Assert.Equal([Monday.AddDays(2), Monday.AddDays(3)], joined.Select(it => it.Day));
    }
}
