using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Proceedings.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class TellingWhatHappened(RunningGateway gateway) : IDisposable
{
    private const string Question = "Kan alle lese dette?";
    private const string Present = "Til stede: Torunn Vikesland og Geir";

    private SmallNetwork network = null!;
    private Visitor staff = null!;
    private string id = "";

    private string AtDesk => $"/desk/{network.Centre}/aktiviteter/{id}";

    private IEnumerable<string> MarkedWords => staff.Page.QuerySelectorAll("mark").Select(it => it.TextContent);

    public void Dispose() => staff?.Dispose();

    [Theory, InlineData(3, true), InlineData(100, false)]
    public async Task a_past_activity_is_listed_and_its_page_becomes_the_report(int daysAgo, bool keepsDetails)
    {
        await Publish(daysAgo);
        await staff.Open($"{AtDesk}/referat");
        await staff.Press("Lagre", ("tekst-tekst", "# Dagen\n\nVi snakket om **håp**."));
        await staff.Open($"/nettverk/{network.Id}");
        await staff.Follow("Høstsamling");
        staff.Shows("Dette er over");
        staff.ShowsNo("Vi snakket");

        await Report(count: "");

        await staff.Open($"/aktiviteter/{id}");
        staff.Shows("Vi snakket om håp.");
        Assert.Single(staff.Page.QuerySelectorAll("h1"));
        Assert.Equal("Dagen", staff.Page.QuerySelector("article.text h3")?.TextContent);
        Assert.NotNull(staff.Page.QuerySelector("meta[content*=noindex]"));
        Assert.Equal(keepsDetails, staff.Text.Contains("Mistet lenken?", StringComparison.Ordinal));
        await SmallNetwork.Expect(gateway, id, isListed: false, "/sitemap-sider.xml");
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

        await staff.Press("Oppdater rapporten", ("kom", corrected));

        await SmallNetwork.Expect(gateway, $"Vi talte {people} ", isListed: people > 0, $"/aktiviteter/{id}");
        await SmallNetwork.Expect(gateway, $"| {people} |", isListed: people > 0, $"/v1/activities/{id}/report.md");
        var figures = await gateway.Public.Get($"/v1/evidence/attendance?centre={network.Centre}");
        Assert.Equal(people > 0 ? 1 : 0, Assert.Single(figures.Items).GetProperty("counted").GetInt32());
    }

    [Fact]
    public async Task news_made_from_minutes_links_to_the_activity_only_while_the_activity_is_listed()
    {
        await Publish();
        await staff.Open($"{AtDesk}/referat");
        await staff.Press("Lagre", ("tekst-tekst", "Vi snakket om håp."));
        await staff.Press("Lag en sak av teksten");
        var update = staff.CurrentId;
        await network.Coordinator.Post($"/v1/updates/{update}/publish", null, IfMatch.Any).IsStatus(200);
        string[] outputs = [$"/nyheter/{update}", $"/v1/updates/{update}"];
        await SmallNetwork.Expect(gateway, "samling: Referat", isListed: true, outputs);
        await SmallNetwork.Expect(gateway, id, isListed: true, outputs);

        await network.Coordinator.Patch($"/v1/activities/{id}", new { listed = false }, IfMatch.Any).IsStatus(200);

        await SmallNetwork.Expect(gateway, id, isListed: false, [.. outputs, $"/nettverk/{network.Id}"]);
    }

    [Fact]
    public async Task a_report_with_names_is_published_only_after_the_question_is_answered()
    {
        await Publish();
        await staff.Press("Publiser rapporten", ("kom", "2"), ("tekst-tekst", Present));

        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
        await SmallNetwork.Expect(gateway, "Slik gikk det", isListed: false, $"/aktiviteter/{id}");
        await staff.Press("Rett teksten");
        await staff.Press("Publiser rapporten");
        await staff.Press("Dette kan stå, publiser");

        await staff.Open($"/aktiviteter/{id}");
        staff.Shows(Present);
        staff.Shows("Vi talte 2 deltakere.");
    }

    [Fact]
    public async Task changing_a_published_report_asks_only_about_new_names()
    {
        await PublishReportWithNames();

        await staff.Press("Oppdater rapporten", ("tekst-tekst", $"{Present}\n\nVi takker Kari Hansen."));
        Assert.Equal(["Kari Hansen"], MarkedWords);

        await staff.Open($"{AtDesk}/referat/1");
        await staff.Press("Lagre", ("tittel-tekst", "Hva nå?"), ("tekst-tekst", "Det sa Torunn Vikesland."));
        Assert.Equal(["Torunn Vikesland"], MarkedWords);
    }

    [Fact]
    public async Task restoring_minutes_with_names_asks_again()
    {
        await PublishReportWithNames();
        await staff.Press("Oppdater rapporten", ("tekst-tekst", "Vi var to."));

        await staff.Open($"/desk/{network.Centre}/versjoner/referat/{id}/tekst/1");
        await staff.Press(staff.Page.QuerySelector("main form button")!.TextContent.Trim());

        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
    }

    [Fact]
    public async Task group_work_is_checked_with_the_report_and_shown_on_its_page()
    {
        await Publish();
        await staff.Open($"{AtDesk}/referat/1");
        await staff.Press("Lagre", ("tittel-tekst", "Hva gir håp?"), ("tekst-tekst", "Ledet av Kari Hansen."));
        await staff.Open($"{AtDesk}/referat/1-1");
        await staff.Press("Lagre", ("tekst-tekst", "Et tydelig mandat."));

        await Report(count: "");
        Assert.Equal(["Kari Hansen"], MarkedWords);
        await staff.Press("Dette kan stå, publiser");

        await staff.Open($"/aktiviteter/{id}");
        Assert.Matches(@"(?s)Hva gir håp\?.*Bord 1.*Et tydelig mandat", staff.Text);
    }

    [Fact]
    public async Task news_made_from_a_report_asks_about_names_and_is_linked_while_it_is_public()
    {
        await PublishReportWithNames();
        await staff.Press("Lag en sak med bilder");
        var update = staff.CurrentId;
        await staff.Open(AtDesk);
        await staff.Follow("Fortsett på saken");
        await SmallNetwork.Expect(gateway, update, isListed: false, $"/aktiviteter/{id}");

        await staff.Press("Publiser");
        Assert.Equal(["Torunn Vikesland", "Geir"], MarkedWords);
        await staff.Press("Dette kan stå, publiser");
        await SmallNetwork.Expect(gateway, update, isListed: true, $"/aktiviteter/{id}");

        await network
            .Coordinator.Post($"/v1/updates/{update}/withdraw", new { reason = "Feil" }, IfMatch.Any)
            .IsStatus(200);
        await SmallNetwork.Expect(gateway, update, isListed: false, $"/aktiviteter/{id}");
    }

    [Fact]
    public async Task a_report_without_text_can_still_become_news()
    {
        await Publish();
        await Report(count: "8");

        await staff.Press("Lag en sak med bilder");

        Assert.StartsWith("upd-", staff.CurrentId, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_colleagues_head_count_survives_a_form_that_was_opened_earlier()
    {
        await Publish();
        using var colleague = await Visitor.For(gateway, network.Centre);
        await colleague.Open(AtDesk);
        await colleague.Press("Lagre utkastet", ("kom", "14"));

        await staff.Press("Publiser rapporten", ("tekst-tekst", "Vi snakket om håp."));

        await SmallNetwork.Expect(gateway, "Vi talte 14 ", isListed: true, $"/aktiviteter/{id}");
    }

    [Fact]
    public async Task a_running_activity_is_ended_by_its_own_button_and_never_by_a_draft()
    {
        await Publish(daysAgo: -3);
        await gateway.Begin($"/v1/activities/{id}");
        await staff.Open(AtDesk);

        await staff.Press("Lagre utkastet");
        staff.Shows("Utkastet er lagret");
        await staff.Press("Lagre utkastet", ("tekst-tekst", "Vi begynte med kaffe."));
        staff.Shows("Utkastet er lagret");
        await staff.Press("Lagre utkastet", ("kom", "9"), ("tekst-tekst", "Så gikk vi tur."));
        staff.Shows("antallet kan ikke lagres ennå");
        Assert.Equal("open", (await gateway.Public.Get($"/v1/activities/{id}")).Text("state"));

        await staff.Press("Avslutt uten rapport");

        staff.Shows("Aktiviteten er avsluttet");
        Assert.Equal("held", (await gateway.Public.Get($"/v1/activities/{id}")).Text("state"));
        Assert.Equal("9", staff.Page.QuerySelector("[name=kom]")!.GetAttribute("value"));
        Assert.Contains("Så gikk vi tur.", staff.Page.QuerySelector("[name=tekst-tekst]")!.TextContent);
    }

    [Fact]
    public async Task a_guest_who_is_added_after_the_report_counts_until_staff_undo_it()
    {
        await Publish();
        await Report(count: "");
        await staff.Follow("Hvem kom?");

        await staff.Press("Legg til", ("navn", "Liv Prøve"));
        staff.Shows("Skriv ut kursbevis til alle");
        await Waiting.Until(() => PublicPageHas("Vi talte 1 deltaker."));

        await staff.Press("Fjern fra lista");
        await Waiting.Until(async () => !await PublicPageHas("Vi talte"));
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

        await staff.Follow("Hvem kom?");
        await staff.Press("Legg til", ("navn", "Liv Prøve"), ("kontakt", address));
        await staff.Press("Send til alle", ("beskjed", "Noen glemte et skjerf."));

        await Waiting.Until(() => MailsTo(address).Any(it => it.Contains("skjerf", StringComparison.Ordinal)));
        Assert.Single(MailsTo(address));
    }

    [Fact]
    public async Task a_guest_counts_although_every_seat_was_taken()
    {
        await Publish();
        await staff.Press("Lagre", ("plasser", "1"));
        await Report(count: "");
        await staff.Follow("Hvem kom?");

        await staff.Press("Legg til", ("navn", "Liv Prøve"));
        await staff.Press("Legg til", ("navn", "Eva Prøve"));

        staff.Shows("Har plass (2)");
        await Waiting.Until(() => PublicPageHas("Vi talte 2 deltakere."));
    }

    [Fact]
    public async Task the_list_has_no_form_for_adding_after_the_retention_period()
    {
        await Publish(daysAgo: 100);

        await staff.Follow("Hvem kom?");

        Assert.Null(staff.Page.QuerySelector("[name=navn]"));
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
        await network.Coordinator.Patch($"/v1/activities/{id}", new { summary }, IfMatch.Any).IsStatus(200);

        await staff.Open($"/aktiviteter/{id}");

        var invitation = staff.Page.QuerySelector(".as-written")!;
        Assert.Equal(summary, invitation.TextContent);
        Assert.Equal(link.TrimEnd('/'), Assert.Single(invitation.Children).GetAttribute("href")!.TrimEnd('/'));
    }

    [Fact]
    public async Task a_networks_report_does_not_count_announcements_as_news()
    {
        await Publish(daysAgo: -3);
        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates?network={network.Id}")).Items.Any());

        var report = await gateway.Public.Get($"{network.Path}/report").IsStatus(200);

        Assert.Equal(0, report.Json.GetProperty("updates").GetProperty("count").GetInt32());
    }

    [Fact]
    public async Task an_untimed_first_line_is_refused_by_name_and_the_form_keeps_the_programme()
    {
        const string Programme = "Høstsamling\nTa med matpakke\n12.00 Avgang";
        await Publish(daysAgo: -3);

        await staff.Press("Lagre", ("program", Programme));

        staff.Shows("«Ta med matpakke»");
        var input = staff.Page.QuerySelector("[name=program]")!;
        Assert.Equal(Programme, input.TextContent.Trim());
        Assert.Null(input.Closest("details:not([open])"));
    }

    [Fact]
    public async Task making_an_update_does_not_drop_a_typed_head_count()
    {
        await Publish();
        await staff.Open($"{AtDesk}/referat");
        await staff.Press("Lagre utkastet", ("tekst-tekst", "Vi snakket om håp."));

        await staff.Press("Lag en sak av teksten", ("kom", "9"));

        staff.Shows("Du har endret antallet");
        await staff.Press("Publiser rapporten");
        await SmallNetwork.Expect(gateway, "Vi talte 9 ", isListed: true, $"/aktiviteter/{id}");
    }

    [Fact]
    public async Task a_session_outside_the_activity_is_named_in_the_refusal()
    {
        await Publish(daysAgo: -3);

        await staff.Press("Lagre", ("program", "12.00–13.00 Kaffe\n08.00–09.00 Frokost"));

        staff.Shows("Se på «08.00–09.00 Frokost».");
    }

    [Theory, InlineData("2020-01"), InlineData("2020-01-06/2020-01-07")]
    public async Task an_activity_in_a_past_period_shows_no_external_sign_up_link(string period)
    {
        var course = new
        {
            owner = await gateway.Centre(),
            kind = "course",
            title = "Kurs",
            format = "digital",
            period,
            pools = new { digital = new { } },
            signUpUrl = "https://kurs.example/",
        };
        id = (await gateway.Operator.Post("/v1/activities", course)).IsStatus(201).Text("id");

        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);

        await SmallNetwork.Expect(gateway, "Dette er over", isListed: true, $"/aktiviteter/{id}");
        await SmallNetwork.Expect(gateway, "kurs.example", isListed: false, $"/aktiviteter/{id}");
    }

    private async Task Publish(int daysAgo = 3)
    {
        network = await SmallNetwork.Start(gateway);
        staff = await Visitor.For(gateway, network.Centre);
        await staff.Open($"/desk/{network.Centre}/aktiviteter/ny?nettverk={network.Id}");
        await staff.PublishActivity(
            ("tittel", "Høstsamling"),
            ("fra", $"{TestClock.Now.AddDays(-daysAgo):yyyy-MM-dd}T12:00")
        );
        if (daysAgo > 0)
        {
            await staff.Press("Ja, det stemmer");
        }

        id = staff.CurrentId;
    }

    private async Task PublishReportWithNames()
    {
        await Publish();
        await staff.Press("Publiser rapporten", ("tekst-tekst", Present));
        staff.Shows(Question);
        await staff.Press("Dette kan stå, publiser");
    }

    /// <summary>Changes to the list do not wait for the cache of public pages.</summary>
    private async Task<bool> PublicPageHas(string text)
    {
        var page = await gateway.Public.Http.GetStringAsync(new Uri($"/aktiviteter/{id}", UriKind.Relative));
        return page.Contains(text, StringComparison.Ordinal);
    }

    private IEnumerable<string> MailsTo(string address) =>
        gateway.Post.Sent.Where(it => it.RecipientAddress == address).Select(it => it.Text);

    private async Task Report(string count)
    {
        await staff.Open(AtDesk);
        await staff.Press("Publiser rapporten", ("kom", count));
    }
}
