using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas;

/// <summary>Ola has signed up for a course in a centre's house on Tuesday 3 March 2099.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class ChangingAHouseWithParticipants(RunningGateway gateway)
{
    private const string Question = "Endringen gjelder folk som er påmeldt (1)",
        Tell = "Lagre og gi beskjed";

    [Fact]
    public async Task a_new_centre_address_notifies_participants_of_a_move_but_not_of_a_correction()
    {
        var centre = await House();
        var link = await SignUp(centre, centre);
        using var staff = await Visitor.SignInAt(gateway, centre);

        await staff.Open($"/desk/{centre}/senteret");
        await staff.Press("Lagre", ("adresse", "Storgata 1, 2317 Hamar"));
        staff.Shows("Ola Hansen");
        Assert.Contains("Strogata", await gateway.ReadPageBehind(link), StringComparison.Ordinal);

        await staff.Press("Samme sted, bare rettet");
        staff.ShowsNo("Du skrev også");
        Assert.DoesNotMatch("Strogata|Endret etter", await gateway.ReadPageBehind(link));

        await staff.Press("Lagre", ("adresse", "Nyveien 5, 2317 Hamar"));
        await staff.Press(Tell);
        Assert.Contains(
            "Endret etter påmeldingen: sted.",
            await gateway.ReadPageBehind(link),
            StringComparison.Ordinal
        );
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task closing_on_a_hosted_activitys_day_needs_confirmation_and_names_no_participant(bool isListed)
    {
        var centre = await House();
        var link = await SignUp(await gateway.CreateCentre(), centre, isListed);
        using var staff = await Visitor.SignInAt(gateway, centre);

        await staff.Open($"/desk/{centre}/apningstider");
        await staff.Press("Stengt", ("dag-fra", "2099-03-04"));
        staff.ShowsNo(Question);

        await staff.Press("Stengt", ("dag-fra", "2099-03-03"));
        staff.Shows(Question);
        staff.ShowsNo("Ola Hansen");
        Assert.Equal(isListed, staff.Text.Contains("Malekurs", StringComparison.Ordinal));

        await staff.Press(Tell);
        Assert.Contains("Senteret er stengt", await gateway.ReadPageBehind(link), StringComparison.Ordinal);
    }

    [Fact]
    public async Task overriding_a_closing_pausing_or_resuming_an_offering_with_participants_needs_confirmation()
    {
        var centre = await House();
        var offering = await Offering(centre);
        var link = await SignUp(centre, centre, offering: offering);
        using var staff = await Visitor.SignInAt(gateway, centre);
        await CloseByProgram(centre);
        // The page lists only the next dates, and the closed one is far ahead.
        await staff.Open($"/desk/{centre}/tilbud/{offering}");
        staff.Page.QuerySelector("[name=dato]")!.SetAttribute("value", "2099-03-03");
        var goAhead = staff.Page.QuerySelector("[name=svar][value=avlys]")!;
        goAhead.SetAttribute("value", "likevel");
        goAhead.TextContent = "Det går likevel";

        foreach (
            var (button, isCancelled) in new[]
            {
                ("Det går likevel", false),
                ("Ta en pause", true),
                ("Publiser igjen", false),
            }
        )
        {
            await staff.Press(button);
            staff.Shows(Question);

            await staff.Press(Tell);
            var activity = Assert.Single((await gateway.Operator.Get($"/v1/activities?offering={offering}")).Items);
            Assert.Equal(isCancelled, activity.GetProperty("state").ValueEquals("cancelled"));
            Assert.DoesNotContain("Senteret er stengt", await gateway.ReadPageBehind(link), StringComparison.Ordinal);
            await staff.Open($"/desk/{centre}/tilbud/{offering}");
        }
    }

    [Fact]
    public async Task choosing_the_other_of_two_stored_addresses_needs_confirmation()
    {
        var centre = await House();
        var link = await SignUp(centre, centre);
        using var staff = await Visitor.SignInAt(gateway, centre);

        // Only data of earlier releases has two addresses, so this page has no such form.
        Dictionary<string, string> choice = new()
        {
            ["riktig-adresse"] = "Nyveien 5, 2317 Hamar",
            ["nr"] = Guid.NewGuid().ToString("N"),
        };
        await staff.Send(
            new(HttpMethod.Post, $"/desk/{centre}/apningstider/kontakt") { Content = new FormUrlEncodedContent(choice) }
        );
        staff.Shows(Question);

        await staff.Press(Tell);
        Assert.Contains("Nyveien 5", await gateway.ReadPageBehind(link), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_closing_gives_the_activitys_owner_a_task_until_the_day_is_confirmed()
    {
        var centre = await House();
        var link = await SignUp(centre, centre);
        using var staff = await Visitor.SignInAt(gateway, centre);
        await CloseByProgram(centre);
        await staff.Follow("Det som skjer");
        await staff.Follow("Malekurs");

        foreach (var (button, isClosed) in new[] { ("Det går likevel", false), ("Angre", true) })
        {
            await staff.Press(button);

            var tasks = (await gateway.Operator.Get($"/v1/centres/{centre}/waiting")).Items;
            Assert.Equal(isClosed, tasks.Any(it => it.GetProperty("type").GetString() == "agenda.ring_first"));
            Assert.Equal(
                isClosed,
                (await gateway.ReadPageBehind(link))!.Contains("Senteret er stengt", StringComparison.Ordinal)
            );
        }
    }

    /// <summary>It meets twice on Tuesdays, and the course gives seats to the first time.</summary>
    private async Task<string> Offering(string owner)
    {
        string[] days = ["tue"];
        var created = await gateway.Operator.Post(
            "/v1/offerings",
            new
            {
                owner,
                kind = "drop-in",
                access = "walk-in",
                town = "Hamar",
                publish = true,
                texts = ExampleItems.InBokmal("Maling", "Velkommen."),
                times = new[]
                {
                    new
                    {
                        days,
                        starts = "12:00",
                        ends = "14:00",
                    },
                    new
                    {
                        days,
                        starts = "17:00",
                        ends = "19:00",
                    },
                },
            }
        );
        return created.IsStatus(201).Text("id");
    }

    private async Task CloseByProgram(string centre)
    {
        var hours = new { visits = "walk-in", exceptions = new[] { new { date = "2099-03-03" } } };
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, IfMatch.Any).IsStatus(200);
    }

    private async Task<string> House()
    {
        var centre = await gateway.CreateCentre();
        var hours = new { visits = "walk-in", address = "Strogata 1, 2317 Hamar" };
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        await gateway.Services.GetRequiredService<IGrainFactory>().VenueChangeRelay.RelayPendingChanges(default);
        return centre;
    }

    private async Task<string> SignUp(string owner, string centre, bool listed = true, string? offering = null)
    {
        var created = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                "2099-03-03T12:00",
                "2099-03-03T14:00",
                "Malekurs",
                location: new { kind = "house", centre },
                offering: offering,
                listed: listed
            )
        );
        var path = $"/v1/activities/{created.IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        using var ola = await gateway.SignUp(path, "Ola Hansen", "912 34 567");
        return ola.Path;
    }
}
