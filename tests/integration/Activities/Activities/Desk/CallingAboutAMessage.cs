using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("passing months")]
[Trait("Size", "rest")]
public class CallingAboutAMessage(AgeingSessions gateway)
{
    private const string Message = "Bussen går <b>10.15</b>.";
    private const string CallTask = "Ring og si fra";

    [Fact]
    public async Task the_owner_calls_somebody_whom_the_sending_co_organiser_cannot_see()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil", "923 45 678");
        await trip.Answer("ja");
        await trip.Add("Eskil", gateway.Mailbox("eskil"));

        await trip.Open(trip.Partner, "/folk");
        await trip.Partner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"));

        trip.Partner.Shows("1 får e-post. 1 må få beskjed på annen måte.");
        trip.Partner.ShowsNo("Bodil");
        await JointTrip.OpenTasks(trip.Partner);
        trip.Partner.ShowsNo(CallTask);
        await JointTrip.OpenTasks(trip.Owner);
        trip.Owner.Shows(CallTask);
        await trip.Open(trip.Owner, "/folk");
        Assert.Equal([Message], WordsToPassOn(trip.Owner));
        await trip.Owner.Press("Har fått beskjed");
        trip.Owner.Shows("Bodil har fått beskjed.");
        await JointTrip.OpenTasks(trip.Owner);
        trip.Owner.ShowsNo(CallTask);
    }

    [Fact]
    public async Task an_unticked_message_needs_no_call_and_a_later_organiser_does_not_read_it()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");

        await trip.Owner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"), ("ringeliste", null));

        Assert.Null(trip.Owner.Page.QuerySelector("#ring"));
        trip.Owner.Shows(Message);
        await trip.Answer("ja");
        await trip.Open(trip.Partner, "/folk");
        trip.Partner.ShowsNo(Message);
    }

    [Fact]
    public async Task a_call_settles_no_message_that_the_page_did_not_show()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");
        await trip.Owner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"));
        var olderPage = trip.Owner.Page;
        await trip.Owner.Press("Send til alle", ("beskjed", "Ta med niste."), ("lesere", "Current"));
        trip.Owner.Page = olderPage;

        await trip.Owner.Press("Har fått beskjed");

        trip.Owner.Shows("Gi den også til Bodil");
        Assert.Equal([Message, "Ta med niste."], WordsToPassOn(trip.Owner));
    }

    [Fact]
    public async Task an_offer_a_move_and_a_message_give_one_task_and_list_each_person_once()
    {
        using var trip = await JointTrip.Create(gateway);
        var first = await trip.Add("Anton");
        await trip.Add("Bodil");
        await trip.Add("Vera");
        await trip.Owner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"));
        await gateway.Operator.Post($"{trip.ApiPath}/registrations/{first}/cancel", null).IsStatus(200);
        var move = new
        {
            to = "physical",
            starts = gateway.Clock.Now.AddDays(9),
            reason = "Snø",
        };
        await gateway.Operator.Post($"{trip.ApiPath}/shape", move, IfMatch.Any).IsStatus(200);

        await JointTrip.OpenTasks(trip.Owner);
        Assert.Single(trip.Owner.Page.QuerySelectorAll(".tasks a.button[href*='/folk']"));
        var tasks = await gateway.Operator.Get($"/v1/centres/{trip.Owner.CurrentOrganisation}/waiting");
        Assert.Equal(
            2,
            tasks.Items.Count(it => it.GetProperty("type").GetString() is "activity.call" or "activity.untold")
        );

        await trip.Open(trip.Owner, "/folk");
        var words = trip.Owner.Page.QuerySelector("#ring")!.TextContent.Split();
        Assert.Equal(["Vera", "Bodil"], words.Where(it => it is "Anton" or "Bodil" or "Vera"));
        await trip.Owner.Press("Har fått beskjed");
        await trip.Owner.Press("Har fått beskjed");
        Assert.Null(trip.Owner.Page.QuerySelector("#kontakt"));
    }

    [Fact]
    public async Task erasing_earlier_texts_takes_the_words_off_the_list_and_keeps_the_call()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");
        await trip.Owner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"));

        await gateway.Operator.Post($"{trip.ApiPath}/redactions", new { reason = "Et navn" }).IsStatus(200);

        await trip.Open(trip.Owner, "/folk");
        trip.Owner.ShowsNo(Message);
        trip.Owner.Shows("Teksten er slettet");
    }

    [Fact]
    public async Task the_end_settles_earlier_calls_and_a_later_message_expires_with_the_names()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");
        await trip.Owner.Press("Send til alle", ("beskjed", Message), ("lesere", "Current"));
        gateway.Clock.Now += TimeSpan.FromDays(7);
        using var afterEnd = await Visitor.SignInAt(gateway, trip.Owner.CurrentOrganisation);
        afterEnd.ShowsNo(CallTask);

        await trip.Open(afterEnd, "/folk");
        await afterEnd.Press("Send til alle", ("beskjed", "Hvem glemte jakka?"), ("lesere", "Current"));
        Assert.Equal(["Hvem glemte jakka?"], WordsToPassOn(afterEnd));
        await JointTrip.OpenTasks(afterEnd);
        afterEnd.Shows(CallTask);

        gateway.Clock.Now += TimeSpan.FromDays(91);
        await gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(trip.Id)).RunDueWork(default);
        using var afterRetention = await Visitor.SignInAt(gateway, trip.Owner.CurrentOrganisation);
        afterRetention.ShowsNo(CallTask);
        await trip.Open(afterRetention, "/folk");
        afterRetention.ShowsNo("jakka");
    }

    private static IEnumerable<string> WordsToPassOn(Visitor staff) =>
        staff.Page.QuerySelectorAll("#ring blockquote").Select(it => it.TextContent);
}
