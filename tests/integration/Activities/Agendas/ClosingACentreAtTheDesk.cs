using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas;

/// <summary>
/// A centre in Hamar closes from Monday 2 to Sunday 15 March 2099. It has a café in the house, a group online, and a
/// course.
/// </summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class ClosingACentreAtTheDesk(RunningGateway gateway)
{
    [Fact]
    public async Task the_address_of_a_programs_closing_asks_about_the_affected_offerings_and_activities()
    {
        var (centre, person) = await Closed();
        using (person)
        {
            Assert.Equal(
                ["Kafé 3. mars og 10. mars", "Nettgruppe 4. mars og 11. mars", "Malekurs 5. mars"],
                person.Page.QuerySelectorAll("legend").Select(it => it.TextContent)
            );
            Assert.Equal(["cancelled", "ring-first", "ring-first"], await States(centre));
        }
    }

    [Fact]
    public async Task staff_can_exempt_all_rows_from_a_closing_and_undo_an_exemption()
    {
        var (centre, person) = await Closed();
        using (person)
        {
            var fields = person
                .Page.QuerySelectorAll("[value=likevel]")
                .Select(it => it.GetAttribute("name")!)
                .ToArray();
            await person.Press("Lagre", [.. fields.Select(it => (it, (object?)"likevel"))]);
            Assert.Equal(["on", "on", "on"], await States(centre));

            await person.Press("Lagre", (fields[0], "avlys"));
            Assert.Equal(["cancelled", "on", "on"], await States(centre));
            var cafe = await gateway.Public.Get($"/v1/offerings/{fields[0]["valg-".Length..]}");
            Assert.Empty(cafe.Json.GetProperty("exceptions").EnumerateArray());
        }
    }

    [Fact]
    public async Task the_sign_up_page_warns_that_the_centre_is_closed()
    {
        var (centre, person) = await Closed();
        using (person)
        {
            var course = (await gateway.Public.Get($"/v1/agenda?from=2099-03-05&to=2099-03-05&centre={centre}"))
                .Items.Single()
                .GetProperty("activity");
            await gateway.Operator.Post($"/v1/activities/{course}/open", new { }, IfMatch.Any).IsStatus(200);
            await person.Open($"/pamelding/{course}");
            person.Shows("Ring før du kommer. Senteret er stengt. Oppussing");
        }
    }

    private async Task<string[]> States(string centre) =>
        [
            .. (await gateway.Public.Get($"/v1/agenda?from=2099-03-02&centre={centre}")).Items.Select(it =>
                it.GetProperty("state").GetString()!
            ),
        ];

    private async Task<(string Centre, Visitor Person)> Closed()
    {
        var centre = gateway.UniqueName("centre");
        await gateway
            .Operator.Put(
                $"/v1/centres/{centre}",
                new
                {
                    kind = "local",
                    name = centre,
                    place = "Hamar",
                },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        foreach (var (title, day, town) in new[] { ("Kafé", "tue", "Hamar"), ("Nettgruppe", "wed", null) })
        {
            await gateway
                .Operator.Post(
                    "/v1/offerings",
                    new
                    {
                        owner = centre,
                        kind = "drop-in",
                        access = "walk-in",
                        town,
                        publish = true,
                        texts = ExampleItems.InBokmal(title, ""),
                        times = new[]
                        {
                            new
                            {
                                days = new[] { day },
                                starts = "11:00",
                                ends = "13:00",
                            },
                        },
                    }
                )
                .IsStatus(201);
        }

        var course = await gateway
            .Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    centre,
                    "2099-03-05T17:00",
                    "2099-03-05T19:00",
                    "Malekurs",
                    seats: 8,
                    place: "Storstua"
                )
            )
            .IsStatus(201);
        await gateway.Operator.Post($"/v1/activities/{course.Text("id")}/confirm", new { }, IfMatch.Any).IsStatus(200);

        var closing = new
        {
            date = "2099-03-02",
            until = "2099-03-15",
            reason = "Oppussing",
            reasonIsPublic = true,
        };
        var hours = new { visits = "walk-in", exceptions = new[] { closing } };
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, ("If-None-Match", "*")).IsStatus(201);

        var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Follow("Dette blir berørt");
        return (centre, person);
    }
}
