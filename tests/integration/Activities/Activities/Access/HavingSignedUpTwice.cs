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
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        using var first = await gateway.SignUp(path, "Kari Prøve", "912 34 567");
        using var second = await gateway.SignUp(path, "Kari", "+47 91234567");
        async Task<bool> HasTask(Client by) =>
            (await by.Get($"/v1/centres/{centre}/waiting")).Items.Any(it =>
                it.GetProperty("type").GetString() == "activity.duplicate"
            );

        var list = (await editor.Get($"{path}/registrations")).Items.ToArray();
        Assert.Equal(2, Taken((await editor.Get(path)).Json));
        Assert.Equal(
            list[1].GetProperty("id").GetString(),
            list[0].GetProperty("signedUpAgain")[0].GetProperty("registration").GetString()
        );
        Assert.True(await HasTask(editor));
        Assert.False(await HasTask(await gateway.IssueKeyFor(centre, "reader")));

        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{path.Split('/')[^1]}/folk");
        organiser.Shows("Snakk med personen før dere melder av");
        await organiser.Press("Avklart, den skal stå");
        Assert.False(await HasTask(editor));
        Assert.Equal(2, Taken((await gateway.Public.Get(path)).Json));
    }

    [Fact]
    public async Task a_lost_private_link_is_emailed_again_at_most_once_a_day()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var hers = gateway.Mailbox("kari");
        using var kari = await gateway.SignUp(path, "Kari", hers);
        await gateway.WaitForMail(hers);
        async Task<string> Ask(string address)
        {
            using var visitor = await gateway.Visit($"{kari.Path}0");
            visitor.Shows("Denne lenken virker ikke.");
            await visitor.Press("Send meg lenken", ("epost", address));
            return $"{visitor.Status} {visitor.Address} {visitor.Text}";
        }

        Assert.Equal(await Ask(gateway.Mailbox("ingen")), await Ask(hers.ToUpperInvariant()));
        Assert.Equal(kari.Path, await gateway.WaitForMailedLink(hers, 2));

        await SendingPeopleWhoSignedUp.Grain(gateway, path).ResendPrivateLinks(hers, default);
        await editor.Post($"{path}/shape", new { to = "cancelled", reason = "Snø" }, IfMatch.Any).IsStatus(200);
        Assert.StartsWith("Avlyst", (await gateway.WaitForMail(hers, 3)).Subject, StringComparison.Ordinal);
        Assert.Equal(
            "cancelled",
            (await editor.Get($"{path}/registrations")).Items.Single().GetProperty("activityState").GetString()
        );
    }
}
