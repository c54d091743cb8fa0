using System.Text;

namespace NetworkBackend.Tests.Activities;

/// <summary>A weekly café has eight seats on one day.</summary>
[Collection("site")]
public class BeingADateOfAnOffering(RunningGateway gateway)
{
    private static readonly string[] everyDay = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    [Fact]
    public async Task an_activity_replaces_its_offerings_occurrence_on_the_week_page()
    {
        var centre = await gateway.CreateCentre();
        var (offeringTitle, activityTitle) = (gateway.UniqueName("Kafé"), gateway.UniqueName("Julegrøt"));
        var offering = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    holidays = "open",
                    from = "2099-03-02",
                    until = "2099-03-03",
                    texts = ExampleItems.InBokmal(offeringTitle, ""),
                    times = new[]
                    {
                        new
                        {
                            days = everyDay,
                            starts = "10:00",
                            ends = "12:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
        var activity = await gateway
            .Operator.Post("/v1/activities", Plan(centre, offering, activityTitle))
            .IsStatus(201);
        await gateway
            .Operator.Post($"/v1/activities/{activity.Text("id")}/confirm", new { }, ("If-Match", activity.Tag!))
            .IsStatus(200);

        var reply = await gateway.Public.Get($"/tilbud?uke=2099-W10&q={offeringTitle}", ("Accept", "text/html"));
        var week = Encoding.UTF8.GetString(reply.IsStatus(200).Body);
        Assert.Contains(activityTitle, week, StringComparison.Ordinal);
        Assert.Equal(2, week.Split($">{offeringTitle}<").Length); // the other day
    }

    [Fact]
    public async Task an_activity_for_an_unknown_offering_gets_422() =>
        await gateway
            .Operator.Post("/v1/activities", Plan(await gateway.CreateCentre(), "off-aaaaaaaaaaaa", "Kafé"))
            .IsProblem(422, "activity.no_such_offering");

    private static object Plan(string owner, string offering, string title) =>
        ExampleItems.Activity(
            owner,
            "2099-03-02T10:00",
            "2099-03-02T12:00",
            title,
            kind: "gathering",
            seats: 8,
            offering: offering
        );
}
