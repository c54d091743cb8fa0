using NetworkBackend.Tests.Activities.Access;

namespace NetworkBackend.Tests.Activities;

[Collection("desk")]
[Trait("Size", "rest")]
public class FindingActivitiesByPlace(RunningGateway gateway)
{
    [Fact]
    public async Task the_place_filter_matches_towns_postcodes_and_neighbouring_places()
    {
        var owner = await gateway.CreateCentre();
        await gateway.Operator.Patch($"/v1/centres/{owner}", new { place = "Hamar" }, IfMatch.Any).IsStatus(200);
        await Publish(owner, "Huskurs", place: null, new { kind = "house", centre = owner });
        await Publish(owner, "Bykurs", "Rådhuset, Hamar", new { kind = "elsewhere" });
        await Publish(owner, "Hotellkurs", "Scandic Lerkendal, Trondheim", new { kind = "elsewhere" });
        string[] all = ["Huskurs", "Bykurs", "Hotellkurs"];
        (string Typed, string[] Found)[] searches =
        [
            ("Hamar", all[..2]),
            ("hamar", all[..2]),
            ("2317", all[..2]),
            ("Stange", all[..2]),
            ("Trondheim", all[2..]),
            ("Alta", []),
            ("Xyzzyqq", all),
        ];

        foreach (var (typed, found) in searches)
        {
            using var page = await gateway.Visit($"/aktiviteter?senter={owner}&sted={typed}");
            Assert.Equal(found, all.Where(page.Text.Contains));
            Assert.Equal(found == all, page.Text.Contains($"«{typed}»", StringComparison.Ordinal));
        }
    }

    private async Task Publish(string owner, string title, string? place, object location)
    {
        var proposed = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                "2099-09-15T17:00",
                "2099-09-15T19:00",
                title,
                place: place,
                location: location
            )
        );
        var id = proposed.IsStatus(201).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
    }
}
