using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <remarks>It has its own server, because each round of e-mail reads the tasks of every centre on it.</remarks>
[Trait("Size", "rest")]
public sealed class MailingDecisionsOnSuggestions(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    [Fact]
    public async Task only_the_first_decision_is_mailed_until_the_author_dismisses_the_notice()
    {
        var leadId = await gateway.CreateCentre();
        var party = await MailedCentre.CreateWithStaff(gateway, "Varden", "AtOnce");
        using var lead = await Visitor.SignInAt(gateway, leadId, "leader");
        using var author = await Visitor.SignInAt(gateway, party.Id);
        await lead.Open($"/desk/{leadId}/svar/ny");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        await lead.Press(
            "Be om signaturer",
            ("tekst-del", "En uke.\n\nTo hus.\n\nTre år.\n\nFire rom."),
            ("med", party.Id)
        );
        var pagePath = $"/desk/{party.Id}/svar/{lead.CurrentId}";
        await author.Open($"{pagePath}/del/1");
        await author.Press("Send forslagene", ("tekst-del", "En dag.\n\nTo bygg.\n\nTre somre.\n\nFire saler."));
        await author.Press("Send forslagene");
        await lead.Open(lead.Path);
        var before = await CountMails();
        List<int> mailed = [];

        await Decide("Godta");
        await Decide("Avvis forslaget");
        await Decide("Godta");
        await author.Open(pagePath);
        await author.Press("Vi har sett det");
        await Decide("Avvis forslaget");

        Assert.Equal([1, 1, 1, 2], mailed);

        async Task Decide(string button)
        {
            await lead.Press(button);
            mailed.Add(await CountMails() - before);
        }

        async Task<int> CountMails()
        {
            // Twice, because the first may only wait for a round that had begun before.
            var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
            await mailer.Start(CancellationToken.None);
            await mailer.Start(CancellationToken.None);
            return party.Subjects.Count();
        }
    }
}
