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
    public async Task a_closing_is_saved_immediately_and_lists_the_affected_offerings_and_activities()
    {
        var (centre, person) = await Closed();
        using (person)
        {
            Assert.StartsWith(
                $"/desk/{centre}/apningstider/stengt/2099-03-02/2099-03-15",
                person.Address,
                StringComparison.Ordinal
            );
            Assert.Equal(
                [
                    "Kafé Avlyst: 3. mars og 10. mars Det går likevel",
                    "Nettgruppe Ring først: 4. mars og 11. mars Det går likevel",
                    "Malekurs 5. mars. Nettsiden sier «Ring først».",
                ],
                person
                    .Page.QuerySelectorAll(".tasks li")
                    .Select(it => string.Join(' ', it.Children.Select(part => part.TextContent.Trim())))
            );
            Assert.Equal(["cancelled", "ring-first", "ring-first"], await States(centre));
        }
    }

    [Fact]
    public async Task staff_can_exempt_one_offering_from_a_closing_and_undo_the_exemption()
    {
        var (centre, person) = await Closed();
        using (person)
        {
            await person.Press("Det går likevel");
            Assert.Equal(["on", "ring-first", "ring-first"], await States(centre));

            await person.Press("Angre");
            Assert.Equal(["cancelled", "ring-first", "ring-first"], await States(centre));
            Assert.All((await gateway.Public.Get($"/v1/offerings?centre={centre}")).Items, it =>
                Assert.Empty(it.GetProperty("exceptions").EnumerateArray())
            );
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

        var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        await person.Press("Stengt", ("dag-fra", "2099-03-02"), ("dag-til", "2099-03-15"), ("grunn", "Oppussing"));
        return (centre, person);
    }
}
