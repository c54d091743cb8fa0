using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities;

[Collection("site")]
[Trait("Size", "rest")]
public class ChangingThePlace(RunningGateway gateway)
{
    [Fact]
    public async Task a_change_of_place_lists_the_affected_participants_and_then_notifies_each()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 5);
        var pagePath = $"/desk/{centre}/aktiviteter/{there.Split('/')[^1]}";
        var hers = gateway.Mailbox("kari");
        using var kari = await gateway.SignUp(there, "Kari", hers);
        using var ola = await gateway.SignUp(there, "Ola", "912 34 567");
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await gateway.WaitForMail(hers);

        await organiser.Open(pagePath);
        await organiser.Press("Lagre", ("sted", "Storgata 1, Hamar"));
        await organiser.Press("Samme sted, bare rettet");
        Assert.DoesNotContain("Endret etter", await gateway.ReadPageBehind(ola.Path), StringComparison.Ordinal);

        await organiser.Press("Lagre", ("sted", "Skoleveien 9, Elverum"));
        organiser.Shows("Disse får e-post: Kari");
        Assert.Equal("Storgata 1, Hamar", (await gateway.Public.Get(there)).Text("place"));
        await organiser.Press("Lagre og gi beskjed", ("grunn", "Oppussing"));

        Assert.Contains(
            "Sted: Skoleveien 9, Elverum",
            (await gateway.WaitForMail(hers, 2)).Text,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Endret etter påmeldingen: sted.",
            await gateway.ReadPageBehind(ola.Path),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Ola",
            Assert.Single(organiser.Page.QuerySelectorAll("#kontakt li")).TextContent,
            StringComparison.Ordinal
        );
        await organiser.Press("Har fått beskjed");
        Assert.Null(organiser.Page.QuerySelector("#kontakt"));
    }

    [Fact]
    public async Task one_save_changes_the_place_moves_one_day_and_cancels_another()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        var created = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                centre,
                "2099-01-19T18:00",
                "2099-01-21T20:00",
                place: "Hamar",
                programme: Enumerable
                    .Range(19, 3)
                    .Select(day => new
                    {
                        title = "Kveld",
                        starts = $"2099-01-{day}T18:00",
                        ends = $"2099-01-{day}T20:00",
                    })
            )
        );
        var id = created.IsStatus(201).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);

        await organiser.Open($"/desk/{centre}/aktiviteter/{id}");
        await organiser.Press("Avlys", ("sted", "Elverum"), ("dag-2099-01-21", "2099-01-28"));
        await organiser.Press("Gå videre", ("avlyst-dag", "2099-01-20"));
        await organiser.Press("Gjør endringen");

        var saved = await gateway.Public.Get($"/v1/activities/{id}");
        Assert.Equal("Elverum", saved.Text("place"));
        Assert.Equal(
            ["2099-01-19", "2099-01-28"],
            saved.Json.GetProperty("days").EnumerateArray().Select(it => it.GetString())
        );
    }

    [Fact]
    public async Task a_task_asks_for_place_and_access_until_staff_have_entered_both()
    {
        const string Question = "Si hvor det er, og hvem som kan komme";
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        var created = await gateway.Operator.Post(
            "/v1/activities",
            new
            {
                owner = centre,
                kind = "debate",
                title = "Høring",
                format = "physical",
                pools = new { physical = new { } },
                starts = "2099-01-19T18:00",
                ends = "2099-01-19T20:00",
                signUpUntil = "2099-01-10",
                price = "50 kroner",
                place = "Biblioteket",
                location = new { kind = "elsewhere" },
                access = "sign-up",
            }
        );
        var path = $"/v1/activities/{created.IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);

        await organiser.Open($"/desk/{centre}");
        organiser.Shows(Question);
        await organiser.Follow("Det som står på programmet");
        await organiser.Open(organiser.Page.QuerySelector(".tasks a")!.GetAttribute("href")!);
        await organiser.Press("Lagre", ("sted", "Biblioteket, Hamar"), ("adgang", "ContactFirst"), ("pris", ""));
        await organiser.Open($"/desk/{centre}");

        var saved = await gateway.Public.Get(path);
        organiser.ShowsNo(Question);
        Assert.Equal(("contact-first", "2099-01-10"), (saved.Text("access"), saved.Text("signUpUntil")));
        Assert.False(saved.Json.TryGetProperty("price", out var price) && price.GetString() is not null);
    }

    [Fact]
    public async Task a_profile_patch_keeps_omitted_location_access_and_price_and_invalid_values_are_refused()
    {
        var (editor, centre, there) = await RegisteringByName.Open(gateway, 5);
        Task<Reply> Patch(object change) => editor.Patch(there, change, IfMatch.Any);
        await Patch(
                new
                {
                    location = new { kind = "house", centre },
                    access = "sign-up",
                    price = "50 kr",
                    signUpUrl = "https://kurs.example/",
                }
            )
            .IsStatus(200);

        var kept = await Patch(new { profile = new { kind = "course", title = "Ny" } }).IsStatus(200);

        Assert.Equal(("sign-up", "50 kr"), (kept.Text("access"), kept.Text("price")));
        Assert.Equal(centre, kept.Json.GetProperty("location").GetProperty("centre").GetString());
        Assert.Contains(
            "Meld deg på hos kurs.example",
            await gateway.ReadPageBehind($"/pamelding/{there.Split('/')[^1]}"),
            StringComparison.Ordinal
        );
        Assert.Equal("activity.no_such_house", (await Patch(new { location = new { kind = "house" } })).Code);
        Assert.Equal("activity.sign_up_url", (await Patch(new { signUpUrl = "javascript:alert(1)" })).Code);
        Assert.InRange((await Patch(new { signUpUntil = "2099-02-31" })).Status, 400, 422);
    }
}
