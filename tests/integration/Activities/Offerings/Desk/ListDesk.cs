using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Offerings.Desk;

/// <summary>A centre in Hamar whose editor pastes lists.</summary>
internal sealed class ListDesk(RunningGateway gateway, string centre, Visitor editor) : IDisposable
{
    public const string Address = "Prøvegata 1, 2317 Hamar";

    /// <summary>A Monday far enough ahead that no test's dates have begun, with four weeks without holidays.</summary>
    public static DateOnly Monday { get; } = FindMonday();

    public string Centre => centre;

    public Visitor Editor => editor;

    public static async Task<ListDesk> Open(RunningGateway gateway)
    {
        var centre = gateway.UniqueName("centre");
        var profile = new
        {
            kind = "local",
            name = centre,
            place = "Hamar",
            contact = new { address = Address },
        };
        await gateway.Operator.Put($"/v1/centres/{centre}", profile, ("If-None-Match", "*")).IsStatus(201);
        return new(gateway, centre, await Visitor.SignInAt(gateway, centre));
    }

    /// <summary>The day so many days after <see cref="Monday"/>, as ISO 8601.</summary>
    public static string Day(int days) => Monday.AddDays(days).ToString("O", CultureInfo.InvariantCulture);

    public async Task Paste(string list)
    {
        await editor.Open($"/desk/{centre}/tilbud/liste?annen=ja");
        await editor.Press("Les listen", ("liste", list));
    }

    /// <summary>The checkboxes of the lines that have a text.</summary>
    public IHtmlInputElement[] Ticks(string text) =>
        [
            .. editor
                .Page.QuerySelectorAll<IHtmlInputElement>("[name=valgt]")
                .Where(it => it.Closest("li")!.TextContent.Contains(text, StringComparison.Ordinal)),
        ];

    /// <summary>Says that a place is in the house or, with an address, that it is not.</summary>
    public void Answer(string place, string? address = null)
    {
        var question = editor
            .Page.QuerySelectorAll(".place")
            .Single(it => it.TextContent.Contains($"{place}:", StringComparison.Ordinal));
        question.QuerySelector<IHtmlInputElement>(address is null ? "[value=ja]" : "[value=nei]")!.IsChecked = true;
        question.QuerySelector<IHtmlInputElement>("[name^=adresse]")!.Value = address ?? "";
    }

    public Task Submit(params (string Name, object? Value)[] typed) =>
        editor.Press(editor.Page.QuerySelector<IHtmlButtonElement>("button[value=publiser]")!, typed);

    /// <summary>Submits, and asserts that the preview is left.</summary>
    public async Task Save(params (string Name, object? Value)[] typed)
    {
        await Submit(typed);
        Assert.True(editor.Address.Contains("gjort=liste", StringComparison.Ordinal), editor.Text);
    }

    public async Task PasteAndSave(string list)
    {
        await Paste(list);
        await Save();
    }

    /// <summary>What takes place in some weeks, each as "days after Monday, hour, title", e.g. "1 11 Tur".</summary>
    public async Task<string[]> Agenda(int firstWeek = 0, int weeks = 1)
    {
        var period = $"from={Day(7 * firstWeek)}&to={Day((7 * (firstWeek + weeks)) - 1)}";
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={centre}&{period}&limit=100").IsStatus(200);
        return
        [
            .. from item in agenda.Items
            where item.GetProperty("state").GetString() != "cancelled"
            let starts = NorwegianDates.ToLocal(item.GetProperty("starts").GetDateTimeOffset())
            select $"{DateOnly.FromDateTime(starts).DayNumber - Monday.DayNumber} {starts.Hour} {item.GetProperty("title")}",
        ];
    }

    /// <summary>The path of the group with a title.</summary>
    public async Task<string> GroupPath(string title)
    {
        var offerings = await gateway.Public.Get($"/v1/offerings?centre={centre}&limit=100");
        var group = offerings.Items.Single(it => it.GetProperty("texts")[0].GetProperty("title").GetString() == title);
        return $"/v1/offerings/{group.GetProperty("id")}";
    }

    public async Task<Reply> Group(string title) => await gateway.Operator.Get(await GroupPath(title));

    /// <summary>Signs somebody up, and returns the path of the registration.</summary>
    public async Task<string> SignUp(string activityPath)
    {
        var name = gateway.UniqueName("Per");
        var person = new
        {
            mode = "physical",
            name,
            email = $"{name}@example.org",
        };
        var registration = await gateway.Operator.Post($"{activityPath}/registrations", person).IsStatus(201);
        return registration.Header("Location")!;
    }

    /// <summary>Creates an activity that is open for sign-up, and returns its path.</summary>
    public async Task<string> OpenActivity(object activity)
    {
        var path =
            $"/v1/activities/{(await gateway.Operator.Post("/v1/activities", activity).IsStatus(201)).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        return path;
    }

    public async Task<int> CountNotices(string registrationPath) =>
        (await gateway.Operator.Get($"{registrationPath}/notices?limit=100").IsStatus(200)).Items.Count();

    public void Dispose() => editor.Dispose();

    private static DateOnly FindMonday()
    {
        var soonest = DateOnly.FromDateTime(TestClock.Now.UtcDateTime).AddDays(3);
        return Enumerable
            .Range(soonest.DayNumber, 366)
            .Select(DateOnly.FromDayNumber)
            .First(it =>
                it
                    is { DayOfWeek: DayOfWeek.Monday }
                        and ({ Month: 1, Day: > 1 } or { Month: >= 7 and <= 11, Day: < 24 })
            );
    }
}
