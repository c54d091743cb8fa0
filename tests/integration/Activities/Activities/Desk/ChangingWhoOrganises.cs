using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("passing months")]
[Trait("Size", "rest")]
public class ChangingWhoOrganises(AgeingSessions gateway)
{
    [Fact]
    public async Task a_yes_is_refused_after_the_invitation_was_taken_back()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Open(trip.Partner);

        await trip.Owner.Press("Ta tilbake spørsmålet");
        await JointTrip.PressValue(trip.Partner, "ja");

        trip.Owner.Shows(": Spørsmålet er tatt tilbake.");
        trip.Partner.Shows("Dere er ikke lenger spurt");
        trip.Partner.ShowsNo("Busstur");
    }

    [Fact]
    public async Task an_older_page_does_not_remove_a_centre_that_has_accepted_since()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Answer("ja");

        await trip.Owner.Press("Ta tilbake spørsmålet");

        trip.Owner.Shows("De har sagt ja i mellomtiden");
        trip.Owner.Shows("Medarrangør");
    }

    [Fact]
    public async Task the_owner_can_ask_again_after_a_no_and_after_a_leaving()
    {
        using var trip = await JointTrip.Create(gateway);
        foreach (var label in (string[])["Sa nei", "Trakk seg"])
        {
            await trip.Answer("nei");
            await trip.Open(trip.Owner);
            trip.Owner.Shows(label);
            await trip.Owner.Press("Spør igjen");
            await trip.Answer("ja");
        }

        await trip.Open(trip.Owner);
        trip.Owner.Shows("Medarrangør");
    }

    [Fact]
    public async Task a_removed_organiser_is_told_and_loses_the_list()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Answer("ja");
        await trip.Add("Oddlaug");
        await trip.Open(trip.Owner);

        await JointTrip.PressValue(trip.Owner, "fjern");

        trip.Owner.ShowsNo("Trakk seg");
        await trip.Open(trip.Partner, "/folk");
        trip.Partner.ShowsNo("Oddlaug");
        await gateway
            .Operator.Post($"{trip.ApiPath}/organisers/{trip.Partner.CurrentOrganisation}/accept", null)
            .IsProblem(409, "organiser.removed");
        await JointTrip.OpenTasks(trip.Partner);
        trip.Partner.Shows("Dere er fjernet som arrangør");
        await trip.Partner.Press("Greit");
        trip.Partner.ShowsNo("Busstur");
    }

    [Fact]
    public async Task the_page_warns_of_a_house_and_reserved_seats_which_can_be_released_afterwards()
    {
        using var trip = await JointTrip.Create(gateway);
        var centre = trip.Partner.CurrentOrganisation;
        await trip.Owner.Press("Lagre", ($"holdt-{centre}", "1"));
        await gateway
            .Operator.Patch(trip.ApiPath, new { location = new { kind = "house", centre } }, IfMatch.Any)
            .IsStatus(200);
        await trip.Open(trip.Owner);
        await trip.Open(trip.Partner);
        trip.Owner.Shows("står fortsatt i huset deres");
        trip.Owner.Shows("holdt av til dem (1)");

        await trip.Owner.Press("Ta tilbake spørsmålet");
        await JointTrip.PressValue(trip.Partner, "ja");

        trip.Partner.Shows("Dere har bare sagt ja til å stå som sted");
        Assert.Equal("1", trip.Owner.Page.QuerySelector($"[name='holdt-{centre}']")?.GetAttribute("value"));
    }
}
