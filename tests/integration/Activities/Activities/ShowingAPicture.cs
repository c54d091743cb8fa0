using System.Text;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Activities;

[Collection("site")]
public class ShowingAPicture(RunningGateway gateway)
{
    private static readonly DateTimeOffset soon = TestClock.Now.AddDays(10);

    [Fact]
    public async Task an_activitys_picture_shows_on_the_site_and_in_calendars_until_removed()
    {
        var centre = await gateway.CreateCentre();
        var picture = await Upload(centre);
        var proposed = await gateway.Operator.Post("/v1/activities", Plan(centre, picture)).IsStatus(201);
        var confirmed = await gateway
            .Operator.Post($"/v1/activities/{proposed.Text("id")}/confirm", null, ("If-Match", proposed.Tag!))
            .IsStatus(200);
        Assert.Equal(picture, confirmed.Text("picture"));

        foreach (
            var address in new[]
            {
                $"/aktiviteter/{proposed.Text("id")}",
                $"/calendars/activities/{proposed.Text("id")}.ics",
            }
        )
        {
            var said = Encoding
                .UTF8.GetString((await gateway.Public.Get(address)).IsStatus(200).Body)
                .Replace("\r\n ", "", StringComparison.Ordinal);
            Assert.Contains($"/pictures/{picture}-", said, StringComparison.Ordinal);
        }

        var profile = new { kind = "course", title = "Nytt navn" };
        var renamed = await gateway
            .Operator.Patch($"/v1/activities/{proposed.Text("id")}", new { profile }, ("If-Match", confirmed.Tag!))
            .IsStatus(200);
        Assert.Equal(picture, renamed.Text("picture"));
        var without = await gateway
            .Operator.Patch(
                $"/v1/activities/{proposed.Text("id")}",
                new
                {
                    profile = new
                    {
                        kind = "course",
                        title = "Nytt navn",
                        picture = "",
                    },
                },
                ("If-Match", renamed.Tag!)
            )
            .IsStatus(200);
        Assert.False(without.Json.TryGetProperty("picture", out _));
    }

    [Fact]
    public async Task an_activity_with_another_centres_picture_gets_422()
    {
        var (centre, picture) = (await gateway.CreateCentre(), await Upload(await gateway.CreateCentre()));
        var editor = await gateway.IssueKeyFor(centre, "editor");
        await editor.Post("/v1/activities", Plan(centre, picture)).IsProblem(422, "activity.no_such_picture");
    }

    private static object Plan(string owner, string picture) =>
        ExampleItems.Activity(owner, soon, soon.AddHours(1), seats: 10, picture: picture);

    private async Task<string> Upload(string centre)
    {
        ByteArrayContent file = new(Drawings.Png(600, 400)) { Headers = { ContentType = new("image/png") } };
        return (await gateway.Operator.Send("POST", $"/v1/pictures?owner={centre}&alt=", file))
            .IsStatus(201)
            .Text("id");
    }
}
