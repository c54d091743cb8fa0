using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Offerings.Desk;

/// <summary>A walk is on every day. On one of them, people meet at the station.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class WritingANoteAboutADate(RunningGateway gateway) : IAsyncLifetime
{
    private const string Note = "Vi møtes på stasjonen";
    private const string Save = "Lagre beskjeden";

    private static readonly string[] everyDay = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    private readonly string _day = $"{TestClock.Now.AddDays(3):yyyy-MM-dd}";
    private string _centre = "";
    private string _id = "";
    private Visitor _kari = null!;

    private string DatePath => $"/v1/offerings/{_id}/dates/{_day}";

    private string[] PublicPaths =>
        [
            $"/tilbud/{_id}",
            $"/tilbud?senter={_centre}",
            $"/v1/agenda?centre={_centre}",
            $"/v1/offerings/dates?centre={_centre}",
            $"/calendars/agenda.ics?centre={_centre}",
            $"/calendars/offerings/{_id}.ics",
        ];

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        var walk = new
        {
            owner = _centre,
            kind = "open-group",
            access = "walk-in",
            town = "Hamar",
            holidays = "open",
            texts = ExampleItems.InBokmal("Turgruppe", "Vi går."),
            times = new[]
            {
                new
                {
                    days = everyDay,
                    starts = "11:00",
                    ends = "13:00",
                },
            },
            publish = true,
        };
        _id = (await gateway.Operator.Post("/v1/offerings", walk).IsStatus(201)).Text("id");
        _kari = await Visitor.SignInAt(gateway, _centre);
        await _kari.Open($"/desk/{_centre}/tilbud/{_id}");
    }

    public Task DisposeAsync()
    {
        _kari.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task a_note_shows_once_on_every_page_and_calendar_until_it_is_erased()
    {
        await SaveNote(Note);
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 1), it));
        var week = await gateway.Public.Http.GetStringAsync($"/uke/{_centre}?uke={_day}");
        Assert.Contains("stasjonen", week, StringComparison.Ordinal);

        await SaveNote("");
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 0), it));
    }

    [Fact]
    public async Task a_stale_form_does_not_bring_an_erased_note_back()
    {
        await SaveNote(Note);
        var stalePage = _kari.Page;
        await SaveNote("");

        _kari.Page = stalePage;
        await SaveNote($"{Note} som vanlig");

        Assert.NotNull(_kari.Page.QuerySelector("[name=velg-beskjed]"));
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 0), it));
    }

    [Fact]
    public async Task a_note_survives_other_changes_and_is_hidden_while_its_date_is_cancelled()
    {
        await gateway.Operator.Put(DatePath, new { note = Note }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Patch($"/v1/offerings/{_id}", new { price = "20 kr" }, IfMatch.Any).IsStatus(200);

        await gateway.Operator.Put(DatePath, new { reason = "Glatt" }, IfMatch.Any).IsStatus(200);
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 0), it));

        await gateway.Operator.Delete(DatePath, IfMatch.Any).IsStatus(200);
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 1), it));
    }

    [Fact]
    public async Task an_offering_has_its_notes_and_can_be_sent_back_with_them()
    {
        await gateway.Operator.Put(DatePath, new { note = Note }, IfMatch.Any).IsStatus(200);
        var read = await gateway.Public.Get($"/v1/offerings/{_id}");

        var sent = await gateway.Operator.Put($"/v1/offerings/{_id}", read.Json, IfMatch.Any).IsStatus(200);

        var note = Assert.Single(sent.Json.GetProperty("notes").EnumerateArray());
        Assert.Equal((_day, Note), (note.GetProperty("date").GetString(), note.GetProperty("note").GetString()));
    }

    [Fact]
    public async Task a_note_with_a_telephone_number_waits_for_the_check_for_personal_data()
    {
        await SaveNote($"{Note}. Ring Kari på 912 34 567");

        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 0), it));
        await _kari.Press("Dette kan stå, publiser");
        Assert.All(await CountNotes(), it => Assert.Equal((it.Path, 1), it));
    }

    [Fact]
    public async Task the_note_of_an_offering_that_has_ended_can_be_erased_at_the_desk()
    {
        await gateway.Operator.Put(DatePath, new { note = Note }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"/v1/offerings/{_id}/end", null, IfMatch.Any).IsStatus(200);
        await _kari.Open($"/desk/{_centre}/tilbud/{_id}");
        _kari.Shows(Note);

        await _kari.Press("Slett beskjeden");

        _kari.ShowsNo(Note);
    }

    [Fact]
    public async Task a_note_beside_times_or_about_a_past_day_is_refused()
    {
        await gateway
            .Operator.Put(DatePath, new { note = Note, reason = "Glatt" }, IfMatch.Any)
            .IsProblem(422, "offerings.note_alone");
        await gateway
            .Operator.Put($"/v1/offerings/{_id}/dates/2020-01-07", new { note = Note }, IfMatch.Any)
            .IsProblem(422, "offering.no_date_for_note");
    }

    private Task SaveNote(string note)
    {
        var button = _kari
            .Page.QuerySelectorAll<IHtmlButtonElement>("button")
            .First(it => it.TextContent == Save && it.Form!.QuerySelector($"[name=dato][value='{_day}']") is not null);
        return _kari.Press(button, [("beskjed", note)]);
    }

    private async Task<(string Path, int Count)[]> CountNotes()
    {
        List<(string, int)> counts = [];
        foreach (var path in PublicPaths)
        {
            var body = await gateway.Public.Http.GetByteArrayAsync(path);
            var unfolded = Encoding.UTF8.GetString(body).Replace("\r\n ", "", StringComparison.Ordinal);
            counts.Add((path, unfolded.Split("stasjonen").Length - 1));
        }

        return [.. counts];
    }
}
