using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Minutes.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class TellingWhatHappened(RunningGateway gateway) : IDisposable
{
    private const string Question = "Kan alle lese dette?";
    private const string Present = "Til stede: Torunn Vikesland og Geir";

    private SmallNetwork _network = null!;
    private Visitor _staff = null!;
    private string _id = "";

    private string AtDesk => $"/desk/{_network.Centre}/aktiviteter/{_id}";

    private IEnumerable<string> MarkedWords => _staff.Page.QuerySelectorAll("mark").Select(it => it.TextContent);

    public void Dispose() => _staff?.Dispose();

    [Theory, InlineData(3, true), InlineData(100, false)]
    public async Task a_past_activity_is_listed_and_its_page_becomes_the_report(int daysAgo, bool keepsDetails)
    {
        await Publish(daysAgo);
        await _staff.Open($"{AtDesk}/referat");
        await _staff.Press("Lagre", ("tekst-tekst", "# Dagen\n\nVi snakket om **håp**."));
        await _staff.Open($"/nettverk/{_network.Id}");
        await _staff.Follow("Høstsamling");
        _staff.Shows("Dette er over");
        _staff.ShowsNo("Vi snakket");

        await Report(count: "");

        await _staff.Open($"/aktiviteter/{_id}");
        _staff.Shows("Vi snakket om håp.");
        Assert.Single(_staff.Page.QuerySelectorAll("h1"));
        Assert.Equal("Dagen", _staff.Page.QuerySelector("article.text h3")?.TextContent);
        Assert.NotNull(_staff.Page.QuerySelector("meta[content*=noindex]"));
        Assert.Equal(keepsDetails, _staff.Text.Contains("Mistet lenken?", StringComparison.Ordinal));
        await SmallNetwork.Expect(gateway, _id, isListed: false, "/sitemap-sider.xml");
    }

    [Theory]
    [InlineData("", "5", 5), InlineData("70", "4", 4), InlineData("70", "", 0), InlineData("70", "ca. 80", 70)]
    public async Task the_report_and_attendance_statistics_follow_a_corrected_head_count(
        string first,
        string corrected,
        int people
    )
    {
        await Publish();
        await Report(first);

        await _staff.Press("Oppdater rapporten", ("kom", corrected));

        await SmallNetwork.Expect(gateway, $"Vi talte {people} ", isListed: people > 0, $"/aktiviteter/{_id}");
        await SmallNetwork.Expect(gateway, $"| {people} |", isListed: people > 0, $"/v1/activities/{_id}/report.md");
        var figures = await gateway.Public.Get($"/v1/evidence/attendance?centre={_network.Centre}");
        Assert.Equal(people > 0 ? 1 : 0, Assert.Single(figures.Items).GetProperty("counted").GetInt32());
    }

    [Theory, InlineData("referat"), InlineData("referat/1")]
    public async Task a_page_that_promised_a_draft_adds_nothing_to_a_report_published_since(string page)
    {
        await Publish();
        using var colleague = await Visitor.SignInAt(gateway, _network.Centre);
        await colleague.Open($"{AtDesk}/{page}");
        await Report(count: "");

        await colleague.Press("Lagre", ("tittel-tekst", "Internt"), ("tekst-tekst", "Vaktene sviktet."));

        colleague.Shows("ikke lenger et utkast");
        colleague.Shows("Vaktene sviktet.");
        await SmallNetwork.Expect(gateway, "Vaktene", isListed: false, $"/aktiviteter/{_id}");
    }

    [Fact]
    public async Task news_made_from_minutes_links_to_the_activity_only_while_the_activity_is_listed()
    {
        await Publish();
        await _staff.Open($"{AtDesk}/referat");
        await _staff.Press("Lagre", ("tekst-tekst", "Vi snakket om håp."));
        await _staff.Press("Lagre, og lag en sak av teksten");
        var update = _staff.CurrentId;
        await _network.Coordinator.Post($"/v1/updates/{update}/publish", null, IfMatch.Any).IsStatus(200);
        string[] outputs = [$"/nyheter/{update}", $"/v1/updates/{update}"];
        await SmallNetwork.Expect(gateway, "samling: Referat", isListed: true, outputs);
        await SmallNetwork.Expect(gateway, _id, isListed: true, outputs);

        await _network.Coordinator.Patch($"/v1/activities/{_id}", new { listed = false }, IfMatch.Any).IsStatus(200);

        await SmallNetwork.Expect(gateway, _id, isListed: false, [.. outputs, $"/nettverk/{_network.Id}"]);
    }

    [Fact]
    public async Task a_report_with_names_is_published_only_after_the_question_is_answered()
    {
        await Publish();
        await _staff.Press("Publiser rapporten", ("kom", "2"), ("tekst-tekst", Present));

        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
        await SmallNetwork.Expect(gateway, "Slik gikk det", isListed: false, $"/aktiviteter/{_id}");
        await _staff.Press("Rett teksten");
        await _staff.Press("Publiser rapporten");
        await _staff.Press("Dette kan stå, publiser");

        await _staff.Open($"/aktiviteter/{_id}");
        _staff.Shows(Present);
        _staff.Shows("Vi talte 2 deltakere.");
    }

    [Fact]
    public async Task changing_a_published_report_asks_only_about_new_names()
    {
        await PublishReportWithNames();

        await _staff.Press("Oppdater rapporten", ("tekst-tekst", $"{Present}\n\nVi takker Kari Hansen."));
        Assert.Equal(["Kari Hansen"], MarkedWords);

        await _staff.Open($"{AtDesk}/referat/1");
        await _staff.Press("Lagre", ("tittel-tekst", "Hva nå?"), ("tekst-tekst", "Det sa Torunn Vikesland."));
        Assert.Equal(["Torunn Vikesland"], MarkedWords);
    }

    [Fact]
    public async Task restoring_minutes_with_names_asks_again()
    {
        await PublishReportWithNames();
        await _staff.Press("Oppdater rapporten", ("tekst-tekst", "Vi var to."));

        await _staff.Open($"/desk/{_network.Centre}/versjoner/referat/{_id}/tekst/1");
        await _staff.Press(_staff.Page.QuerySelector("main form button")!.TextContent.Trim());

        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
    }

    [Fact]
    public async Task group_work_is_checked_with_the_report_and_shown_on_its_page()
    {
        await Publish();
        await _staff.Open($"{AtDesk}/referat/1");
        await _staff.Press("Lagre", ("tittel-tekst", "Hva gir håp?"), ("tekst-tekst", "Ledet av Kari Hansen."));
        await _staff.Open($"{AtDesk}/referat/1-1");
        await _staff.Press("Lagre", ("tekst-tekst", "Et tydelig mandat."));

        await Report(count: "");
        Assert.Equal(["Kari Hansen"], MarkedWords);
        await _staff.Press("Dette kan stå, publiser");

        await _staff.Open($"/aktiviteter/{_id}");
        Assert.Matches(@"(?s)Hva gir håp\?.*Bord 1.*Et tydelig mandat", _staff.Text);
    }

    [Fact]
    public async Task news_made_from_a_report_asks_about_names_and_is_linked_while_it_is_public()
    {
        await PublishReportWithNames();
        await _staff.Press("Lag en sak med bilder");
        var update = _staff.CurrentId;
        await _staff.Open(AtDesk);
        await _staff.Follow("Fortsett på saken");
        await SmallNetwork.Expect(gateway, update, isListed: false, $"/aktiviteter/{_id}");

        await _staff.Press("Publiser");
        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
        await _staff.Press("Dette kan stå, publiser");
        await SmallNetwork.Expect(gateway, update, isListed: true, $"/aktiviteter/{_id}");

        await _network
            .Coordinator.Post($"/v1/updates/{update}/withdraw", new { reason = "Feil" }, IfMatch.Any)
            .IsStatus(200);
        await SmallNetwork.Expect(gateway, update, isListed: false, $"/aktiviteter/{_id}");
    }

    [Fact]
    public async Task a_report_without_text_can_still_become_news()
    {
        await Publish();
        await Report(count: "8");

        await _staff.Press("Lag en sak med bilder");

        Assert.StartsWith("upd-", _staff.CurrentId, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_colleagues_head_count_survives_a_form_that_was_opened_earlier()
    {
        await Publish();
        using var colleague = await Visitor.SignInAt(gateway, _network.Centre);
        await colleague.Open(AtDesk);
        await colleague.Press("Lagre utkastet", ("kom", "14"));

        await _staff.Press("Publiser rapporten", ("tekst-tekst", "Vi snakket om håp."));

        await SmallNetwork.Expect(gateway, "Vi talte 14 ", isListed: true, $"/aktiviteter/{_id}");
    }

    [Fact]
    public async Task a_running_activity_is_ended_by_its_own_button_and_never_by_a_draft()
    {
        await Publish(daysAgo: -3);
        await gateway.Begin($"/v1/activities/{_id}");
        await _staff.Open(AtDesk);

        await _staff.Press("Lagre utkastet");
        _staff.Shows("Utkastet er lagret");
        await _staff.Press("Lagre utkastet", ("tekst-tekst", "Vi begynte med kaffe."));
        _staff.Shows("Utkastet er lagret");
        await _staff.Press("Lagre utkastet", ("kom", "9"), ("tekst-tekst", "Så gikk vi tur."));
        _staff.Shows("antallet kan ikke lagres ennå");
        var minutes = await gateway.Operator.Get($"/v1/activities/{_id}/minutes").IsStatus(200);
        Assert.Equal("Vi begynte med kaffe.", minutes.Text("text").Trim());
        Assert.Equal("open", (await gateway.Public.Get($"/v1/activities/{_id}")).Text("state"));

        await _staff.Press("Avslutt uten rapport");

        _staff.Shows("Aktiviteten er avsluttet");
        Assert.Equal("held", (await gateway.Public.Get($"/v1/activities/{_id}")).Text("state"));
        Assert.Equal("9", _staff.Page.QuerySelector("[name=kom]")!.GetAttribute("value"));
        Assert.Contains("Så gikk vi tur.", _staff.Page.QuerySelector("[name=tekst-tekst]")!.TextContent);
    }

    [Fact]
    public async Task a_guest_who_is_added_after_the_report_counts_until_staff_undo_it()
    {
        await Publish();
        await Report(count: "");
        await _staff.Follow("Hvem kom?");

        await _staff.Press("Legg til", ("navn", "Liv Prøve"));
        _staff.Shows("Skriv ut kursbevis til alle");
        await Waiting.Until(() => PublicPageHas("Vi talte 1 deltaker."));

        await _staff.Press("Fjern fra lista");
        await Waiting.Until(async () => !await PublicPageHas("Vi talte"));
    }

    [Fact]
    public async Task undoing_a_guests_second_day_keeps_the_first()
    {
        var centre = await gateway.CreateCentre();
        var first = $"{TestClock.Now.AddDays(-4):yyyy-MM-dd}";
        var second = $"{TestClock.Now.AddDays(-3):yyyy-MM-dd}";
        var gathering = ExampleItems.Activity(centre, $"{first}T10:00", $"{second}T15:00", seats: 5);
        var id = (await gateway.Operator.Post("/v1/activities", gathering).IsStatus(201)).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/aktiviteter/{id}/folk?dag={first}");
        await staff.Press("Legg til", ("navn", "Siv"));
        staff.ShowsNo("Fjern fra lista");
        await staff.Open($"{staff.Path}?dag={second}");
        await staff.Press("Kryss av");

        await staff.Press("Angre");

        staff.Shows("1 av 2 dager");
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_guest_who_is_added_afterwards_gets_no_email_about_a_seat(bool isReported)
    {
        var address = gateway.Mailbox("gjest");
        await Publish();
        if (isReported)
        {
            await Report(count: "");
        }

        await _staff.Follow("Hvem kom?");
        await _staff.Press("Legg til", ("navn", "Liv Prøve"), ("kontakt", address));
        await _staff.Press("Send til alle", ("beskjed", "Noen glemte et skjerf."), ("lesere", "Current"));

        await Waiting.Until(() => MailsTo(address).Any(it => it.Contains("skjerf", StringComparison.Ordinal)));
        Assert.Single(MailsTo(address));
    }

    [Fact]
    public async Task a_guest_counts_although_every_seat_was_taken()
    {
        await Publish();
        await _staff.Press("Lagre", ("plasser", "1"));
        await Report(count: "");
        await _staff.Follow("Hvem kom?");

        await _staff.Press("Legg til", ("navn", "Liv Prøve"));
        await _staff.Press("Legg til", ("navn", "Eva Prøve"));

        _staff.Shows("Har plass (2)");
        await Waiting.Until(() => PublicPageHas("Vi talte 2 deltakere."));
    }

    [Fact]
    public async Task the_list_has_no_form_for_adding_after_the_retention_period()
    {
        await Publish(daysAgo: 100);

        await _staff.Follow("Hvem kom?");

        Assert.Null(_staff.Page.QuerySelector("[name=navn]"));
    }

    [Theory]
    [InlineData("Se https://example.org/program.", "https://example.org/program")]
    [InlineData("*Gratis* <b>mat</b>: www.example.org", "https://www.example.org/")]
    [InlineData("1. Kaffe\n2. Tur (https://example.org/a_b_c)", "https://example.org/a_b_c")]
    [InlineData("# Skriv til post@example.org", "mailto:post@example.org")]
    [InlineData("«https://example.org/?a=1&b=2» javascript:alert(1)", "https://example.org/?a=1&b=2")]
    public async Task an_address_in_an_invitation_is_a_link_and_the_other_text_stays(string summary, string link)
    {
        await Publish(daysAgo: -3);
        await _network.Coordinator.Patch($"/v1/activities/{_id}", new { summary }, IfMatch.Any).IsStatus(200);

        await _staff.Open($"/aktiviteter/{_id}");

        var invitation = _staff.Page.QuerySelector(".as-written")!;
        Assert.Equal(summary, invitation.TextContent);
        Assert.Equal(link.TrimEnd('/'), Assert.Single(invitation.Children).GetAttribute("href")!.TrimEnd('/'));
    }

    [Fact]
    public async Task a_networks_report_does_not_count_announcements_as_news()
    {
        await Publish(daysAgo: -3);
        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates?network={_network.Id}")).Items.Any());

        var report = await gateway.Public.Get($"{_network.Path}/report").IsStatus(200);

        Assert.Equal(0, report.Json.GetProperty("updates").GetProperty("count").GetInt32());
    }

    [Fact]
    public async Task an_untimed_first_line_is_refused_by_name_and_the_form_keeps_the_programme()
    {
        const string Programme = "Høstsamling\nTa med matpakke\n12.00 Avgang";
        await Publish(daysAgo: -3);

        await _staff.Press("Lagre", ("program", Programme));

        _staff.Shows("«Ta med matpakke»");
        var input = _staff.Page.QuerySelector("[name=program]")!;
        Assert.Equal(Programme, input.TextContent.Trim());
        Assert.Null(input.Closest("details:not([open])"));
    }

    [Fact]
    public async Task making_an_update_does_not_drop_a_typed_head_count()
    {
        await Publish();
        await _staff.Open($"{AtDesk}/referat");
        await _staff.Press("Lagre utkastet", ("tekst-tekst", "Vi snakket om håp."));

        await _staff.Press("Lagre, og lag en sak av teksten", ("kom", "9"));

        _staff.Shows("Du har endret antallet");
        await _staff.Press("Publiser rapporten");
        await SmallNetwork.Expect(gateway, "Vi talte 9 ", isListed: true, $"/aktiviteter/{_id}");
    }

    [Fact]
    public async Task a_session_outside_the_activity_is_named_in_the_refusal()
    {
        await Publish(daysAgo: -3);

        await _staff.Press("Lagre", ("program", "12.00–13.00 Kaffe\n08.00–09.00 Frokost"));

        _staff.Shows("Se på «08.00–09.00 Frokost».");
    }

    [Theory, InlineData("2020-01"), InlineData("2020-01-06/2020-01-07")]
    public async Task an_activity_in_a_past_period_shows_no_external_sign_up_link(string period)
    {
        var course = new
        {
            owner = await gateway.CreateCentre(),
            kind = "course",
            title = "Kurs",
            format = "digital",
            period,
            pools = new { digital = new { } },
            signUpUrl = "https://kurs.example/",
        };
        _id = (await gateway.Operator.Post("/v1/activities", course)).IsStatus(201).Text("id");

        await gateway.Operator.Post($"/v1/activities/{_id}/confirm", null, IfMatch.Any).IsStatus(200);

        await SmallNetwork.Expect(gateway, "Dette er over", isListed: true, $"/aktiviteter/{_id}");
        await SmallNetwork.Expect(gateway, "kurs.example", isListed: false, $"/aktiviteter/{_id}");
    }

    private async Task Publish(int daysAgo = 3)
    {
        _network = await SmallNetwork.Start(gateway);
        _staff = await Visitor.SignInAt(gateway, _network.Centre);
        await _staff.Open($"/desk/{_network.Centre}/aktiviteter/ny?nettverk={_network.Id}");
        await _staff.PublishActivity(
            ("tittel", "Høstsamling"),
            ("fra", $"{TestClock.Now.AddDays(-daysAgo):yyyy-MM-dd}T12:00")
        );
        if (daysAgo > 0)
        {
            await _staff.Press("Ja, det stemmer");
        }

        _id = _staff.CurrentId;
    }

    private async Task PublishReportWithNames()
    {
        await Publish();
        await _staff.Press("Publiser rapporten", ("tekst-tekst", Present));
        _staff.Shows(Question);
        await _staff.Press("Dette kan stå, publiser");
    }

    /// <summary>Changes to the list do not wait for the cache of public pages.</summary>
    private async Task<bool> PublicPageHas(string text)
    {
        var page = await gateway.Public.Http.GetStringAsync(new Uri($"/aktiviteter/{_id}", UriKind.Relative));
        return page.Contains(text, StringComparison.Ordinal);
    }

    private IEnumerable<string> MailsTo(string address) =>
        gateway.MailRecorder.Sent.Where(it => it.RecipientAddress == address).Select(it => it.Text);

    private async Task Report(string count)
    {
        await _staff.Open(AtDesk);
        await _staff.Press("Publiser rapporten", ("kom", count));
    }
}
