using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("passing months")]
[Trait("Size", "rest")]
public class ConfirmingAStep(AgeingSessions gateway)
{
    [Fact]
    public async Task adding_says_who_has_a_place_and_who_waits_and_only_in_the_page()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Antonia");
        Assert.Equal("Antonia har plass.", ConfirmationOf(trip.Owner));

        await trip.Add("Birkeland", party: 2);

        Assert.Equal("Birkeland + 1 står på venteliste, og har ikke plass ennå.", ConfirmationOf(trip.Owner));
        Assert.DoesNotContain(
            "Birkeland",
            trip.Owner.Address + trip.Owner.Cookies + trip.Owner.Page.Title,
            StringComparison.OrdinalIgnoreCase
        );
    }

    [Fact]
    public async Task a_no_asks_first_and_each_answer_names_who_has_the_place_now()
    {
        using var trip = await JointTrip.Create(gateway);
        var first = await trip.Add("Anton");
        foreach (var name in (string[])["Birk", "Vera", "Olai"])
        {
            await trip.Add(name);
        }

        await trip.Open(trip.Owner, $"/folk?hvem={first}");
        await trip.Owner.Press("Meld av");
        Assert.Equal("Anton er meldt av. Vera er tilbudt plass.", ConfirmationOf(trip.Owner));
        await trip.Owner.Follow("Har takket nei");
        trip.Owner.Shows("Vil du melde av Vera? Det kan ikke angres");
        await trip.Owner.Press("Meld av");
        Assert.Equal("Vera er meldt av. Olai er tilbudt plass.", ConfirmationOf(trip.Owner));
        await trip.Owner.Press("Har takket ja");
        Assert.Equal("Olai har plass.", ConfirmationOf(trip.Owner));
    }

    [Theory]
    [InlineData("merknad", "Bruker rullestol", true), InlineData("mat", "Nøtter", true), InlineData("mat", "", false)]
    public async Task cancelling_warns_that_stated_needs_are_erased(string field, string needs, bool warns)
    {
        using var trip = await JointTrip.Create(gateway);
        string[] questions = ["food"];
        await gateway.Operator.Patch(trip.ApiPath, new { questions }, IfMatch.Any).IsStatus(200);
        using Visitor vera = new(gateway.Public.Http.BaseAddress!);
        await vera.Open($"/pamelding/{trip.Id}");
        await vera.Press("Meld meg på", ("navn", "Vera"), ("kontakt", "912 34 567"), (field, needs));
        await trip.Open(trip.Owner, "/folk");

        await trip.Owner.Follow("Meld av");

        Assert.Equal(warns, trip.Owner.Text.Contains("om behov, blir slettet med en gang", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_preview_of_a_move_promises_a_seat_only_to_those_who_have_one()
    {
        using var trip = await CreateTripWithSeatOfferAndWaiter();
        await trip.Open(trip.Owner);

        await trip.PreviewMove(gateway);

        string[] lines = [.. trip.Owner.Page.QuerySelectorAll("main li").Select(it => it.TextContent)];
        Assert.Single(lines, it =>
            it is ['1', ' ', ..] && it.EndsWith("beholder de plassen.", StringComparison.Ordinal)
        );
        Assert.Single(lines, it => it is ['1', ' ', ..] && it.EndsWith("på ventelista.", StringComparison.Ordinal));
        trip.Owner.Shows("1 har bare tilbud om plass. Tilbudet har sin egen frist, og faller bort uten svar.");
    }

    [Fact]
    public async Task the_message_form_counts_the_same_calls_as_its_result()
    {
        using var trip = await CreateTripWithSeatOfferAndWaiter();
        await trip.Open(trip.Owner);
        await trip.PreviewMove(gateway);
        await trip.Owner.Press("Lagre og gi beskjed", ("grunn", "Snøstorm"));
        await trip.Open(trip.Owner, "/folk");
        trip.Owner.Shows("1 får ikke e-post, og må få beskjed på annen måte.");

        await trip.Owner.Press("Send til alle", ("beskjed", "Ta med niste."), ("lesere", "Current"));

        Assert.EndsWith("1 må få beskjed på annen måte.", ConfirmationOf(trip.Owner), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_centre_that_joined_later_reads_no_earlier_name()
    {
        using var trip = await JointTrip.Create(gateway);
        var first = await trip.Add("Anton", party: 2);
        await trip.Add("Vera");
        await trip.Answer("ja");

        await trip.Open(trip.Partner, $"/folk?hvem={first}");
        await trip.Partner.Press("Meld av");

        Assert.Equal("Personen er meldt av. Den neste på ventelista er tilbudt plass.", ConfirmationOf(trip.Partner));
    }

    [Fact]
    public async Task an_erasure_names_nobody_and_takes_the_name_out_of_earlier_confirmations()
    {
        using var trip = await JointTrip.Create(gateway);
        var first = await trip.Add("Anton", party: 2);
        var earlier = trip.Owner.Address;
        await trip.Add("Vera");

        await trip.Open(trip.Owner, $"/folk?hvem={first}");
        await trip.Owner.Press("Slett");

        Assert.Equal(
            "Opplysningene om personen er slettet for godt. Den neste på ventelista er tilbudt plass.",
            ConfirmationOf(trip.Owner)
        );
        await trip.Owner.Open(earlier);
        trip.Owner.ShowsNo("Anton");
    }

    [Fact]
    public async Task cancelling_beside_the_date_asks_first_and_keeps_every_field()
    {
        using var trip = await JointTrip.Create(gateway);
        var before = await gateway.Operator.Get(trip.ApiPath);

        await trip.Owner.Press((IHtmlButtonElement)trip.Owner.Page.QuerySelector(".facts button")!, []);
        await trip.Owner.Press("Avlys aktiviteten");

        var after = await gateway.Operator.Get(trip.ApiPath);
        Assert.Equal("cancelled", after.Text("state"));
        Assert.All(["title", "tags", "starts", "ends", "location", "access", "pools", "organisers"], it =>
            Assert.Equal(before.Json.GetProperty(it).GetRawText(), after.Json.GetProperty(it).GetRawText())
        );
    }

    private static string? ConfirmationOf(Visitor staff) => staff.Page.QuerySelector(".done")?.TextContent;

    private async Task<JointTrip> CreateTripWithSeatOfferAndWaiter()
    {
        var trip = await JointTrip.Create(gateway);
        var first = await trip.Add("Anton");
        foreach (var name in (string[])["Birk", "Vera", "Olai"])
        {
            await trip.Add(name);
        }

        await trip.Open(trip.Owner, $"/folk?hvem={first}");
        await trip.Owner.Press("Meld av");
        return trip;
    }
}
