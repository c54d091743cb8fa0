using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Activities;

/// <summary>People without a key, out of a form, a call or a sheet: with an editor's key alone.</summary>
[Collection("site")]
public class RegisteringByName(RunningGateway gateway)
{
    private static object Row(string name, string id) =>
        new
        {
            mode = "physical",
            name,
            externalId = id,
        };

    private Task<(Client Editor, string Centre, string There)> Open(int seats) => Open(gateway, seats);

    /// <summary>An open activity of a new centre, and its editor.</summary>
    internal static async Task<(Client Editor, string Centre, string There)> Open(
        RunningGateway gateway,
        int seats,
        params object[] partners
    )
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var tomorrow = TestClock.Now.AddDays(1);
        var activity = await editor.Post(
            "/v1/activities",
            new
            {
                owner = centre,
                kind = "course",
                title = "Kurs",
                format = "physical",
                starts = tomorrow,
                ends = tomorrow.AddHours(1),
                pools = new { physical = new { capacity = seats } },
                partners,
            }
        );
        var path = $"/v1/activities/{activity.IsStatus(201).Text("id")}";
        await editor.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await editor.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        return (editor, centre, path);
    }

    [Fact]
    public async Task sending_the_same_person_repeatedly_takes_one_seat()
    {
        var (editor, _, path) = await Open(5);
        var kari = new
        {
            mode = "physical",
            name = "Kari Nordmann",
            email = "kari@example.org",
            note = "Rullestol",
            externalId = "row-1",
        };
        var first = await editor.Post($"{path}/registrations", kari).IsStatus(201);
        Assert.Equal(
            ("Kari Nordmann", "Rullestol", "row-1"),
            (first.Text("name"), first.Text("note"), first.Text("externalId"))
        );
        var again = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => editor.Post($"{path}/registrations", kari)));
        Assert.All(again, it => Assert.Equal(first.Text("id"), it.IsStatus(200).Text("id")));
        Assert.Equal(
            1,
            (await gateway.Public.Get(path))
                .Json.GetProperty("pools")
                .GetProperty("physical")
                .GetProperty("taken")
                .GetInt32()
        );

        // The same number of somebody else's is somebody else.
        var other = await Open(5);
        Assert.NotEqual(
            first.Text("id"),
            (await other.Editor.Post($"{other.There}/registrations", kari)).IsStatus(201).Text("id")
        );
    }

    [Fact]
    public async Task a_list_of_registrations_returns_a_result_for_each_row()
    {
        var (editor, _, path) = await Open(2);
        object[] rows =
        [
            Row("En", "1"),
            Row("To", "2"),
            Row("En", "1"),
            new { mode = "digital", name = "Tre" },
            new { mode = "physical", email = "fire@example.org" },
            Row("Fem", "5"),
        ];
        var items = (await editor.Post($"{path}/registrations/list", new { registrations = rows }))
            .IsStatus(200)
            .Items.ToArray();
        Assert.Equal([201, 201, 200, 422, 422, 201], items.Select(it => it.GetProperty("status").GetInt32()));
        Assert.Equal(
            ["registration.no_such_mode", "registration.no_name"],
            items.Select(it => it.GetProperty("code").GetString()).OfType<string>()
        );
        string Registration(int row, string member) =>
            items[row].GetProperty("registration").GetProperty(member).GetString()!;
        Assert.Equal(Registration(0, "id"), Registration(2, "id"));
        Assert.Equal(
            ["registered", "registered", "waitlisted"],
            new[] { 0, 1, 5 }.Select(row => Registration(row, "state"))
        );
    }

    [Fact]
    public async Task a_non_organiser_cannot_register_people_or_export_the_list()
    {
        var (_, _, path) = await Open(2);
        var other = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        await other.Post($"{path}/registrations", Row("En", "1")).IsProblem(403, "registration.for_others");
        await other.Get($"{path}/registrations.csv").IsProblem(403, "registration.not_organiser");
        await other.Get($"{path}/registrations/organisations").IsProblem(403, "registration.for_others");
        await gateway.Public.Get($"{path}/registrations.csv").IsProblem(401, "auth.required");
    }

    [Fact]
    public async Task organisers_see_the_participants_in_the_list_and_in_the_csv_export()
    {
        var (editor, centre, path) = await Open(5);
        await editor
            .Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = "Ola",
                    phone = "+47 22334455",
                    party = 2,
                    organisation = centre,
                }
            )
            .IsStatus(201);
        var person = await gateway.CreatePersonFor(centre, "reader");
        await person.Post($"{path}/registrations", new { mode = "physical" }).IsStatus(201);

        var names = (await editor.Get($"{path}/registrations"))
            .Items.Select(it => it.GetProperty("name").GetString()!)
            .ToArray();
        Assert.Equal(2, names.Length);
        Assert.StartsWith("Person", names[1], StringComparison.Ordinal);
        var lines = Encoding
            .UTF8.GetString((await editor.Get($"{path}/registrations.csv")).IsStatus(200).Body)
            .Split("\r\n");
        Assert.StartsWith("\"Ola\",2,\"registered\",\"physical\"", lines[1], StringComparison.Ordinal);
        Assert.Contains(",\"+47 22334455\",", lines[1], StringComparison.Ordinal);
        Assert.StartsWith($"\"{names[1]}\",1,", lines[2], StringComparison.Ordinal);
        var excel = (await editor.Get($"{path}/registrations.csv?for=excel")).IsStatus(200).Body;
        Assert.Equal(Encoding.UTF8.GetPreamble(), excel[..3]);
        Assert.StartsWith(
            "\"Ola\";2;\"Har plass\";\"i salen\";",
            Encoding.UTF8.GetString(excel).Split("\r\n")[1],
            StringComparison.Ordinal
        );
        var origin = Assert.Single((await editor.Get($"{path}/registrations/organisations")).Items);
        Assert.Equal(
            (centre, 3),
            (origin.GetProperty("organisation").GetString(), origin.GetProperty("seated").GetInt32())
        );
        Assert.False((await person.Get($"{path}/registrations/own")).Items.Single().TryGetProperty("name", out _));
    }

    [Fact]
    public async Task erasing_a_corrected_registration_leaves_no_name_and_frees_the_seat()
    {
        var (editor, _, path) = await Open(1);
        var (wrong, right) = (gateway.UniqueName("Feilskrevet"), gateway.UniqueName("Riktigskrevet"));
        var made = await editor
            .Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = wrong,
                    phone = "22334455",
                }
            )
            .IsStatus(201);
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        Assert.Equal(
            ["registrant"],
            await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), wrong)
        );

        var before = (await editor.Get(itemPath)).Tag;
        var corrected = await editor.Patch(itemPath, new { name = right, phone = "" }).IsStatus(200);
        Assert.Equal(right, corrected.Text("name"));
        Assert.False(corrected.Json.TryGetProperty("phone", out _));
        Assert.NotEqual(before, (await editor.Get(itemPath)).Tag);
        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), wrong));

        var waits = await editor.Post($"{path}/registrations", Row("Neste", "2")).IsStatus(201);
        Assert.Equal("waitlisted", waits.Text("state"));
        await editor.Delete(itemPath).IsStatus(204);
        await editor.Delete(itemPath).IsStatus(204);
        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), right));
        Assert.Equal("offered", (await editor.Get($"{path}/registrations/{waits.Text("id")}")).Text("state"));
    }

    [Fact]
    public async Task an_organiser_gets_409_for_editing_or_erasing_a_self_registered_person()
    {
        var (editor, centre, path) = await Open(1);
        var seat = (
            await (await gateway.CreatePersonFor(centre, "reader")).Post(
                $"{path}/registrations",
                new { mode = "physical" }
            )
        )
            .IsStatus(201)
            .Text("id");
        await editor
            .Patch($"{path}/registrations/{seat}", new { name = "En annen" })
            .IsProblem(409, "registration.not_entered");
        await editor.Delete($"{path}/registrations/{seat}").IsProblem(409, "registration.not_entered");
    }

    [Fact]
    public async Task a_seat_offer_is_sent_only_to_the_organisers_webhooks()
    {
        await using var receiver = await Receiver.Start();
        var (editor, _, path) = await Open(1);
        await editor
            .Post("/v1/webhooks", new { url = receiver.Address(), types = new[] { "registration.offered" } })
            .IsStatus(201);
        var stranger = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        await stranger
            .Post(
                "/v1/webhooks",
                new { url = receiver.Address(), types = new[] { "registration.offered", "centre.changed" } }
            )
            .IsStatus(201);
        var seat = (await editor.Post($"{path}/registrations", Row("En", "1"))).IsStatus(201).Text("id");
        var next = (await editor.Post($"{path}/registrations", Row("To", "2"))).IsStatus(201).Text("id");
        await editor.Post($"{path}/registrations/{seat}/cancel", null).IsStatus(200);

        await Waiting.Until(() => !receiver.Told.IsEmpty);
        var told = Assert.Single(receiver.Told);
        Assert.Equal(
            ("registration.offered", $"{path}/registrations/{next}"),
            (told.Data.GetProperty("type").GetString(), told.Data.GetProperty("url").GetString())
        );
        Assert.Equal("offered", (await editor.Get(told.Data.GetProperty("url").GetString()!)).Text("state"));
        var described = gateway
            .Description.Document.GetProperty("webhooks")
            .GetProperty("seat")
            .GetProperty("post")
            .GetProperty("requestBody")
            .GetProperty("content")
            .EnumerateObject()
            .Single()
            .Value;
        Assert.Empty(gateway.Description.Errors(told.Event, described.GetProperty("schema")));
    }
}
