using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Somebody signs up on the site, and is in an organiser's list. The list adds no seat, and the organisers see all that
/// they said.
/// </summary>
[Collection("site")]
public class SendingPeopleWhoSignedUp(RunningGateway gateway)
{
    private static readonly object bea = new
    {
        mode = "physical",
        name = "Bea Berg",
        email = "bea@example.org",
        externalId = "m-1",
    };

    internal static IActivityGrain Grain(RunningGateway gateway, string there) =>
        gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(there.Split('/')[^1]));

    /// <summary>
    /// Signs somebody up as the form of the site does, and returns the caller that their private link stands for.
    /// </summary>
    internal static async Task<(RegistrationId Id, Caller Link)> SignUp(
        RunningGateway gateway,
        string there,
        string name,
        string email,
        int party = 1,
        string? note = null
    )
    {
        RegistrantDetails details = new(name, email, null, note, null);
        var made = (
            await Grain(gateway, there)
                .SignUp(
                    new(Caller.Public, gateway.UniqueName("sign-up"), ""),
                    new(AttendanceMode.Physical, party, null, null, null, details),
                    default
                )
        ).Value!;
        return (made.Id, PrivateLink.Of(made.PrivateCode!));
    }

    private static async Task<JsonElement[]> Send(Client by, string path, params object[] registrations) =>
        [.. (await by.Post($"{path}/registrations/list", new { registrations })).IsStatus(200).Items];

    private async Task<int> Taken(string there) =>
        (await gateway.Operator.Get(there))
            .Json.GetProperty("pools")
            .GetProperty("physical")
            .GetProperty("taken")
            .GetInt32();

    [Fact]
    public async Task organisers_see_the_party_size_and_note_of_a_listed_persons_own_sign_up()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 9);
        var listed = (await Send(editor, path, bea)).Single().GetProperty("registration").GetProperty("id").GetString();
        var (again, link) = await SignUp(gateway, path, "Bea Berg", "Bea@example.org", 3, "Jeg bruker rullestol");
        JsonElement Said(JsonElement of) => Assert.Single(of.GetProperty("signedUpAgain").EnumerateArray());

        var person = (await editor.Get($"{path}/registrations")).Items.First();
        Assert.Equal(4, await Taken(path));
        Assert.Equal((listed, 1), (person.GetProperty("id").GetString(), person.GetProperty("party").GetInt32()));
        Assert.Equal(
            (3, "Jeg bruker rullestol", false),
            (
                Said(person).GetProperty("party").GetInt32(),
                Said(person).GetProperty("note").GetString(),
                Said(person).GetProperty("cancelled").GetBoolean()
            )
        );
        async Task<string> File(string query) =>
            Encoding.UTF8.GetString((await editor.Get($"{path}/registrations.csv{query}")).IsStatus(200).Body);
        Assert.Equal(1, (await File("")).AsSpan().Count("Jeg bruker rullestol"));
        Assert.Equal(1, (await File("?for=excel")).AsSpan().Count("Jeg bruker rullestol"));

        await Grain(gateway, path)
            .CancelRegistration(
                new(link, gateway.UniqueName("cancel"), ""),
                new RegistrationCancellation(again),
                default
            )
            .Succeeds();
        var one = await editor.Get($"{path}/registrations/{listed}");
        Assert.Equal(("registered", true), (one.Text("state"), Said(one.Json).GetProperty("cancelled").GetBoolean()));
        Assert.Equal(1, await Taken(path));
    }

    [Fact]
    public async Task a_list_row_for_a_person_who_signed_up_adds_the_external_id_but_no_second_seat()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 9);
        var (first, link) = await SignUp(gateway, there, "Bea Berg", "bea@example.org", note: "Allergisk");
        var sent = Assert.Single(await Send(editor, there, bea));
        var seat = sent.GetProperty("registration");
        Assert.Equal(
            (200, first.Value, "m-1"),
            (
                sent.GetProperty("status").GetInt32(),
                seat.GetProperty("id").GetString(),
                seat.GetProperty("externalId").GetString()
            )
        );
        Assert.False(seat.TryGetProperty("privateLink", out _));
        Assert.Equal(1, await Taken(there));

        // Their private link still works, and whoever signs off there stays away.
        var own = (await Grain(gateway, there).ListOwnRegistrations(link, default)).Value;
        Assert.Equal((first, "Allergisk"), (own.Single().Id, own.Single().Details!.Note));
        await Grain(gateway, there)
            .CancelRegistration(
                new(link, gateway.UniqueName("cancel"), ""),
                new RegistrationCancellation(first),
                default
            )
            .Succeeds();
        Assert.Equal(
            "cancelled",
            Assert.Single(await Send(editor, there, bea)).GetProperty("registration").GetProperty("state").GetString()
        );
        Assert.Equal(0, await Taken(there));
    }

    [Fact]
    public async Task a_list_without_external_ids_does_not_restore_a_cancelled_registration()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 9);
        var row = new
        {
            mode = "physical",
            name = "Bea Berg",
            email = "bea@example.org",
        };
        var first = (await Send(editor, path, row)).Single().GetProperty("registration").GetProperty("id").GetString();
        await editor.Post($"{path}/registrations/{first}/cancel", null).IsStatus(200);
        Assert.Equal(200, (await Send(editor, path, row)).Single().GetProperty("status").GetInt32());
        Assert.Equal(0, await Taken(path));

        // One request for one person means that they come after all.
        await editor.Post($"{path}/registrations", row).IsStatus(201);
    }

    /// <summary>Each organisation has its own ids, and a partner must not learn who is registered.</summary>
    [Fact]
    public async Task a_partners_row_gets_its_own_seat_even_if_the_person_is_already_registered()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 9, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var newcomer = new
        {
            mode = "physical",
            name = "Nils Ny",
            email = "nils@example.org",
            externalId = "K-2",
        };
        var listed = (await Send(editor, path, bea)).Single().GetProperty("registration").GetProperty("id").GetString();

        var sent = await Send(
            municipality,
            path,
            new
            {
                mode = "physical",
                name = "Bea Berg",
                email = "bea@example.org",
                externalId = "K-1",
            },
            newcomer
        );
        Assert.All(sent, it => Assert.Equal(201, it.GetProperty("status").GetInt32()));
        IEnumerable<string> Fields(int row) =>
            sent[row].GetProperty("registration").EnumerateObject().Select(it => it.Name);
        Assert.Equal(Fields(1), Fields(0));
        Assert.Equal(3, await Taken(path));

        var seen = (
            await Send(
                editor,
                path,
                new
                {
                    mode = "physical",
                    name = "Nils Ny",
                    email = "nils@example.org",
                    externalId = "m-2",
                }
            )
        ).Single();
        Assert.Equal(
            (200, sent[1].GetProperty("registration").GetProperty("id").GetString()),
            (seen.GetProperty("status").GetInt32(), seen.GetProperty("registration").GetProperty("id").GetString())
        );
        await editor.Post($"{path}/registrations/{listed}/cancel", null).IsStatus(200);
        Assert.Equal(2, await Taken(path));
        Assert.Equal(
            ["registered", "registered"],
            (await municipality.Get($"{path}/registrations")).Items.Select(it => it.GetProperty("state").GetString())
        );
    }
}
