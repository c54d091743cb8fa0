using NetworkBackend.Tests.Agendas.Reconciling;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.ExternalCalendars;

[Collection("sources"), Trait("Size", "rest")]
public class ChangingACalendarAtRandom(RunningGateway gateway)
{
    [Fact]
    public async Task the_agenda_follows_a_calendar_and_nobody_is_told_twice()
    {
        await using var desk = await CalendarAtDesk.Open(gateway);
        desk.Serve();
        await desk.Paste();

        await new RandomProgramme(gateway, desk.Centre, new CalendarEntrance(desk)).Run(Trials.Size(10, 40, 500));
    }

    /// <summary>Staff tick whatever the calendar cannot change by itself.</summary>
    private sealed class CalendarEntrance(CalendarAtDesk desk) : IProgrammeEntrance
    {
        public bool CancelsDates => true;

        public bool BringsBack => true;

        public async Task Send(ImmutableArray<PlannedGroup> groups, ImmutableArray<PlannedEvent> events)
        {
            var single = events.Select(it => new CalendarEventLines(it.Title, it.Title, it.Day, it.Hour));
            await desk.Change([.. groups.Select(ToSeries).Concat(single)]);
            if (desk.Staff.Page.QuerySelector("[name=valgt]") is not null)
            {
                await desk.Save(_ => true);
            }
        }

        private static CalendarEventLines ToSeries(PlannedGroup group)
        {
            var first = Enumerable
                .Range(-14, 7)
                .Select(ProgrammeRecords.Today.AddDays)
                .First(it => it.DayOfWeek == group.Day);
            var series = new CalendarEventLines(group.Title, group.Title, first, group.Hour).Weekly();
            return group.CancelledDates.Aggregate(series, (lines, day) => lines.Except(day));
        }
    }
}
