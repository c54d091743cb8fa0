using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class SigningUp(RunningGateway gateway)
{
    private async Task<(Visitor Organiser, string Path, string Activity)> Open(
        string seats,
        params (string, object?)[] more
    )
    {
        var centre = await gateway.CreateCentre();
        var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            [
                ("tittel", "Kaffe"),
                ("sted", "Hamar"),
                ("plasser", seats),
                .. more.Length > 0 ? more : [("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00")],
            ]
        );
        await organiser.PublishActivity();
        var path = organiser.Path;
        return (organiser, path, path.Split('/')[^1]);
    }

    private async Task<Visitor> SignUp(
        string activity,
        string name,
        string contact,
        string number = "1",
        string note = ""
    )
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity}");
        (string, object?)[] alone = [("navn", name), ("kontakt", contact), ("merknad", note)];
        await visitor.Press("Meld meg på", number == "1" ? alone : [.. alone, ("antall", number)]);
        return visitor;
    }

    [Fact]
    public async Task a_group_can_shrink_and_keeps_its_seats_if_a_larger_size_does_not_fit()
    {
        var (organiser, path, activity) = await Open("4");
        using var disposed = organiser;
        using var group = await SignUp(activity, "Kari", "912 34 567", "3");
        group.Shows("Kari, 912 34 567, 3 personer");

        await group.Press("Lagre det jeg har rettet", ("antall", "2"));
        group.Shows("2 personer");

        using var others = await SignUp(activity, "Ola", "923 45 678", "2");
        await group.Press("Lagre det jeg har rettet", ("antall", "4"));
        group.Shows("Dere beholder plassene dere har");
        await organiser.Open($"{path}/folk");
        Assert.Equal(
            ["Kari + 1", "Ola + 1"],
            organiser.Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name").Select(it => it.TextContent)
        );
    }

    /// <summary>The error page of an outage promises this.</summary>
    [Fact]
    public async Task resending_the_form_that_took_the_last_seat_leads_to_the_same_seat()
    {
        var (organiser, _, activity) = await Open("1");
        using var disposed = organiser;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity}");
        using Visitor reloaded = new(gateway.Public.Http.BaseAddress!) { Page = visitor.Page };
        (string, object?)[] typed = [("navn", "Kari"), ("kontakt", "912 34 567")];

        await visitor.Press("Meld meg på", typed);
        await reloaded.Press("Meld meg på", typed);

        reloaded.Shows("Du har plass");
        Assert.Equal(visitor.Address, reloaded.Address);
    }

    /// <summary>The next day, somebody is unsure whether it worked.</summary>
    [Theory]
    [
        InlineData("Kari Prøve", "kari@senteret.example", "kari prøve", "Kari@Senteret.example"),
        InlineData("Kari Prøve", "912 34 567", "Kari", "+4791234567")
    ]
    public async Task a_repeated_sign_up_is_flagged_to_organisers_and_reveals_nothing_of_the_first(
        string name,
        string contact,
        string laterName,
        string laterContact
    )
    {
        var (organiser, path, activity) = await Open("2");
        using var disposed = organiser;
        using var first = await SignUp(activity, name, contact, note: "Rullestol");
        using var later = await SignUp(activity, laterName, laterContact, note: "Glutenfritt");
        using var other = await SignUp(activity, "Ola", contact);

        // Each sees a newcomer's page, and nothing of what is stored about the first.
        Assert.All(new[] { first, later }, it => it.Shows("Du har plass"));
        other.ShowsNo("Du har plass");
        later.ShowsNo("Rullestol");
        Assert.NotEqual(first.Address, later.Address);
        await organiser.Open($"{path}/folk");
        Assert.Equal([name, laterName], organiser.Page.QuerySelectorAll("#kontakt li b").Select(it => it.TextContent));
        organiser.Shows("Glutenfritt");

        await later.Press("Meld meg av");
        await first.Open(first.Address);
        first.Shows("Du har plass");
        await organiser.Open($"{path}/folk");
        Assert.Null(organiser.Page.QuerySelector("#kontakt"));
        organiser.ShowsNo("Glutenfritt");
    }

    [Fact]
    public async Task a_likely_typo_in_an_email_address_gets_a_suggested_correction()
    {
        var (organiser, _, activity) = await Open("2");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Kari", "kari@gmial.com");
        somebody.Shows("Mente du kari@gmail.com?");

        await somebody.Press("Ja, rett adressen");

        somebody.Shows("Kari, kari@gmail.com");
        somebody.ShowsNo("Mente du");
    }

    [Theory]
    [InlineData("lise@gmail", "Mente du lise@gmail.com?")]
    [InlineData("lise@senteret", "E-postadressen er ikke hel.")]
    [InlineData("lise@senteret..no", "E-postadressen er ikke hel.")]
    public async Task an_incomplete_email_address_gets_a_specific_error_and_stays_in_the_form(string typed, string said)
    {
        var (organiser, _, activity) = await Open("2");
        using var disposed = organiser;

        using var somebody = await SignUp(activity, "Lise", typed);

        Assert.Contains(said, somebody.Page.QuerySelector("label .wrong")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(typed, somebody.Page.QuerySelector("[name=kontakt]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task pasted_email_addresses_are_cleaned_and_the_desk_refuses_invalid_ones()
    {
        var (organiser, path, activity) = await Open("5");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Lise", "mailto:lise@senteret.example");
        var sent = await gateway.Operator.Post(
            $"/v1/activities/{activity}/registrations",
            new
            {
                mode = "physical",
                name = "Åse",
                email = "Åse <aase@senteret.example>",
            }
        );
        somebody.Shows("Lise, lise@senteret.example");
        Assert.Equal("aase@senteret.example", sent.Text("email"));

        await organiser.Open($"{path}/folk");
        await organiser.Press("Legg til", ("navn", "Ola"), ("kontakt", "ola.@senteret.example"));
        Assert.Equal(
            (422, "ola.@senteret.example"),
            (organiser.Status, organiser.Page.QuerySelector("[name=kontakt]")!.GetAttribute("value"))
        );
        await organiser.Follow("Rett");
        await organiser.Press("Lagre endringen", ("epost", "lise@senteret.e"), ("merknad", "Trenger tolk"));
        organiser.Shows("E-postadressen er ikke hel.");
        Assert.Equal(
            ["Trenger tolk"],
            organiser.Page.QuerySelectorAll("[name=merknad]").Select(it => it.TextContent.Trim())
        );
    }

    [Fact]
    public async Task a_seat_reserved_for_a_centre_is_kept_when_the_activity_moves_online()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-02-19T18:00"),
            ("til", "2099-02-19T20:00"),
            ("plasser", "2"),
            ("spor", new[] { other })
        );
        var path = organiser.Path;
        await asked.Open($"/desk/{other}");
        await asked.Press("Ja, vi er med og arrangerer");
        await organiser.Open(path);
        await organiser.PublishActivity(($"holdt-{other}", "1"));
        var activity = path.Split('/')[^1];
        using var first = await SignUp(activity, "Anna", "912 34 567");
        using var waiting = await SignUp(activity, "Cecilie", "923 45 678");
        await asked.Open($"/desk/{other}/aktiviteter/{activity}/folk");
        await asked.Press("Legg til", ("navn", "Bjørn"), ("kontakt", "934 56 789"));

        await organiser.Open(path);
        await organiser.Press("Lagre", ("hvor", "nett"));
        organiser.ShowsNo("mister plassen");
        await organiser.Press("Lagre og gi beskjed", ("grunn", "Snøstorm"));

        await organiser.Open($"{path}/folk");
        Assert.Equal(
            ["Anna", "Bjørn", "Cecilie"],
            organiser.Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name").Select(it => it.TextContent)
        );
        await organiser.Open(path);
        await organiser.Press("Lagre", ("plasser", "1"));
        organiser.Shows("mister plassen, og kommer på venteliste: Anna");
    }

    [Fact]
    public async Task concurrent_edits_of_different_fields_by_two_organisers_are_merged()
    {
        var (organiser, path, _) = await Open("8");
        using var disposed = organiser;
        using var colleague = await Visitor.SignInAt(gateway, path.Split('/')[2]);
        await organiser.Open(path);
        await colleague.Open(path);

        await organiser.Press("Lagre", ("plasser", "12"));
        await colleague.Press("Lagre", ("tittel", "Kaffe og prat"));

        colleague.Shows("Aktiviteten er oppdatert.");
        Assert.Equal(
            ("12", "Kaffe og prat"),
            (
                colleague.Page.QuerySelector("[name=plasser]")!.GetAttribute("value"),
                colleague.Page.QuerySelector("[name=tittel]")!.GetAttribute("value")
            )
        );
    }

    [Fact]
    public async Task a_two_day_programme_is_shown_under_a_heading_for_each_date()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        const string programme = "27. april\n10.00–11.00 Velkommen\n\n28. april\n09.00–11.00 Gruppearbeid";
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-04-27T10:00"),
            ("til", "2099-04-28T14:00"),
            ("program", "10.00–11.00 Velkommen\nTirsdag\n09.00–11.00 Gruppearbeid")
        );
        Assert.Equal(programme, organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim());

        await organiser.PublishActivity();
        Assert.Equal(programme, organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim());
        await organiser.Follow("Vis på nettstedet");
        Assert.Equal(
            ["Mandag 27. april 2099", "Tirsdag 28. april 2099"],
            organiser.Page.QuerySelectorAll("h3:has(+ dl)").Select(it => it.TextContent)
        );
    }

    [Theory]
    [InlineData("2099-03-29T02:30", "klokka stilt fram"), InlineData("2099-10-25T02:30", "klokka stilt tilbake")]
    public async Task a_start_time_in_a_daylight_saving_change_gets_an_explanation(string begins, string explanation)
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Nattåpent"), ("fra", begins), ("til", begins[..11] + "05:00"));
        organiser.Shows(explanation);
    }

    /// <summary>Nobody else tells them, and after two days the seat goes to the next.</summary>
    [Fact]
    public async Task a_seat_offer_to_a_person_without_email_creates_a_task_to_call()
    {
        var (organiser, path, activity) = await Open("1");
        using var disposed = organiser;
        using var first = await SignUp(activity, "Ola", "912 34 567");
        using var second = await SignUp(activity, "Eva", "923 45 678");
        await first.Press("Meld meg av");

        await organiser.Open(string.Join('/', path.Split('/')[..3]));
        organiser.Shows("Ring og si at det er en ledig plass");
        await organiser.Follow("Kaffe");
        await organiser.Press("Har takket ja");

        await organiser.Open(string.Join('/', path.Split('/')[..3]));
        organiser.ShowsNo("Ring og si");
    }

    [Fact]
    public async Task a_message_to_all_participants_is_emailed_and_the_rest_are_listed_for_calling()
    {
        var (organiser, path, activity) = await Open("9");
        using var disposed = organiser;
        var address = $"{gateway.UniqueName("all")}@senteret.example";
        using var reached = await SignUp(activity, "Ola", address);
        using var called = await SignUp(activity, "Eva", "923 45 678");
        await organiser.Open($"{path}/folk");
        await organiser.Follow("Vis dem som ikke har e-post");
        Assert.Equal(
            "tel:+4792345678",
            Assert.Single(organiser.Page.QuerySelectorAll(".lines a.button")).GetAttribute("href")
        );

        await organiser.Press("Send til alle", ("beskjed", "Ta med varme klær"), ("lesere", "Current"));

        organiser.Shows("Beskjeden er på vei");
        await Waiting.Until(() =>
            gateway.MailRecorder.Sent.Any(it =>
                it.RecipientAddress == address && it.Text.Contains("Ta med varme klær", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public async Task a_date_poll_works_for_a_draft_without_a_date()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Fagdag"), ("spor", new[] { other }));
        await organiser.Press("Legg til datoen", ("dato-fra", "2099-02-19T18:00"), ("dato-til", "2099-02-20T20:00"));
        var activity = organiser.CurrentId;

        await asked.Open($"/desk/{other}/aktiviteter/{activity}");
        asked.Shows("fredag 20. februar");
        await asked.Press("Ja, vi er med og arrangerer");
        await organiser.Open($"/desk/{centre}/aktiviteter/{activity}");
        await organiser.Press("Velg torsdag 19. februar 2099 kl. 18");

        Assert.Matches(@"(?i)torsdag 19\. februar 2099\D*18", organiser.Page.QuerySelector(".facts")!.TextContent);
    }

    /// <summary>It begins in an hour, and is full.</summary>
    [Fact]
    public async Task a_person_added_at_check_in_is_marked_as_attended()
    {
        var soon = TypedTime.Soon;
        string Local(int hours) => TypedTime.Of(soon.AddHours(hours));
        var (organiser, path, activity) = await Open("1", ("fra", Local(0)), ("til", Local(2)));
        using var disposed = organiser;
        using var first = await SignUp(activity, "Ola", "912 34 567");
        await organiser.Open($"{path}/folk");

        await organiser.Press("Legg til og kryss av", ("navn", "Eva"));

        Assert.Contains(
            "Har møtt",
            organiser
                .Page.QuerySelectorAll(".lines li")
                .Single(it => it.QuerySelector(".name")!.TextContent == "Eva")
                .QuerySelector(".state")!
                .TextContent,
            StringComparison.Ordinal
        );
        await organiser.Press("Kryss av");
        await first.Open(first.Address);
        first.Shows("Last ned bevis");
        await first.Follow("Last ned bevis på at du var med");
        Assert.Equal(200, first.Status);
    }

    [Fact]
    public async Task the_participant_list_shows_names_on_screen_and_paper_and_downloads_for_excel()
    {
        var (organiser, path, activity) = await Open("9");
        using var disposed = organiser;
        using var one = await SignUp(activity, "Kari Nilsen", "912 34 567");
        using var two = await SignUp(activity, "Åse Berg", "923 45 678");
        await organiser.Open($"{path}/folk");
        Assert.Equal(
            ["Kari Nilsen", "Åse Berg"],
            organiser.Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name").Select(it => it.TextContent)
        );
        Assert.Equal(
            ["Kari Nilsen", "Åse Berg"],
            organiser.Page.QuerySelectorAll(".paper td:nth-child(2)").Select(it => it.TextContent).Take(2)
        );
        await organiser.Follow("Last ned lista til Excel");
        Assert.Equal(200, organiser.Status);
    }
}
