namespace NetworkBackend.Tests.OpeningHours;

[Collection("gateway")]
public class AskingFromAPlace(RunningGateway gateway)
{
    [Theory]
    [InlineData("2317Hamar", "Hamar", false, false)]
    [InlineData("hamr", "Hamar", true, false)]
    [InlineData("9170", "Longyearbyen", false, true)]
    public async Task a_place_search_reports_a_guessed_place_and_whether_all_centres_are_far_away(
        string typed,
        string place,
        bool guessed,
        bool far
    )
    {
        await gateway.Operator.Put(
            $"/v1/centres/{gateway.UniqueName("hamar")}",
            new
            {
                kind = "local",
                name = "Huset",
                place = "Hamar",
            },
            ("If-None-Match", "*")
        );

        var doors = await gateway.Public.Get($"/v1/doors?place={typed}").IsStatus(200);
        Assert.Equal(
            (place, guessed, far),
            (
                doors.Text("place"),
                doors.Json.GetProperty("guessed").GetBoolean(),
                doors.Json.GetProperty("far").GetBoolean()
            )
        );
    }

    [Fact]
    public async Task a_centre_has_a_task_until_its_address_resolves_to_one_place()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");

        Assert.Equal(["centre.place_unknown"], await TasksWith("Storgata 12"));
        Assert.Equal(["centre.place_ambiguous"], await TasksWith("Storgata 12, Bø"));
        Assert.Empty(await TasksWith("Storgata 12, 8469 Bø"));
        var doors = await gateway.Public.Get("/v1/doors?place=8469");
        Assert.InRange(
            doors
                .Items.Single(it => it.GetProperty("centre").GetString() == centre)
                .GetProperty("kilometres")
                .GetInt32(),
            0,
            10
        );

        async Task<IEnumerable<string?>> TasksWith(string address)
        {
            await gateway
                .Operator.Put(
                    $"/v1/centres/{centre}",
                    new
                    {
                        kind = "local",
                        name = centre,
                        contact = new { address },
                    },
                    IfMatch.Any
                )
                .IsStatus(200);
            return (await editor.Get($"/v1/centres/{centre}/waiting")).Items.Select(it =>
                it.GetProperty("type").GetString()
            );
        }
    }
}
