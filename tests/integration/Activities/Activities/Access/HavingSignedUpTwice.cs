using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>What outsiders must not learn, the organisers know: it is one person.</summary>
[Collection("site")]
public class HavingSignedUpTwice(RunningGateway gateway)
{
    private static int Taken(JsonElement of) => of.GetProperty("pools").GetProperty("physical").GetProperty("taken").GetInt32();

    [Fact]
    public async Task counts_once_only_for_those_who_may_read_the_list()
    {
        var (editor, centre, there) = await RegisteringByName.Open(gateway, 5);
        using var first = await gateway.SignUp(there, "Kari", "912 34 567");
        using var second = await gateway.SignUp(there, "Kari", "912 34 567");
        var arranger = await gateway.KeyFor(centre, "editor", "activities.write", "registrations.write");

        foreach (var (by, taken) in new[] { (editor, 1), (arranger, 2), (await gateway.KeyFor(centre, "reader"), 2), (gateway.Public, 2) })
        {
            Assert.Equal((taken, taken), (Taken((await by.Get(there)).Json), Taken((await by.Get($"/v1/activities?centre={centre}")).Items.Single())));
        }
    }

    [Fact]
    public async Task gives_one_answer_to_an_evaluation()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        using var first = await gateway.SignUp(there, "Kari", "912 34 567");
        using var second = await gateway.SignUp(there, "Kari", "912 34 567");
        await gateway.Begin(there);
        object plan = new { questions = new[] { new { key = "best" } }, until = "2099-12-31T23:59", hiddenBelow = 3 };
        (await editor.Put($"{there}/evaluation", plan, ("If-None-Match", "*"))).IsStatus(201);

        foreach (var kari in new[] { second, first })
        {
            await kari.Open(kari.Link());
            await kari.Follow("Si hva du synes om aktiviteten");
            await kari.Press(kari.Page.QuerySelector("main button")!.TextContent.Trim(), ("best", "Kaffen"));
            Assert.Equal(200, kari.Status);
        }

        Assert.Equal(1, (await editor.Get($"{there}/evaluation")).Json.GetProperty("answered").GetInt32());
    }

    /// <summary>She has a seat. An offer for her second sign-up would confuse her, and make the organisers call in vain.</summary>
    [Fact]
    public async Task brings_no_offer_by_e_mail_or_webhook()
    {
        await using var receiver = await Receiver.Start();
        var (editor, _, there) = await RegisteringByName.Open(gateway, 2);
        (await editor.Post("/v1/webhooks", new { url = receiver.Address(), types = new[] { "registration.offered" } })).IsStatus(201);
        var (hers, next) = (gateway.Mailbox("kari"), gateway.Mailbox("neste"));
        using var first = await gateway.SignUp(there, "Kari", hers);
        using var leaving = await gateway.SignUp(there, "Ola", "912 34 567");
        using var second = await gateway.SignUp(there, "Kari", hers);
        var waiting = (await editor.Post($"{there}/registrations", new { mode = "physical", name = "Neste", email = next })).Text("id");
        await gateway.Mail(hers, 2);
        await gateway.Mail(next);

        await leaving.Press("Jeg kan ikke komme");

        Assert.StartsWith("Ledig plass", (await gateway.Mail(next, 2)).Subject, StringComparison.Ordinal);
        await Waiting.Until(() => !receiver.Told.IsEmpty);
        var webhook = (await editor.Get("/v1/webhooks")).Items.Single().GetProperty("id").GetString();
        Assert.Single((await editor.Get($"/v1/webhooks/{webhook}/deliveries")).Items);
        Assert.EndsWith(waiting, receiver.Told.First().Data.GetProperty("url").GetString(), StringComparison.Ordinal);
        var own = await SendingPeopleWhoSignedUp.Grain(gateway, there).OwnRegistrations(
            PrivateLink.Of(second.Link().Split('/')[^1]), default);
        Assert.True(own.Value.Single() is { IsMuted: true, State: RegistrationState.Offered });
    }

    [Fact]
    public async Task leaves_a_sign_up_that_the_organisers_see_and_erase()
    {
        var (editor, centre, there) = await RegisteringByName.Open(gateway, 5);
        using var first = await gateway.SignUp(there, "Kari Prøve", "912 34 567");
        using var second = await gateway.SignUp(there, "Kari", "912 34 567", "Glutenfritt");
        await first.Press("Slett meg");
        var leftOver = Assert.Single((await editor.Get($"{there}/registrations")).Items).GetProperty("signedUpAgain")[0].GetProperty("leftOver");
        Assert.Equal("912 34 567", leftOver.GetProperty("phone").GetString());

        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{there.Split('/')[^1]}/folk");
        Assert.Contains("Spør om personen kommer likevel: Kari", organiser.Text, StringComparison.Ordinal);
        await organiser.Press("Slett");

        Assert.Null(await gateway.Behind(second.Link()));
        Assert.Equal(0, Taken((await gateway.Public.Get(there)).Json));
    }
}
