namespace NetworkBackend.Tests.Attention;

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
}
