using System.Text.Json;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>Each sign-up is real. Only organisers learn that two seem to be one person's.</summary>
[Collection("site")]
public class HavingSignedUpTwice(RunningGateway gateway)
{
    private static int Taken(JsonElement of) =>
        of.GetProperty("pools").GetProperty("physical").GetProperty("taken").GetInt32();

    [Fact]
    public async Task a_duplicate_sign_up_takes_two_seats_and_creates_a_task_for_editors_only()
    {
        var (editor, centre, there) = await RegisteringByName.Open(gateway, 5);
        using var first = await gateway.SignUp(there, "Kari Prøve", "912 34 567");
        using var second = await gateway.SignUp(there, "Kari", "+47 91234567");
        async Task<bool> HasTask(Client by) =>
            (await by.Get($"/v1/centres/{centre}/waiting")).Items.Any(it =>
                it.GetProperty("type").GetString() == "activity.duplicate"
            );

        var list = (await editor.Get($"{there}/registrations")).Items.ToArray();
        Assert.Equal(2, Taken((await editor.Get(there)).Json));
        Assert.Equal(
            list[1].GetProperty("id").GetString(),
            list[0].GetProperty("signedUpAgain")[0].GetProperty("registration").GetString()
        );
        Assert.True(await HasTask(editor));
        Assert.False(await HasTask(await gateway.KeyFor(centre, "reader")));

        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{there.Split('/')[^1]}/folk");
        organiser.Shows("Snakk med personen før dere melder av");
        await organiser.Press("Avklart, den skal stå");
        Assert.False(await HasTask(editor));
        Assert.Equal(2, Taken((await gateway.Public.Get(there)).Json));
    }

    [Fact]
    public async Task a_lost_private_link_is_emailed_again_at_most_once_a_day()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        var hers = gateway.Mailbox("kari");
        using var kari = await gateway.SignUp(there, "Kari", hers);
        await gateway.Mail(hers);
        async Task<string> Ask(string address)
        {
            using var visitor = await gateway.Visit($"{kari.Path}0");
            visitor.Shows("Denne lenken virker ikke.");
            await visitor.Press("Send meg lenken", ("epost", address));
            return $"{visitor.Status} {visitor.Address} {visitor.Text}";
        }

        Assert.Equal(await Ask(gateway.Mailbox("ingen")), await Ask(hers.ToUpperInvariant()));
        Assert.Equal(kari.Path, await gateway.MailedLink(hers, 2));

        await SendingPeopleWhoSignedUp.Grain(gateway, there).ResendLink(hers, default);
        await editor.Post($"{there}/shape", new { to = "cancelled", reason = "Snø" }, IfMatch.Any).IsStatus(200);
        Assert.StartsWith("Avlyst", (await gateway.Mail(hers, 3)).Subject, StringComparison.Ordinal);
        Assert.Equal(
            "cancelled",
            (await editor.Get($"{there}/registrations")).Items.Single().GetProperty("activityState").GetString()
        );
    }
}
