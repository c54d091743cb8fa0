using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Desk;

/// <summary>A centre in Hamar that is open from 10 to 15 every day, at eight in the morning of an ordinary day.</summary>
internal sealed class StagedDay(RunningGateway gateway, SetClock clock, string centre, DateOnly today) : IDisposable
{
    private static readonly string[] weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

    public string Centre => centre;

    public DateOnly Today => today;

    public string Home => $"/desk/{centre}";

    /// <summary>An editor, who signs in again whenever the clock is set.</summary>
    public Visitor Staff { get; private set; } = null!;

    /// <summary>Moves the clock on to a day that has no holiday in the two weeks around it, and no new year.</summary>
    public static async Task<StagedDay> Create(RunningGateway gateway, SetClock clock)
    {
        var today = Enumerable.Range(1, 400).Select(Oslo.DayOf(clock.Now).AddDays).First(IsFarFromHolidays);
        StagedDay day = new(gateway, clock, await gateway.CreateCentre(), today);
        await day.SetClockTo(8);
        var hours = new
        {
            visits = "walk-in",
            address = "Storgata 1, 2317 Hamar",
            times = Times(weekdays, 10, 15),
            @checked = $"{today:O}",
        };
        await gateway.Operator.Put($"/v1/centres/{day.Centre}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        return day;
    }

    public async Task SetClockTo(int hour, int daysLater = 0)
    {
        clock.Now = Oslo.InstantOfLocalTime(today.AddDays(daysLater).ToDateTime(new(hour, 0))).ToUniversalTime();
        Staff?.Dispose();
        Staff = await Visitor.SignInAt(gateway, centre);
    }

    /// <summary>A group that meets for two hours on today's weekday.</summary>
    public async Task<string> AddGroup(string title, int hour, bool isOnline = false)
    {
        var group = new
        {
            owner = centre,
            kind = "drop-in",
            access = "walk-in",
            town = isOnline ? null : "Hamar",
            location = isOnline ? null : new { kind = "house", centre },
            publish = true,
            texts = ExampleItems.InBokmal(title, "Velkommen."),
            times = Times([weekdays[(int)today.DayOfWeek]], hour, hour + 2),
        };
        var created = await gateway.Operator.Post("/v1/offerings", group).IsStatus(201);
        return created.Text("id");
    }

    /// <summary>Lets a group meet for two hours from each of two hours of the day.</summary>
    public async Task AddTimeToGroup(string group, int firstHour, int secondHour)
    {
        string[] days = [weekdays[(int)today.DayOfWeek]];
        object[] times = [.. Times(days, firstHour, firstHour + 2), .. Times(days, secondHour, secondHour + 2)];
        await gateway.Operator.Patch($"/v1/offerings/{group}", new { times }, IfMatch.Any).IsStatus(200);
    }

    /// <summary>An activity with sign-up, which meets for two hours on these days from today.</summary>
    public async Task<string> AddActivity(
        string title,
        int hour,
        int[]? days = null,
        string? owner = null,
        string? partner = null,
        string? group = null,
        bool isOnline = false
    )
    {
        days ??= [0];
        var sessions = days.Select(it => new
        {
            starts = TimeOn(it, hour),
            ends = TimeOn(it, hour + 2),
            title = $"Tema{it + 10}",
        });
        var activity = ExampleItems.Activity(
            owner ?? centre,
            TimeOn(days[0], hour),
            TimeOn(days[^1], hour + 2),
            title,
            format: isOnline ? "digital" : "physical",
            seats: 20,
            location: isOnline ? null : new { kind = "house", centre },
            organisers: partner is null ? null : [partner],
            offering: group,
            programme: days.Length > 1 ? sessions : null
        );
        var created = await gateway.Operator.Post("/v1/activities", activity).IsStatus(201);
        var path = $"/v1/activities/{created.Text("id")}";
        if (partner is not null)
        {
            await gateway.Operator.Post($"{path}/organisers/{partner}/accept", null).IsStatus(200);
        }

        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        return created.Text("id");
    }

    public async Task AddParticipant(string activity, string name, string contact, bool hasCome = false)
    {
        await OpenList(activity);
        await Staff.Press(hasCome ? "Legg til og kryss av" : "Legg til", ("navn", name), ("kontakt", contact));
    }

    public Task OpenList(string activity) => Staff.Open($"{Home}/aktiviteter/{activity}/folk");

    public async Task FollowFromFirstPage(string link)
    {
        await Staff.Open(Home);
        await Staff.Follow(link);
    }

    /// <summary>What the public agenda says of an item on a day. A day that is not listed counts as cancelled.</summary>
    public async Task<string> StateOf(string id, int daysLater = 0, string? owner = null)
    {
        var states = await StatesOf(id, daysLater, owner);
        return states.FirstOrDefault("cancelled");
    }

    /// <summary>The same for each of its times on that day, earliest first.</summary>
    public async Task<string[]> StatesOf(string id, int daysLater = 0, string? owner = null)
    {
        var date = $"{today.AddDays(daysLater):O}";
        var agenda = await gateway
            .Public.Get($"/v1/agenda?centre={owner ?? centre}&from={date}&to={date}")
            .IsStatus(200);
        var states = agenda.Items.Where(it => it.ToString().Contains(id, StringComparison.Ordinal));
        return [.. states.Select(it => it.GetProperty("state").GetString()!)];
    }

    public string TimeOn(int daysLater, int hour) => $"{today.AddDays(daysLater):O}T{hour:00}:00";

    public void Dispose() => Staff.Dispose();

    private static bool IsFarFromHolidays(DateOnly day) =>
        Enumerable
            .Range(-7, 22)
            .Select(day.AddDays)
            .All(it => PublicHolidays.On(it) is null && PublicHolidays.EveOn(it) is null);

    private static object[] Times(string[] days, int starts, int ends) =>
        [
            new
            {
                days,
                starts = $"{starts:00}:00",
                ends = $"{ends:00}:00",
            },
        ];
}
