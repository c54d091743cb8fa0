using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Offerings.Desk.ListDesk;

namespace NetworkBackend.Tests.Offerings.Desk;

/// <summary>A centre changes its list at random, while staff cancel dates and people sign up.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class PastingRandomLists(RunningGateway gateway)
{
    private const int Weeks = 3;
    private const int SeminarDay = 5;

    private static readonly string[] weekdays = ["mandag", "tirsdag", "onsdag", "torsdag", "fredag"];

    private readonly Random _random = new(Trials.Seed);

    /// <summary>The sender's list: each group's weekday from Monday, its hour and its price.</summary>
    private readonly SortedDictionary<string, Slot> _list = new(StringComparer.Ordinal);

    /// <summary>What the site should have of each group in each week.</summary>
    private readonly Dictionary<(string Title, int Week), Slot> _expected = [];
    private readonly HashSet<(string Title, int Week)> _cancelled = [];
    private readonly Dictionary<string, int> _expectedNotices = [];
    private int _seminarHour = 12;
    private int _groupsMade;

    [Fact]
    public async Task the_agenda_follows_the_list_and_each_participant_is_told_once()
    {
        var rounds = Trials.Size(8, 30, 300);
        Trials.Note($"{nameof(PastingRandomLists)}: seed {Trials.Seed}, {rounds} lists");
        using var desk = await Open(gateway);
        var seminar = await desk.OpenActivity(
            ExampleItems.Activity(
                desk.Centre,
                $"{Day(SeminarDay)}T12:00",
                $"{Day(SeminarDay)}T14:00",
                "Fagdag",
                place: Address
            )
        );

        for (var round = 0; round < rounds; round++)
        {
            var registration = await desk.SignUp(seminar);
            _expectedNotices[registration] = await desk.CountNotices(registration);
            await ChangeAndPaste(desk);
            await CancelADate(desk);

            var versions = await ReadVersions(desk, seminar);
            await desk.PasteAndSave(ListText());
            Assert.Equal(versions, await ReadVersions(desk, seminar));
            Assert.Equal(ExpectedAgenda().Order(), (await desk.Agenda(weeks: Weeks)).Order());
        }

        foreach (var (registration, notices) in _expectedNotices)
        {
            Assert.Equal(notices, await desk.CountNotices(registration));
        }
    }

    private async Task ChangeAndPaste(ListDesk desk)
    {
        var firstWeek = _random.Next(Weeks);
        var ended = _list.Count > 4 ? PickGroup() : null;
        var hasNewTimes = false;
        foreach (var title in _list.Keys.Where(it => it != ended && _random.Next(2) == 0).ToArray())
        {
            hasNewTimes |= ChangeGroup(title, firstWeek);
        }

        // Without new times the page chooses the day, which this model does not know.
        ended = hasNewTimes ? ended : null;
        _list.Remove(ended ?? "");

        ChangeGroup($"Gruppe {++_groupsMade:000}", firstWeek: 0);
        var movesSeminar = _random.Next(2) == 0;
        _seminarHour = movesSeminar ? 12 + ((_seminarHour - 11) % 3) : _seminarHour;

        await desk.Paste(ListText());
        Array.ForEach(ended is null ? [] : desk.Ticks(ended), it => it.IsChecked = true);
        if (movesSeminar)
        {
            var tick = Assert.Single(desk.Ticks("Fagdag"));
            Assert.False(tick.IsChecked);
            tick.IsChecked = true;
            _expectedNotices.Keys.ToList().ForEach(it => _expectedNotices[it]++);
        }

        // Without new times, another day would correct the last change.
        await desk.Save(hasNewTimes ? [("gjelder-fra", Day(7 * firstWeek))] : []);
        for (var week = firstWeek; ended is not null && week < Weeks; week++)
        {
            _expected.Remove((ended, week));
        }

        foreach (var (title, slot) in _list)
        {
            Assert.Equal($"{slot.Price} kr", (await desk.Group(title)).Text("price"));
        }
    }

    /// <returns>True if the group has another day or hour than before.</returns>
    private bool ChangeGroup(string title, int firstWeek)
    {
        Slot slot = new(_random.Next(weekdays.Length), _random.Next(10, 14), _random.Next(1, 9) * 10);
        var before = _list.GetValueOrDefault(title);
        _list[title] = slot;
        if ((before?.Day, before?.Hour) == (slot.Day, slot.Hour))
        {
            return false;
        }

        for (var week = firstWeek; week < Weeks; week++)
        {
            _expected[(title, week)] = slot;
        }

        return true;
    }

    private async Task CancelADate(ListDesk desk)
    {
        var title = PickGroup();
        var week = _random.Next(Weeks);
        var day = (7 * week) + _expected[(title, week)].Day;
        var path = $"{await desk.GroupPath(title)}/dates/{Day(day)}";
        await gateway.Operator.Put(path, new { reason = "Sykdom" }, IfMatch.Any).IsStatus(200);
        _cancelled.Add((title, week));
    }

    /// <summary>Each event of a group raises its version, and the seminar's are in the audit log.</summary>
    private async Task<string> ReadVersions(ListDesk desk, string seminarPath)
    {
        List<string?> versions = [];
        foreach (var title in _list.Keys)
        {
            versions.Add((await desk.Group(title)).Tag);
        }

        var log = await gateway.Operator.Get($"/v1/audit?stream=activity/{seminarPath.Split('/')[^1]}&limit=1");
        return string.Join(' ', [.. versions, log.Items.Single().ToString()]);
    }

    private string PickGroup() => _list.Keys.ElementAt(_random.Next(_list.Count));

    private string ListText()
    {
        var groups = _list.Select(it =>
            $"{it.Key};{weekdays[it.Value.Day]} {it.Value.Hour}-{it.Value.Hour + 2};{it.Value.Price}"
        );
        return string.Join(
            '\n',
            ["Navn;Når;Pris", .. groups, $"Fagdag;{Day(SeminarDay)} {_seminarHour}-{_seminarHour + 2}"]
        );
    }

    private IEnumerable<string> ExpectedAgenda()
    {
        var dates =
            from entry in _expected
            let day = (7 * entry.Key.Week) + entry.Value.Day
            where !_cancelled.Contains(entry.Key)
            select $"{day} {entry.Value.Hour} {entry.Key.Title}";
        return dates.Append($"{SeminarDay} {_seminarHour} Fagdag");
    }

    private sealed record Slot(int Day, int Hour, int Price);
}
