using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("passing months")]
[Trait("Size", "rest")]
public class ReadingOnesOwnPage(AgeingSessions gateway)
{
    private const string Bus = "Bussen går fra <b>Torget</b>.";
    private const string Lunch = "Ta med niste.";

    [Theory]
    [InlineData("nb", "de som drifter nettstedet", "/personvern")]
    [InlineData("nn", "dei som driftar nettstaden", "/nn/personvern")]
    [InlineData("en", "the people who run this site", "/en/personvern")]
    public async Task the_form_and_the_own_page_name_the_operators_and_link_to_the_privacy_page(
        string language,
        string operators,
        string privacyPage
    )
    {
        using var trip = await JointTrip.Create(gateway);
        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", "912 34 567");

        foreach (var path in new[] { liv.Path, $"/pamelding/{trip.Id}" })
        {
            await liv.Open($"{path}?sprak={language}");
            liv.Shows(operators);
            Assert.NotNull(liv.Page.QuerySelector($"main a[href='{privacyPage}']"));
        }
    }

    [Fact]
    public async Task the_page_has_the_place_and_the_link_first_and_every_way_out_is_folded()
    {
        using var trip = await JointTrip.Create(gateway);
        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", "912 34 567");

        Assert.Equal("Du har plass", Heading(liv));
        Assert.StartsWith(
            "sms:",
            liv.Page.QuerySelector("main .button")!.GetAttribute("href"),
            StringComparison.Ordinal
        );
        Assert.All(liv.Page.QuerySelectorAll("main button"), it => Assert.NotNull(it.Closest("details:not([open])")));

        await liv.Press("Meld meg av");

        Assert.Equal("Du er ikke påmeldt lenger", Heading(liv));
        liv.ShowsNo("ikke meldt av");
    }

    [Fact]
    public async Task an_emailed_link_needs_no_sms_and_its_mail_has_the_weekday_and_a_number_without_a_name()
    {
        using var trip = await JointTrip.Create(gateway);
        var centre = $"/v1/centres/{trip.Owner.CurrentOrganisation}";
        var profile = new { name = "Fjellstua", contact = new { telephone = "62 00 00 00" } };
        await gateway.Operator.Patch(centre, profile, IfMatch.Any).IsStatus(200);
        var address = gateway.Mailbox("liv");

        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", address);
        var mail = await gateway.WaitForMail(address);

        Assert.Equal(address, liv.Page.QuerySelector(".keep b")!.TextContent);
        Assert.Null(liv.Page.QuerySelector("a[href^='sms:']"));
        Assert.Matches(@"\nTid: \w+dag \d", mail.Text);
        Assert.EndsWith("\nLurer du på noe? Ring oss på 62 00 00 00.\n", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task messages_are_shown_newest_first_only_with_a_place_or_an_offer()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");
        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", "912 34 567");
        using var tordis = await gateway.SignUp(trip.ApiPath, "Tordis", "923 45 678");
        await trip.Owner.Press("Send til alle", ("beskjed", Bus), ("lesere", "Current"));
        await trip.Owner.Press("Send til alle", ("beskjed", Lunch), ("lesere", "CurrentAndLater"));

        Assert.Equal([Lunch, Bus], await ReadMessages(liv));
        Assert.Empty(await ReadMessages(tordis));

        await liv.Press("Meld meg av");

        Assert.Empty(await ReadMessages(liv));
        Assert.Equal([Lunch, Bus], await ReadMessages(tordis));
        tordis.Shows("ledig plass til deg");
    }

    [Fact]
    public async Task a_later_sign_up_reads_only_messages_for_later_participants_through_either_link()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Open(trip.Owner, "/folk");
        await trip.Owner.Press("Send til alle", ("beskjed", Bus), ("lesere", "Current"));
        trip.Owner.ShowsNo("kan også lese den");
        await trip.Owner.Press("Send til alle", ("beskjed", Lunch), ("lesere", "CurrentAndLater"));
        trip.Owner.Shows("kan også lese den");

        using var nils = await gateway.SignUp(trip.ApiPath, "Nils", "912 34 567");
        var entered = await gateway
            .Operator.Post($"{trip.ApiPath}/registrations", new { name = "Bodil" })
            .IsStatus(201);
        using var bodil = await gateway.Visit(entered.Text("privateLink"));

        Assert.Equal([Lunch], await ReadMessages(nils));
        Assert.Equal([Lunch], await ReadMessages(bodil));
    }

    [Theory, InlineData(null), InlineData("on")]
    public async Task a_message_without_a_chosen_audience_is_refused_and_keeps_its_text(string? audience)
    {
        using var trip = await JointTrip.Create(gateway);
        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", "912 34 567");
        await trip.Open(trip.Owner, "/folk");
        Assert.Empty(trip.Owner.Page.QuerySelectorAll("[name=lesere][checked]"));

        await trip.Owner.Press("Send til alle", ("beskjed", Lunch), ("lesere", audience));

        trip.Owner.Shows("Velg hvem som kan lese den");
        Assert.Equal(Lunch, trip.Owner.Page.QuerySelector("details[open] [name=beskjed]")!.TextContent);
        Assert.Empty(await ReadMessages(liv));

        await trip.Owner.Press("Send til alle", ("lesere", "Current"));

        Assert.Equal([Lunch], await ReadMessages(liv));
    }

    [Fact]
    public async Task a_programs_message_is_shown_to_current_participants_until_it_is_erased()
    {
        using var trip = await JointTrip.Create(gateway);
        using var liv = await gateway.SignUp(trip.ApiPath, "Liv", "912 34 567");
        var activity = gateway.Services.GetRequiredService<IGrainFactory>().Activity(new ActivityId(trip.Id));
        var leader = TestCaller.Leader(new OrganisationId(trip.Owner.CurrentOrganisation));
        await activity.SendMessageToParticipants(new(leader, trip.Id, ""), new(Bus), default).Succeeds();
        using var nils = await gateway.SignUp(trip.ApiPath, "Nils", "923 45 678");

        Assert.Equal([Bus], await ReadMessages(liv));
        Assert.Empty(await ReadMessages(nils));

        await gateway.Operator.Post($"{trip.ApiPath}/redactions", new { reason = "Et navn" }).IsStatus(200);

        Assert.Empty(await ReadMessages(liv));
    }

    [Fact]
    public async Task a_sign_up_that_has_ended_says_so_and_offers_no_places()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Open(trip.Owner);
        await trip.Owner.Press("Lagre", ("frist", TypedTime.Of(gateway.Clock.Now.AddDays(1))[..10]));
        gateway.Clock.Now += TimeSpan.FromDays(3);

        using var page = await gateway.Visit($"/aktiviteter/{trip.Id}");
        using var form = await gateway.Visit($"/pamelding/{trip.Id}");

        page.Shows("Påmeldingen er stengt");
        page.ShowsNo("ledige");
        form.Shows("Påmeldingen er stengt");
    }

    private static string Heading(Visitor visitor) => visitor.Page.QuerySelector("h1")!.TextContent;

    private static async Task<string[]> ReadMessages(Visitor visitor)
    {
        await visitor.Open(visitor.Path);
        return [.. visitor.Page.QuerySelectorAll(".received p").Select(it => it.TextContent)];
    }
}
