using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>
/// A centre in Hamar, its editor at the desk, and a server on this machine that publishes its calendar.
/// </summary>
internal sealed class CalendarAtDesk(RunningGateway gateway, string centre, Visitor staff) : IAsyncDisposable
{
    /// <summary>The part of the address that must be found nowhere.</summary>
    public string Secret { get; } = $"hemmelig{Guid.NewGuid():N}";

    public ScriptedServer Server { get; } = ScriptedServer.Start();

    public string Centre => centre;

    public Visitor Staff => staff;

    /// <summary>A coming Monday that begins three weeks without holidays and their eves.</summary>
    public DateOnly Monday { get; } =
        FindPlainMonday(Oslo.DayOf(gateway.Services.GetRequiredService<TimeProvider>().GetUtcNow()));

    private string Path => $"/{Secret}/calendar.ics";

    public static async Task<CalendarAtDesk> Open(RunningGateway gateway)
    {
        var centre = gateway.UniqueName("centre");
        var profile = new
        {
            kind = "local",
            name = centre,
            place = "Hamar",
        };
        await gateway.Operator.Put($"/v1/centres/{centre}", profile, ("If-None-Match", "*")).IsStatus(201);
        return new(gateway, centre, await Visitor.SignInAt(gateway, centre));
    }

    public void Serve(params string[] events) =>
        Respond("200 OK\nContent-Type: text/calendar", PublishedCalendars.Google(events));

    public void Respond(string head, string body = "") => Server.SetAnswer(Path, head, Encoding.UTF8.GetBytes(body));

    public async Task Paste(string? address = null)
    {
        await Review();
        await staff.PressEnter(("kalender", address ?? Server.At(Path).AbsoluteUri));
    }

    /// <summary>Follows a calendar with these events, and publishes them all.</summary>
    public async Task FollowAll(params string[] events)
    {
        Serve(events);
        await Paste();
        await Save(_ => true);
    }

    /// <summary>Opens the preview, which polls the calendar.</summary>
    public Task Review() => staff.Open($"/desk/{centre}/tilbud/kalender");

    public Task Change(params string[] events)
    {
        Serve(events);
        return Review();
    }

    /// <summary>Ticks the rows whose text is chosen, says that all places are in the house, and saves.</summary>
    public async Task Save(Func<string, bool> ticks)
    {
        var boxes = staff.Page.QuerySelectorAll<IHtmlInputElement>("[name=valgt]");
        foreach (var box in boxes)
        {
            box.IsChecked = ticks(box.Closest("li")!.TextContent);
        }

        foreach (var inHouse in staff.Page.QuerySelectorAll<IHtmlInputElement>("[type=radio][value=ja]"))
        {
            inHouse.IsChecked = true;
        }

        await staff.Press("Oppdater programmet");
        staff.Shows("Programmet er oppdatert");
    }

    /// <summary>The public agenda of the three weeks, as "title, days after Monday, hour, state".</summary>
    public async Task<string[]> ReadAgenda() =>
        [
            .. from item in await ReadAgendaItems()
            let starts = Oslo.ToLocalTime(item.GetProperty("starts").GetDateTimeOffset())
            let day = DateOnly.FromDateTime(starts.DateTime).DayNumber - Monday.DayNumber
            select $"{item.GetProperty("title")} {day} {starts.Hour} {item.GetProperty("state")}",
        ];

    /// <summary>The id of the offering or activity with this title.</summary>
    public async Task<string> FindItem(string title)
    {
        var item = (await ReadAgendaItems()).First(it => it.GetProperty("title").ValueEquals(title));
        return item.GetProperty("activity").GetString() ?? item.GetProperty("offering").GetString()!;
    }

    /// <summary>The tasks about the calendar, as "type: title".</summary>
    public async Task<string[]> ReadTasks()
    {
        OrganisationId id = new(centre);
        var queries = gateway.Services.GetRequiredService<IGrainFactory>().StaffTaskQueries;
        var tasks = await queries.List(TestCaller.Leader(id), id, after: null, 100, default);
        return
        [
            .. tasks
                .Value.Where(it => it.Type.StartsWith("calendar.", StringComparison.Ordinal))
                .Select(it => $"{it.Type}: {it.Title}"),
        ];
    }

    public Task<IReadOnlyList<string>> FindTablesWith(params string[] words) =>
        EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), words);

    /// <summary>Stops following, because the server is shared and would go on polling.</summary>
    public async ValueTask DisposeAsync()
    {
        var calendar = gateway.Services.GetRequiredService<IGrainFactory>().ExternalCalendar(new(centre));
        await calendar.Unsubscribe(new(Caller.System, $"{Guid.NewGuid()}", ""), default);
        staff.Dispose();
        await Server.DisposeAsync();
    }

    private async Task<IEnumerable<System.Text.Json.JsonElement>> ReadAgendaItems()
    {
        var path = $"/v1/agenda?centre={centre}&from={Monday:O}&to={Monday.AddDays(20):O}&limit=100";
        return (await gateway.Public.Get(path).IsStatus(200)).Items;
    }

    private static DateOnly FindPlainMonday(DateOnly today) =>
        Enumerable
            .Range(3, 150)
            .Select(today.AddDays)
            .First(day =>
                day.DayOfWeek == DayOfWeek.Monday
                && Enumerable.Range(0, 22).All(it => PublicHolidays.On(day.AddDays(it)) is null)
            );
}
