using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
public partial class ArrangingAnActivity(RunningGateway gateway)
{
    private async Task<(Visitor Organiser, string Path, string Activity)> Open(string seats)
    {
        var centre = await gateway.CreateCentre();
        var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("sted", "Hamar"),
            ("plasser", seats)
        );
        await organiser.PublishActivity();
        organiser.Shows("Åpen for påmelding");
        var path = organiser.Path;
        return (organiser, path, path.Split('/')[^1]);
    }

    private async Task<Visitor> SignUp(string activity, string name, string contact)
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/aktiviteter/{activity}");
        await visitor.Follow("Meld deg på");
        await visitor.Press("Meld meg på", ("navn", name), ("kontakt", contact));
        return visitor;
    }

    [Fact]
    public async Task the_sign_up_form_marks_each_missing_field_and_focuses_the_first()
    {
        var (organiser, _, activity) = await Open("5");
        using var disposed = organiser;
        using var visitor = await SignUp(activity, "", "");
        Assert.StartsWith("Ikke sendt: ", visitor.Page.Title!, StringComparison.Ordinal);
        Assert.Equal(
            ["navn", "kontakt"],
            visitor.Page.QuerySelectorAll("[aria-invalid=true]").Select(it => it.GetAttribute("name"))
        );
        Assert.Equal(2, visitor.Page.QuerySelectorAll("label .wrong").Length);
        Assert.Equal("navn", visitor.Page.QuerySelector("[autofocus]")!.GetAttribute("name"));
    }

    /// <summary>
    /// As after a double click, or Back and sending again. The link is the only way to what is stored.
    /// </summary>
    [Fact]
    public async Task a_resubmitted_sign_up_form_registers_once_and_opens_the_same_private_page()
    {
        var (organiser, path, activity) = await Open("5");
        using var disposed = organiser;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity}");
        var number = visitor.Page.QuerySelector("input[name=nr]")!.GetAttribute("value")!;

        List<string> pages = [];
        for (var i = 0; i < 3; i++)
        {
            var (status, address) = await visitor.Send(
                new(HttpMethod.Post, $"/pamelding/{activity}")
                {
                    Content = new FormUrlEncodedContent([
                        new("nr", number),
                        new("vist-arrangor", organiser.CurrentOrganisation),
                        new("navn", "Ola"),
                        new("kontakt", "ola@senteret.example"),
                    ]),
                }
            );
            Assert.Equal(200, status);
            pages.Add(address.Split('?')[0]);
        }

        Assert.Single(pages.Distinct());
        Assert.StartsWith($"/pamelding/{activity}/", pages[0], StringComparison.Ordinal);
        await organiser.Open($"{path}/folk");
        Assert.Single(organiser.Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name"));
    }

    [Fact]
    public async Task a_freed_seat_is_offered_to_the_first_person_on_the_waiting_list()
    {
        var (organiser, path, activity) = await Open("1");
        using var disposed = organiser;
        using var first = await SignUp(activity, "Ola", "912 34 567");
        using var second = await SignUp(activity, "Eva", "eva@senteret.example");
        first.Shows("Du har plass");
        second.Shows("nummer 1");

        await first.Press("Meld meg av");
        await second.Open(second.Path);
        await second.Press("Ja, jeg vil ha plassen");

        await organiser.Open($"{path}/folk");
        Assert.Equal(
            ["Eva"],
            organiser.Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name").Select(it => it.TextContent)
        );
        await Waiting.Until(() =>
            gateway.MailRecorder.Sent.Any(message =>
                message.RecipientAddress == "eva@senteret.example"
                && message.Text.Contains($"/pamelding/{activity}/", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public async Task staff_can_accept_a_seat_offer_for_a_person_reached_by_phone()
    {
        var (organiser, path, activity) = await Open("1");
        using var disposed = organiser;
        using var first = await SignUp(activity, "Ola", "912 34 567");
        using var second = await SignUp(activity, "Eva", "923 45 678");
        await first.Press("Meld meg av");
        await organiser.Open($"{path}/folk");
        Assert.Equal("tel:+4792345678", organiser.Page.QuerySelector("#ring a")!.GetAttribute("href"));

        await organiser.Press("Har takket ja");

        await second.Open(second.Path);
        second.Shows("Du har plass");
    }

    [Fact]
    public async Task an_activity_without_hours_asks_for_them_before_sign_up_can_open()
    {
        var centre = await gateway.CreateCentre();
        var created = await gateway
            .Operator.Post("/v1/activities", ExampleItems.Activity(centre, period: "2099-01-19"))
            .IsStatus(201);
        await gateway.Operator.Post($"{created.Header("Location")}/confirm", null, IfMatch.Any).IsStatus(200);
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{created.Text("id")}");
        Assert.Null(organiser.Page.QuerySelector("button[value=apne]"));

        await organiser.Follow("Legg inn klokkeslett");
        Assert.NotNull(organiser.Page.QuerySelector("details[open] #tid"));
        await organiser.Press("Lagre", ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await organiser.Press("Åpne påmeldingen");

        organiser.Shows("Åpen for påmelding");
    }

    [Fact]
    public async Task publishing_includes_the_unsaved_changes_in_the_form()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Tur"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await organiser.PublishActivity(("om", "Ta med gode sko."));
        await organiser.Follow("Vis på nettstedet");
        organiser.Shows("Ta med gode sko.");
    }

    [Theory]
    [InlineData("vet ikke"), InlineData("kari@"), InlineData("12")]
    public async Task a_sign_up_without_valid_contact_details_gets_422_and_keeps_the_name(string contact)
    {
        var (organiser, _, activity) = await Open("1");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Ola", contact);
        Assert.Equal(422, somebody.Status);
        Assert.Equal("Ola", somebody.Page.QuerySelector("[name=navn]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task a_move_to_another_day_shows_participants_the_new_date_and_the_reason()
    {
        var (organiser, path, activity) = await Open("10");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Ola", "912 34 567");
        await organiser.Open(path);
        await organiser.Press("Utsett", ("fra", "2099-02-19T18:00"));
        Assert.Contains("912 34 567", organiser.Page.QuerySelector(".theirs")!.TextContent, StringComparison.Ordinal);

        await organiser.Press("Lagre og gi beskjed", ("grunn", "Snøstorm"));
        await somebody.Open(somebody.Address);

        somebody.Shows("19. februar 2099");
        somebody.Shows("Snøstorm");
    }

    [Fact]
    public async Task two_centres_choose_a_date_through_a_date_poll()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Fagdag"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("spor", new[] { other })
        );
        await organiser.Press("Legg til datoen", ("dato-fra", "2099-02-19T18:00"), ("dato-til", "2099-02-19T20:00"));
        var path = organiser.Path[$"/desk/{centre}".Length..];
        await asked.Open($"/desk/{other}{path}");
        await asked.Press("Disse passer for oss", ("passer", new[] { "2099-02-19T17:00:00Z" }));

        await organiser.Open($"/desk/{centre}{path}");
        organiser.Shows($"({other})");
        await organiser.Press("Velg torsdag 19. februar 2099 kl. 18");

        Assert.Matches(@"Torsdag 19\. februar 2099\D*18", organiser.Page.QuerySelector(".facts")!.TextContent);
    }

    [Fact]
    public async Task two_centres_and_a_partner_take_an_activity_from_proposal_to_published_report()
    {
        var (centre, other, partner) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateMember()
        );
        using var organiser = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling om håp"),
            ("fra", "2099-02-19T18:00"),
            ("til", "2099-02-19T20:00"),
            ("spor", new[] { other, partner }),
            ("bare-nevn", "*")
        );
        var path = organiser.Path;
        await asked.Open($"/desk/{other}");
        await asked.Press("Ja, vi er med og arrangerer");

        // A draft can get a date in the past, as for something that was never announced.
        await organiser.Open(path);
        await organiser.PublishActivity(("fra", "2026-01-10T18:00"), ("til", "2026-01-10T20:00"));
        await organiser.Press("Ja, det stemmer");
        organiser.Shows("0 påmeldt");
        await organiser.Follow("Hvem kom?");
        Assert.Equal("Hvem kom?", organiser.Page.QuerySelector("h1")!.TextContent);
        await organiser.Open(path);
        await organiser.Press("Publiser rapporten", ("tekst-tekst", "Vi snakket om håp."));

        await organiser.Open($"/aktiviteter/{path.Split('/')[^1]}");
        organiser.Shows("Last ned rapporten");
        Assert.All(new[] { centre, other, partner }, it => organiser.Shows(it));
    }

    [Fact]
    public async Task a_hybrid_activity_keeps_separate_seat_counts_for_the_room_and_online()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-02-19T18:00"),
            ("til", "2099-02-19T20:00"),
            ("format", "Hybrid"),
            ("plasser", "10")
        );

        await organiser.Press("Lagre utkastet", ("nettplasser", "40"));

        Assert.Equal("40", organiser.Page.QuerySelector("[name=nettplasser]")!.GetAttribute("value"));
        Assert.Equal("10", organiser.Page.QuerySelector("[name=plasser]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task a_typed_programme_is_normalised_and_an_invalid_one_stays_in_the_form()
    {
        var (organiser, path, _) = await Open("10");
        using var disposed = organiser;
        await organiser.Open(path);
        await organiser.Press("Lagre", ("program", "18.00-18.30 Kaffe\nkl. 19 – 20 Samtale"));
        Assert.Equal(
            "18.00–18.30 Kaffe\n19.00–20.00 Samtale",
            organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim()
        );

        await organiser.Press("Lagre", ("program", "Først kaffe"), ("tittel", "Kaffe og prat"));

        organiser.Shows("på en egen linje");
        Assert.Equal(
            ("Først kaffe", "Kaffe og prat"),
            (
                organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim(),
                organiser.Page.QuerySelector("[name=tittel]")!.GetAttribute("value")
            )
        );
    }

    [Fact]
    public async Task moving_a_draft_to_another_day_keeps_its_programme()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kurs"),
            ("fra", "2099-01-19T10:00"),
            ("til", "2099-01-19T14:00"),
            ("program", "10.00–11.00 Velkommen")
        );

        await organiser.Press("Lagre utkastet", ("fra", "2099-02-20T10:00"), ("til", "2099-02-20T14:00"));

        Assert.Contains(
            "20. februar 2099",
            organiser.Page.QuerySelector(".facts")!.TextContent,
            StringComparison.Ordinal
        );
        Assert.Equal("10.00–11.00 Velkommen", organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim());
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_programme_begun_in_another_desk_language_saves_without_a_conflict(bool inOldWindow)
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kurs"),
            ("fra", "2099-01-19T10:00"),
            ("til", "2099-01-19T14:00"),
            ("program", "10.00–11.00 Te")
        );
        var path = organiser.Path;
        await organiser.Open(path);
        var norwegian = organiser.Page;
        await Typist.Type(organiser, "program", ("program", "10.00–12.00 Kaffe"));

        await organiser.Open($"{path}?sprak=en");
        organiser.Page = inOldWindow ? norwegian : organiser.Page;
        await organiser.PressEnter(("tittel", "Kurs"), ("program", "10.00–12.00 Kaffe"));

        Assert.Null(organiser.Page.QuerySelector("[name=velg-program]"));
        Assert.Equal("10:00–12:00 Kaffe", organiser.Page.QuerySelector("[name=program]")!.TextContent.Trim());
    }

    /// <summary>As many as a popular course gets in its first minutes.</summary>
    [Fact]
    public async Task concurrent_sign_ups_get_each_seat_and_waiting_list_position_exactly_once()
    {
        var (many, seats) = Trials.Size((60, 40), (120, 80), (500, 300));
        var (organiser, path, activity) = await Open(seats.ToString(CultureInfo.InvariantCulture));
        using var disposed = organiser;

        var states = await Task.WhenAll(
            Enumerable
                .Range(0, many)
                .Select(async number =>
                {
                    using var somebody = await SignUp(activity, $"Person {number}", $"912 {number:00000}");
                    return somebody.Text.Contains("Du har plass", StringComparison.Ordinal) ? 0
                        : Queue().Match(somebody.Text) is { Success: true } place
                            ? int.Parse(place.Groups[1].Value, CultureInfo.InvariantCulture)
                        : throw new InvalidOperationException(
                            $"{somebody.Status} {somebody.Address} {somebody.Text}{somebody.Page.Body?.TextContent}"
                        );
                })
        );

        Assert.Equal(seats, states.Count(it => it == 0));
        Assert.Equal(Enumerable.Range(1, many - seats), states.Where(it => it > 0).Order());
        await organiser.Open($"{path}/folk");
        Assert.Equal(
            many,
            organiser
                .Page.QuerySelectorAll("#liste .panel:not(#avmeldt) .name")
                .Select(it => it.TextContent)
                .Distinct()
                .Count()
        );
    }

    [GeneratedRegex("nummer (\\d+)")]
    private static partial Regex Queue();

    [Fact]
    public async Task participant_names_are_hidden_from_public_pages_and_other_centres()
    {
        var (organiser, path, activity) = await Open("10");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Hemmelig Person", "912 34 567");
        using var stranger = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        foreach (
            var address in new[]
            {
                $"/aktiviteter/{activity}",
                $"/pamelding/{activity}",
                $"/pamelding/{activity}/{new string('a', 40)}",
                $"{path}/folk",
            }
        )
        {
            await stranger.Open(address);
            stranger.ShowsNo("Hemmelig");
        }
    }

    [Fact]
    public async Task moving_online_previews_the_effect_and_shows_the_meeting_link_only_to_participants()
    {
        var (organiser, path, activity) = await Open("10");
        using var disposed = organiser;
        using var somebody = await SignUp(activity, "Ola", "912 34 567");
        await organiser.Open(path);
        await organiser.Press("Lagre", ("hvor", "nett"), ("mote", "mote.example/rom"));
        Assert.Matches(MustChoose(), organiser.Text);
        await somebody.Open(somebody.Path);
        somebody.ShowsNo("Noe er endret");

        await organiser.Press("Lagre og gi beskjed", ("grunn", "Snøstorm"));
        await somebody.Open(somebody.Address);

        somebody.Shows("Noe er endret");
        Assert.Equal("https://mote.example/rom", somebody.Page.QuerySelector("main a.button")!.GetAttribute("href"));
        await somebody.Open($"/aktiviteter/{activity}");
        Assert.DoesNotContain("mote.example", somebody.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"1\s+må velge på nytt")]
    private static partial Regex MustChoose();
}
