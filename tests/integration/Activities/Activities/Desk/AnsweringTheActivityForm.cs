using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AnsweringTheActivityForm(RunningGateway gateway) : IDisposable
{
    private Visitor _staff = null!;
    private string _page = "";

    private string Id => _page.Split('/')[^1];

    public void Dispose() => _staff?.Dispose();

    [Fact]
    public async Task the_form_reports_all_missing_and_contradictory_answers_together()
    {
        await Begin();
        await _staff.Press("Publiser", ("tittel", "Lesestund"));
        AssertPageShows("Skriv når den begynner og slutter. Velg hvor det er. Velg hvordan folk blir med.");
        await _staff.Press("Publiser", ("fra", "2099-01-19T18:00"), ("hvor", "nett"), ("adgang", "WalkIn"));
        AssertPageShows("de trenger lenken");
        await _staff.Press("Publiser", ("hvor", "annet"), ("sted", "Biblioteket"), ("frist", "2099-01-10"));
        AssertPageShows("Hvilken by eller kommune");
        AssertPageShows("«Bare kom» har ingen påmelding");
        await _staff.Press("Publiser", ("sted", "Nyhavn 17, København"), ("frist", ""));
        await _staff.Press("Ja, det stemmer");

        Assert.Equal("2099-01-19T20:00", Typist.ValueOf(_staff, "til"));
        await _staff.Press("Lagre", ("pris", "50 kroner"));
        AssertPageShows("Aktiviteten er oppdatert.");
    }

    [Theory]
    [InlineData("adgang", "SignUp", "open"), InlineData("adgang", "WalkIn", "confirmed")]
    [InlineData("senere", "on", "confirmed"), InlineData("pamelding", "kurs.example", "confirmed")]
    public async Task publishing_opens_sign_up_only_if_the_form_asks_for_sign_up_here_and_now(
        string field,
        string answer,
        string state
    )
    {
        await Publish((field, answer));
        Assert.Equal(state, await Stored("state"));
    }

    [Theory]
    [InlineData("WalkIn", "2099-01-19T18:00"), InlineData("Referral", "2099-02-02T10:00")]
    public async Task changing_the_access_answer_closes_and_reopens_sign_up(string access, string start)
    {
        await Publish();
        await _staff.Press("Lagre", ("adgang", access), ("fra", start));
        Assert.Equal("confirmed", await Stored("state"));

        await _staff.Press("Lagre", ("adgang", "SignUp"));
        Assert.Equal("open", await Stored("state"));
    }

    [Fact]
    public async Task saving_a_drop_in_keeps_a_sign_up_that_staff_opened_manually()
    {
        await Publish(("adgang", "WalkIn"));
        await _staff.Press("Åpne påmeldingen");
        await _staff.Press("Lagre", ("pris", "50 kroner"));

        Assert.Equal("open", await Stored("state"));
    }

    [Fact]
    public async Task changing_to_a_drop_in_with_participants_keeps_sign_up_open_without_a_seat_limit()
    {
        await Publish(("plasser", "1"));
        using var guest = await SignUp();
        await _staff.Press("Lagre", ("adgang", "WalkIn"));
        AssertPageShows("«Bare kom» har ingen påmelding");
        await _staff.Press("Lagre", ("plasser", ""));
        AssertPageShows("Påmeldingene gjelder fortsatt");
        await _staff.Press("Ja, det stemmer");

        Assert.Equal(("open", "walk-in"), (await Stored("state"), await Stored("access")));
    }

    [Fact]
    public async Task the_page_says_that_the_heading_of_a_programme_was_left_out()
    {
        await Publish(("program", "Program for temadagen\n18.00–19.00 Te"));

        _staff.Shows("Den første linja i programmet var en overskrift");
        Shows(("program", "18.00–19.00 Te"));
    }

    [Fact]
    public async Task a_move_without_participants_needs_no_confirmation_and_keeps_the_other_fields()
    {
        await Publish(("program", "18.00–19.00 Te"), ("format", "Hybrid"), ("nettplasser", "40"));
        await _staff.Press("Lagre", ("fra", "2099-04-02T10:00"));

        AssertPageShows("Aktiviteten er oppdatert.");
        Shows(("til", "2099-04-02T12:00"), ("program", "10.00–11.00 Te"), ("nettplasser", "40"));
        await _staff.Press("Lagre", ("fra", "2099-04-02T09:30"), ("slutt-folger", null));
        Shows(("fra", "2099-04-02T09:30"), ("til", "2099-04-02T12:00"), ("program", "10.00–11.00 Te"));
    }

    [Fact]
    public async Task a_change_that_affects_participants_saves_all_fields_together_and_needs_a_reason()
    {
        await Publish(("program", "18.00–20.00 Te"), ("sporsmal", "Food"));
        using var guest = await SignUp();
        await _staff.Press(
            "Lagre",
            ("tittel", "Kort"),
            ("til", "2099-01-19T19:00"),
            ("program", "18.00–19.00 Saft"),
            ("hvor", "nett")
        );
        AssertPageShows("Ola");
        await _staff.Press("Lagre og gi beskjed", ("grunn", " "));
        Assert.Equal("Kaffe", await Stored("title"));

        await _staff.Press("Lagre og gi beskjed", ("grunn", "Snøstorm"));

        await _staff.Open(_page);
        Shows(("tittel", "Kort"), ("til", "2099-01-19T19:00"), ("program", "18.00–19.00 Saft"));
        Assert.Equal(("digital", "Snøstorm"), (await Stored("format"), await Stored("reason")));
        await guest.Open($"/pamelding/{Id}");
        Assert.Null(guest.Page.QuerySelector("[name=mat]"));
    }

    [Fact]
    public async Task a_refused_field_also_prevents_the_move_in_the_same_save()
    {
        await Publish();
        await _staff.Press("Lagre", ("fra", "2099-02-02T10:00"), ("bevis", "9"));

        Assert.StartsWith("2099-01-19", await Stored("starts"), StringComparison.Ordinal);
        Shows(("fra", "2099-02-02T10:00"));
    }

    [Fact]
    public async Task a_cancelled_activity_stays_cancelled_after_a_corrected_reason_until_staff_undo_it()
    {
        await Publish(("ganger", "3"));
        await _staff.Press("Avlys");
        await _staff.Press("Gå videre", ("avlyst-dag", "alle"));
        Assert.Equal("open", await Stored("state"));
        await _staff.Press("Avlys aktiviteten", ("grunn", "Snø"));
        await _staff.Press("Lagre", ("siste-grunn", "Regn"), ("slett-gammelt", "on"));
        Assert.Equal(("cancelled", "Regn"), (await Stored("state"), await Stored("reason")));

        await _staff.Press("Angre avlysningen");
        await _staff.Press("Gjør endringen");

        Assert.Equal("open", await Stored("state"));
        Shows(("siste-grunn", null));
    }

    [Fact]
    public async Task a_new_date_reopens_a_postponed_course_and_the_programme_can_add_a_day()
    {
        await Publish(("ganger", "2"));
        await _staff.Press("Utsett");
        await _staff.Press("Gjør endringen");
        Assert.Equal("postponed", await Stored("state"));
        await _staff.Press("Lagre", ("dag-2099-01-19", "2099-03-24"));
        await _staff.Press("Gjør endringen");
        Shows(("slutt-2099-03-31", "20:00"));

        var longer = $"{Typist.ValueOf(_staff, "program")}\n7. april\n10.00–12.00 Fest";
        await _staff.Press("Lagre", ("program", longer));

        var course = await gateway.Public.Get($"/v1/activities/{Id}");
        Assert.Equal(("open", 3), (course.Text("state"), course.Json.GetProperty("days").GetArrayLength()));
    }

    [Fact]
    public async Task a_move_asks_for_confirmation_again_if_a_colleague_cancelled_the_activity_meanwhile()
    {
        await Publish();
        using var guest = await SignUp();
        using var colleague = await Visitor.SignInAt(gateway, _page.Split('/')[2]);
        await _staff.Press("Lagre", ("fra", "2099-02-02T10:00"));
        await colleague.Open(_page);
        await colleague.Press("Avlys");
        await colleague.Press("Avlys aktiviteten", ("grunn", "Snø"));

        await _staff.Press("Lagre og gi beskjed", ("grunn", "Regn"));

        AssertPageShows("Den blir noe av likevel");
        Assert.Equal("cancelled", await Stored("state"));
    }

    [Fact]
    public async Task moving_a_draft_shifts_the_times_in_its_programme()
    {
        await Begin();
        await _staff.Press("Lagre utkastet", ("tittel", "Te"), ("fra", "2099-01-19T18:00"), ("program", "18–19 Te"));
        await _staff.Press("Lagre utkastet", ("fra", "2099-01-20T10:00"), ("format", "Hybrid"), ("nettplasser", "5"));

        AssertPageShows("Utkastet er lagret.");
        Shows(("program", "10.00–11.00 Te"), ("nettplasser", "5"));
    }

    [Fact]
    public async Task unsaved_answers_from_an_earlier_version_of_the_form_are_restored()
    {
        var host = $"hos-{await gateway.CreateCentre()}";
        await Begin("?ganger=flere");
        _staff.Page.QuerySelector<IHtmlInputElement>("[name=hvor]")!.IsChecked = true;
        await Typist.Type(_staff, "tittel", ("hvor", host), ("format", "Digital"), ("dato-5", "2099-03-03"));

        await _staff.Open(_staff.Page.QuerySelector("form.writing")!.GetAttribute("action")!);

        var chosen = _staff.Page.QuerySelectorAll("[name=hvor][checked], [name=format][checked]");
        Assert.Equal([host, "Digital"], chosen.Select(it => it.GetAttribute("value")));
        Shows(("dato-5", "2099-03-03"));
    }

    private async Task Begin(string query = "")
    {
        var centre = await gateway.CreateCentre();
        _staff = await Visitor.SignInAt(gateway, centre);
        await _staff.Open($"/desk/{centre}/aktiviteter/ny{query}");
    }

    private async Task Publish(params (string, object?)[] typed)
    {
        await Begin();
        await _staff.PublishActivity([("tittel", "Kaffe"), ("fra", "2099-01-19T18:00"), .. typed]);
        _page = _staff.Path;
    }

    private async Task<Visitor> SignUp()
    {
        Visitor guest = new(gateway.Public.Http.BaseAddress!);
        await guest.Open($"/pamelding/{Id}");
        await guest.Press("Meld meg på", ("navn", "Ola"), ("kontakt", "912 34 567"));
        return guest;
    }

    private async Task<string> Stored(string field) =>
        (await gateway.Public.Get($"/v1/activities/{Id}")).IsStatus(200).Text(field);

    private void AssertPageShows(string text) => _staff.Shows(text);

    private void Shows(params (string Name, string? Value)[] fields) =>
        Assert.All(fields, it => Assert.Equal(it.Value, Typist.ValueOf(_staff, it.Name)?.Trim()));
}
