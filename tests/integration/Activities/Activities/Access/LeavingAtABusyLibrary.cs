using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>A gateway without a mail server, which takes one sign-up a minute from each address.</summary>
public class LimitedGatewayWithoutMail : RunningGateway
{
    internal override GatewayOptions Options => new() { SignUpsPerMinute = 1 };

    protected override void Add(IServiceCollection services) =>
        services.AddSingleton<IMailSender>(new RecordingPost { IsConfigured = false });
}

[Trait("Size", "rest")]
public class LeavingAtABusyLibrary(LimitedGatewayWithoutMail gateway) : IClassFixture<LimitedGatewayWithoutMail>
{
    [Fact]
    public async Task a_rate_limited_participant_can_revoke_the_link_but_is_promised_no_email()
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 5);
        using var solveig = await gateway.SignUp(there, "Solveig", gateway.Mailbox("solveig"));
        await Waiting.Until(async () =>
        {
            await solveig.Press("Lagre det jeg har rettet");
            return solveig.Status == 429;
        });
        var link = solveig.Path;
        solveig.Shows("ingen ny lenke på e-post");

        await solveig.Press(LeavingABorrowedMachine.Leave);

        solveig.Shows("Lenken er stengt");
        Assert.Null(await gateway.ReadPageBehind(link));
    }
}
