using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Activities.Access;

[Collection("site")]
[Trait("Size", "rest")]
public class SharingAMailbox(RunningGateway gateway)
{
    [Fact]
    public async Task all_lost_links_of_one_email_address_arrive_in_one_message()
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("hansen");
        using var kari = await gateway.SignUp(there, "Kari", address);
        using var ola = await gateway.SignUp(there, "Ola", address);
        using var stranger = await gateway.SignUp(there, "Kari", gateway.Mailbox("annen"));
        await gateway.WaitForMail(address, 2);

        await SendingPeopleWhoSignedUp.Grain(gateway, there).ResendPrivateLinks(address.ToUpperInvariant(), default);

        var links = Regex
            .Matches((await gateway.WaitForMail(address, 3)).Text, @"/pamelding/\S+")
            .Select(it => it.Value);
        Assert.Equal([kari.Path, ola.Path], links);

        // A participant's messages come in order, so one more about the lost link would come before this.
        await ola.Press("Lag ny lenke");
        Assert.StartsWith("Ny lenke", (await gateway.WaitForMail(address, 4)).Subject, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kari", true, true), InlineData("Kari Anne", true, false)]
    [InlineData("Kari", false, false), InlineData("Ola", true, false)]
    public async Task a_cancellation_email_mentions_a_remaining_sign_up_only_with_the_same_name_and_address(
        string name,
        bool isShared,
        bool isMentioned
    )
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("kari");
        var confirmations = isShared ? 2 : 1;
        using var ended = await gateway.SignUp(path, "Kari", address);
        using var remaining = await gateway.SignUp(path, name, isShared ? address : gateway.Mailbox("annen"));
        await gateway.WaitForMail(address, confirmations);
        var id = (await editor.Get($"{path}/registrations")).Json.GetProperty("items")[0].GetProperty("id");

        await editor.Post($"{path}/registrations/{id}/cancel", null).IsStatus(200);

        var mail = await gateway.WaitForMail(address, confirmations + 1);
        Assert.StartsWith(isMentioned ? "Fortsatt påmeldt" : "Avsluttet", mail.Subject, StringComparison.Ordinal);
        Assert.Equal(isMentioned, mail.Text.Contains(remaining.Path, StringComparison.Ordinal));
    }
}
