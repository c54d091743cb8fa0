namespace NetworkBackend.Tests.Notifications;

[Trait("Size", "long")]
public class MailingAWholeNetwork(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    [Fact]
    public async Task a_response_for_65_centres_sends_a_silent_centre_two_mails_and_the_lead_one_for_each_comment()
    {
        var lead = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        List<MailedCentre> parties = [];
        for (var number = 1; number < 65; number++)
        {
            parties.Add(await MailedCentre.CreateWithoutSignIn(gateway, $"Senter {number}"));
        }

        var response = await lead.DraftResponse(parties);
        foreach (var party in parties[..5])
        {
            await party.Comment(response);
        }

        await lead.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        await parties[0].Answer(response, "sign");
        await lead.WriteSection(response, "Vi har fjorten stillinger.");
        await lead.Answer(response, "sign");
        await lead.Submit(response);

        Assert.All(parties[1..], it => Assert.Equal(2, it.Subjects.Count()));
        Assert.Equal(3, parties[0].Subjects.Count());
        lead.AssertMailed([
            .. Enumerable.Range(1, 5).Select(it => $"Svar på forslag og kommentarer – fra Senter {it}"),
        ]);
    }

    [Fact]
    public async Task a_message_and_ten_replies_give_the_uninvolved_one_mail_and_public_addresses_none()
    {
        var lead = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        var silent = await MailedCentre.CreateWithoutSignIn(gateway, "Varden");
        List<MailedCentre> staffed = [];
        for (var number = 1; number <= 63; number++)
        {
            staffed.Add(await MailedCentre.CreateWithStaff(gateway, $"Senter {number}", "AtOnce"));
        }

        var response = await lead.DraftResponse([silent, .. staffed]);
        var comments = $"{response}/sections/1/comments";
        await lead.SendAndWaitForMail(it => it.Put($"{response}/reply-by", new { replyBy = "2099-02-10" }));
        var before = staffed.ConvertAll(it => it.Subjects.Count());

        await lead.SendAndWaitForMail(it => it.Post(comments, new { text = "Se på tallet.", toAll = true }));
        foreach (var party in staffed[..10])
        {
            await party.SendAndWaitForMail(it => it.Post(comments, new { text = "Ja.", thread = 1 }));
        }

        Assert.Equal(before.Select(it => it + 1), staffed.Select(it => it.Subjects.Count()));
        Assert.Equal(10, lead.Subjects.Count());
        await lead.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        Assert.Equal(3, silent.Subjects.Count());
    }
}
