using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.OpeningHours;

[Collection("gateway")]
public class StatingAStepFreeEntrance(RunningGateway gateway)
{
    [Fact]
    public async Task each_answer_at_the_desk_reaches_the_page_and_the_api()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        person.Shows("Er det aldersgrense?");
        (string, string, string)[] answers =
        [
            ("Yes", "yes", "Inngangen er trinnfri."),
            ("No", "no", "Inngangen har trinn."),
            ("NotStated", "not-stated", "Ikke oppgitt om den er trinnfri"),
        ];

        foreach (var (chosen, inApi, onPage) in answers)
        {
            await person.Press("Lagre", ("trinnfri", chosen));

            var door = (await gateway.Public.Get($"/v1/doors?centre={centre}")).Json.GetProperty("items")[0];
            Assert.Equal(inApi, door.GetProperty("stepFree").GetString());
            Assert.Equal(inApi, (await gateway.Public.Get($"/v1/centres/{centre}/hours")).Text("stepFree"));
            Assert.Contains(onPage, await TextOf($"/sentre/{centre}"), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_request_without_the_step_free_field_keeps_the_stored_value()
    {
        var path = $"/v1/centres/{await StepFreeCentre()}/hours";

        Assert.Equal(
            "yes",
            (await gateway.Operator.Put(path, new { visits = "ring-first" }, IfMatch.Any)).Text("stepFree")
        );
        Assert.Equal(
            "yes",
            (await gateway.Operator.Patch(path, new { visits = "walk-in" }, IfMatch.Any)).Text("stepFree")
        );
        Assert.Equal(
            "not-stated",
            (await gateway.Operator.Patch(path, new { stepFree = "not-stated" }, IfMatch.Any)).Text("stepFree")
        );
    }

    [Fact]
    public async Task an_offering_on_the_premises_does_not_inherit_the_step_free_entrance()
    {
        var centre = await StepFreeCentre();

        var offering = await gateway.Operator.Post(
            "/v1/offerings",
            new
            {
                owner = centre,
                kind = "drop-in",
                access = "walk-in",
                town = "Hamar",
                publish = true,
                location = new { kind = "house", centre },
                times = new[]
                {
                    new
                    {
                        days = new[] { "mon" },
                        starts = "18:00",
                        ends = "21:00",
                    },
                },
                texts = ExampleItems.InBokmal("Loftet", ""),
            }
        );

        Assert.DoesNotMatch("(?i)trinnfri|uten trapper", await TextOf($"/tilbud/{offering.IsStatus(201).Text("id")}"));
    }

    [Fact]
    public async Task a_centre_with_its_own_first_visit_text_is_still_described_as_free_of_charge() =>
        Assert.Matches("(?s)Heisen er til venstre.*Det er gratis", await TextOf($"/sentre/{await StepFreeCentre()}"));

    private async Task<string> StepFreeCentre()
    {
        var centre = await gateway.CreateCentre();
        var hours = new
        {
            visits = "walk-in",
            stepFree = "yes",
            firstVisit = "Heisen er til venstre",
        };
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        return centre;
    }

    private async Task<string> TextOf(string address) =>
        (await new AgendaOutputs(gateway).ReadPage(address)).QuerySelector("main")!.TextContent;
}
