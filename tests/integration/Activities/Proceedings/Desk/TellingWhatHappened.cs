using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Proceedings.Desk;

[Collection("desk")]
public sealed class TellingWhatHappened(RunningGateway gateway) : IDisposable
{
    private SmallNetwork network = null!;
    private Visitor staff = null!;
    private string id = "";

    private string AtDesk => $"/desk/{network.Centre}/aktiviteter/{id}";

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

        await staff.Press("Bruk dette tallet", ("kom", corrected));

        await SmallNetwork.Expect(gateway, $"Vi talte {people} ", isListed: people >= 5, $"/aktiviteter/{id}");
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
        await staff.Press("Ja, det stemmer");
        id = staff.CurrentId;
    }

    private async Task Report(string count)
    {
        await staff.Open(AtDesk);
        await staff.Press("Aktiviteten er gjennomført", ("kom", count));
        await staff.Press("Publiser rapporten");
    }
}
