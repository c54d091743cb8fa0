using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Requests;

/// <summary>Somebody asks a centre "What do you have about me?", and its leader answers at the desk.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class AskingWhatIsStored(RunningGateway gateway)
{
    [Fact]
    public async Task a_leader_can_see_and_erase_all_stored_data_about_a_participant()
    {
        var centre = await gateway.CreateCentre();
        var (first, last) = (gateway.UniqueName("Gunnhild"), gateway.UniqueName("Quokkasen"));
        await SignUp(centre, $"{first} {last}", "quokka@example.org", "Rullestol og allergi");
        await SignUp(centre, $"{first} {last}", "quokka@example.org", null);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Senteret");
        await leader.Follow("Innsyn og sletting");
        leader.Shows("Dette finner du ikke her");

        await leader.Press("Søk", ("sok", $"{last.ToUpperInvariant()} {first[..5]}"));
        leader.Shows("2 påmeldinger");
        await leader.Press("Vis alt");

        Assert.All(
            new[] { $"{first} {last}", "quokka@example.org", "Rullestol og allergi", "Mat: Glutenfritt", "Har plass" },
            it => leader.Shows(it)
        );
        Assert.Equal(["registrant"], await Traces(last));

        await leader.Press("Slett alt for godt");
        leader.Shows("Slettet");
        Assert.Empty(await Traces(last, "quokka@example.org"));
        await leader.Press("Søk", ("sok", last));
        leader.Shows("Vi fant ingen");
    }

    [Fact]
    public async Task a_personal_data_search_is_audited_without_the_search_words()
    {
        var centre = await gateway.CreateCentre();
        var name = gateway.UniqueName("Sigrid");
        await SignUp(centre, name, "91234567", null);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/innsyn");
        await leader.Press("Søk", ("sok", name));
        await leader.Press("Vis alt");

        var log = (
            await (await gateway.IssueKeyFor(centre, "leader")).Get($"/v1/audit?stream=request/{centre}")
        ).Items.ToArray();

        Assert.Equal(
            ["request.data_shown", "request.person_searched"],
            log.Select(it => it.GetProperty("type").GetString())
        );
        Assert.All(log, it =>
            Assert.StartsWith("per-", it.GetProperty("person").GetString(), StringComparison.Ordinal)
        );
        Assert.Equal(1, log[1].GetProperty("data").GetProperty("found").GetInt32());
        Assert.Equal(["registrant"], await Traces(name));
    }

    [Fact]
    public async Task a_leader_can_neither_see_nor_erase_another_centres_participants()
    {
        var centre = await gateway.CreateCentre();
        var name = gateway.UniqueName("Torbjorn");
        var (activity, registration) = await SignUp(centre, name, "torbjorn@example.org", null);
        using var other = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        await other.Follow("Senteret");
        await other.Follow("Innsyn og sletting");
        await other.Press("Søk", ("sok", name));
        other.Shows("Vi fant ingen");
        other.Shows("må personen spørre der");

        var here = other.Address;
        foreach (var page in new[] { "alt", "slett" })
        {
            await other.Send(
                new(HttpMethod.Post, $"{here}/{page}")
                {
                    Content = new FormUrlEncodedContent([new("hvem", $"{activity}/{registration}")]),
                }
            );
            other.ShowsNo(name);
        }

        Assert.Equal(["registrant"], await Traces(name));
    }

    [Fact]
    public async Task an_operator_finds_any_person_by_full_name_email_or_phone_number()
    {
        var centre = await gateway.CreateCentre();
        var name = gateway.UniqueName("Ragnhild");
        await SignUp(centre, $"{name} Quokkasen", "+47 987 65 432", null);
        var colleague = gateway.UniqueName("Kollega");
        Assert.Equal(
            201,
            (
                await gateway.Operator.Post("/v1/persons", new { name = colleague, email = $"{colleague}@example.org" })
            ).Status
        );
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        var link = (
            await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    role = "operator",
                    purpose = "sign-in-link",
                }
            )
        ).IsStatus(201).Text("key");
        await visitor.Open($"/logg-inn?kode={link}");
        await visitor.Press("Logg inn");
        await visitor.Open("/drift/innsyn");

        await visitor.Press("Søk", ("sok", name));
        visitor.Shows("Vi fant ingen");
        await visitor.Press("Søk", ("sok", $"quokkasen {name}"));
        visitor.Shows("+47 987 65 432");
        Assert.Null(visitor.Page.QuerySelector("#tekster"));
        await visitor.Press("Søk", ("sok", "0047 98765432"));
        visitor.Shows(name);

        await visitor.Press("Søk", ("sok", $"{colleague.ToUpperInvariant()}@Example.org"));
        await visitor.Press("Vis alt");
        await visitor.Press("Slett alt for godt");
        Assert.Empty(await Traces(colleague));
    }

    [Fact]
    public async Task removing_a_colleague_erases_the_email_address_and_a_leader_can_then_erase_the_name()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        var (name, address) = (gateway.UniqueName("Asbjorn"), $"{gateway.UniqueName("varsel")}@example.org");
        await leader.Follow("Kolleger");
        await leader.Press("Lag lenke", ("navn", name));
        using Visitor colleague = new(gateway.Public.Http.BaseAddress!);
        await colleague.Open(
            new Uri(leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!).PathAndQuery
        );
        await colleague.Press("Logg inn");
        await colleague.Follow("Meg");
        await colleague.Press("Lagre", ("epost", address), ("epostvalg", "AtOnce"));
        await leader.Follow("Senteret");
        await leader.Follow("Innsyn og sletting");
        await leader.Press("Søk", ("sok", name));
        await leader.Press("Vis alt");
        leader.Shows(address);

        await leader.Follow("Kolleger");
        leader
            .Page.QuerySelectorAll(".tasks > li")
            .Where(it => !it.TextContent.Contains(name, StringComparison.Ordinal))
            .ToList()
            .ForEach(it => it.Remove());
        await leader.Follow("Fjern fra senteret");
        await leader.Press("Fjern fra senteret");
        Assert.Empty(await Traces(address));
        Assert.NotEmpty(await Traces(name));

        await leader.Follow("Senteret");
        await leader.Follow("Innsyn og sletting");
        await leader.Press("Søk", ("sok", name));
        await leader.Press("Vis alt");
        await leader.Press("Slett alt for godt");
        Assert.Empty(await Traces(name));
    }

    [Fact]
    public async Task erasing_a_centres_only_leader_is_refused()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Senteret");
        await leader.Follow("Innsyn og sletting");
        await leader.Press("Søk", ("sok", "kari"));
        await leader.Press("Vis alt");
        await leader.Press("Slett alt for godt");
        leader.Shows("må ha en leder");
    }

    /// <summary>Signs somebody up for a new activity of a centre.</summary>
    private async Task<(string Activity, string Registration)> SignUp(
        string centre,
        string name,
        string contact,
        string? note
    )
    {
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var tomorrow = TestClock.Now.AddDays(1);
        var activity = (
            await editor.Post("/v1/activities", ExampleItems.Activity(centre, tomorrow, tomorrow.AddHours(1), seats: 5))
        )
            .IsStatus(201)
            .Text("id");
        await editor.Post($"/v1/activities/{activity}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await editor.Post($"/v1/activities/{activity}/open", null, IfMatch.Any).IsStatus(200);
        object details = contact.Contains('@', StringComparison.Ordinal)
            ? new
            {
                mode = "physical",
                name,
                email = contact,
                note,
                food = note is null ? null : "Glutenfritt",
            }
            : new
            {
                mode = "physical",
                name,
                phone = contact,
                note,
            };
        return (
            activity,
            (await editor.Post($"/v1/activities/{activity}/registrations", details)).IsStatus(201).Text("id")
        );
    }

    private Task<IReadOnlyList<string>> Traces(params string[] words) =>
        EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), words);
}
