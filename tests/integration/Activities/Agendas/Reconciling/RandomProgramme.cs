using NetworkBackend.Deadlines;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>
/// Changes a programme at random through one entrance, while staff cancel dates and people sign up. After each sending
/// the agenda is the sender's but for staff's cancellations, nobody was told twice, and a repetition writes no event.
/// </summary>
internal sealed class RandomProgramme(RunningGateway gateway, string centre, IProgrammeEntrance entrance)
{
    private const int DaysCompared = 14;
    private const int MaxItemsOfAKind = 5;

    private readonly Random _chance = new(Trials.Seed);
    private readonly ProgrammeRecords _records = new(gateway, centre);
    private readonly DateOnly _firstDay = ProgrammeRecords.Today.AddDays(3);
    private readonly List<PlannedGroup> _groups = [];
    private readonly List<PlannedEvent> _events = [];
    private readonly HashSet<string> _dropped = [];

    /// <summary>The day is null for an event, which stays cancelled wherever its sender moves it.</summary>
    private readonly HashSet<(string Title, DateOnly? Day)> _cancelledByStaff = [];

    private readonly Dictionary<string, DayOfWeek> _sentWeekdays = [];

    /// <summary>The title of each registration's event.</summary>
    private readonly Dictionary<string, string> _registrations = [];

    private IEnumerable<DateOnly> Days => Enumerable.Range(0, DaysCompared).Select(_firstDay.AddDays);

    public async Task Run(int rounds)
    {
        Trials.Note($"random programme through {entrance.GetType().Name}: seed {Trials.Seed}, {rounds} rounds");
        AddGroup();
        AddEvent();
        AgendaDate[] agenda = [];
        for (var round = 0; round < rounds; round++)
        {
            ChangePlan();
            ChangePlan();
            agenda = await SendAndCheck(agenda, $"seed {Trials.Seed}, round {round}");
            await ActAsStaffAndParticipants(agenda);
            agenda = await _records.ReadAgenda(_firstDay, Days.Last());
        }

        await _records.EndOfferings();
    }

    private async Task<AgendaDate[]> SendAndCheck(AgendaDate[] before, string trial)
    {
        var noticesBefore = await _records.CountNotices();
        await Send();
        MoveCancellationsByStaff();
        var after = await _records.ReadAgenda(_firstDay, Days.Last());
        var shown = after.Select(it => $"{it.Title} {it.Day:O} {it.Hour}").Order();
        Assert.Equal($"{trial}: {string.Join(", ", ExpectedDates().Order())}", $"{trial}: {string.Join(", ", shown)}");

        var notices = await _records.CountNotices();
        foreach (var (id, title) in _registrations)
        {
            var hasChanged =
                before.SingleOrDefault(it => it.Title == title) != after.SingleOrDefault(it => it.Title == title);
            var told = notices.GetValueOrDefault(id) - noticesBefore.GetValueOrDefault(id);
            Assert.True(told == (hasChanged ? 1 : 0), $"{trial}: a participant of {title} was told {told} times");
        }

        var events = await _records.CountEvents();
        await Send();
        Assert.True(events == await _records.CountEvents(), $"{trial}: sending it again wrote events");
        return after;
    }

    private Task Send() =>
        entrance.Send(
            [.. _groups.Where(it => !_dropped.Contains(it.Title))],
            [.. _events.Where(it => !_dropped.Contains(it.Title))]
        );

    private void MoveCancellationsByStaff()
    {
        foreach (var planned in _groups.Where(it => !_dropped.Contains(it.Title)))
        {
            var formerWeekday = _sentWeekdays.GetValueOrDefault(planned.Title, planned.Day);
            var successors =
                from cancelled in _cancelledByStaff
                where cancelled.Title == planned.Title && cancelled.Day!.Value.DayOfWeek == formerWeekday
                let day = MondayOf(cancelled.Day!.Value).AddDays(DaysAfterMonday(planned.Day))
                where PublicHolidays.On(day) is null && !planned.CancelledDates.Contains(day)
                select (planned.Title, (DateOnly?)day);
            _cancelledByStaff.UnionWith(successors.ToList());
            _sentWeekdays[planned.Title] = planned.Day;
        }
    }

    private static int DaysAfterMonday(DayOfWeek weekday) => ((int)weekday + 6) % 7;

    private static DateOnly MondayOf(DateOnly day) => day.AddDays(-DaysAfterMonday(day.DayOfWeek));

    private IEnumerable<string> ExpectedDates()
    {
        var ofGroups =
            from planned in _groups
            from day in Days.Except(planned.CancelledDates)
            where day.DayOfWeek == planned.Day && PublicHolidays.On(day) is null
            where !_cancelledByStaff.Contains((planned.Title, day))
            select (planned.Title, Day: day, planned.Hour);
        var ofEvents = _events
            .Where(it => !_cancelledByStaff.Contains((it.Title, null)))
            .Select(it => (it.Title, it.Day, it.Hour));
        return ofGroups
            .Concat(ofEvents)
            .Where(it => !_dropped.Contains(it.Title))
            .Select(it => $"{it.Title} {it.Day:O} {it.Hour}");
    }

    private void ChangePlan()
    {
        var groupIndex = _chance.Next(_groups.Count);
        var eventIndex = _chance.Next(_events.Count);
        var group = _groups[groupIndex];
        var title = _chance.Next(2) == 0 ? group.Title : _events[eventIndex].Title;
        switch (_chance.Next(7))
        {
            case 0 when _groups.Count < MaxItemsOfAKind:
                AddGroup();
                break;
            case 1 when _events.Count < MaxItemsOfAKind:
                AddEvent();
                break;
            case 2:
                _groups[groupIndex] = group with { Day = AnyDay().DayOfWeek, Hour = AnyHour(), CancelledDates = [] };
                break;
            case 3 when entrance.CancelsDates:
                var dates = Days.Where(it => it.DayOfWeek == group.Day && _chance.Next(2) == 0);
                _groups[groupIndex] = group with { CancelledDates = [.. dates] };
                break;
            case 4:
                _dropped.Add(title);
                break;
            case 5 when entrance.BringsBack:
                _dropped.Clear();
                break;
            default:
                _events[eventIndex] = _events[eventIndex] with { Day = AnyDay(), Hour = AnyHour() };
                break;
        }
    }

    private async Task ActAsStaffAndParticipants(AgendaDate[] agenda)
    {
        var staff = gateway.Operator;
        var byKind = agenda.ToLookup(it => it.Id.StartsWith("act-", StringComparison.Ordinal));

        // In this week, the hour of the run would decide whether a cancellation can move.
        var ofLaterWeeks = byKind[false].Where(it => MondayOf(it.Day) > ProgrammeRecords.Today);
        foreach (var date in ofLaterWeeks.Where(_ => _chance.Next(8) == 0))
        {
            await staff
                .Put($"/v1/offerings/{date.Id}/dates/{date.Day:O}", new { times = Array.Empty<object>() })
                .IsStatus(200);
            _cancelledByStaff.Add((date.Title, date.Day));
        }

        foreach (var date in byKind[true].Where(_ => _chance.Next(2) == 0))
        {
            var person = new { name = $"Deltaker {_registrations.Count}" };
            var registration = await staff.Post($"/v1/activities/{date.Id}/registrations", person).IsStatus(201);
            _registrations[registration.Text("id")] = date.Title;
            if (_chance.Next(8) == 0)
            {
                var cancellation = new { to = "cancelled", reason = "Sykdom." };
                await staff.Post($"/v1/activities/{date.Id}/shape", cancellation, IfMatch.Any).IsStatus(200);
                _cancelledByStaff.Add((date.Title, null));
            }
        }
    }

    private void AddGroup() =>
        _groups.Add(new($"Gruppe {(char)('A' + _groups.Count)}", AnyDay().DayOfWeek, AnyHour(), []));

    private void AddEvent() => _events.Add(new($"Kveld {(char)('A' + _events.Count)}", AnyDay(), AnyHour()));

    private DateOnly AnyDay() => _firstDay.AddDays(_chance.Next(DaysCompared));

    private int AnyHour() => _chance.Next(10, 20);
}
