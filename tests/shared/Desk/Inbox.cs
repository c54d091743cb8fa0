using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Callers;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

/// <summary>The e-mails that a gateway sends to one address, read in order.</summary>
internal sealed class Inbox(RunningGateway gateway, string address)
{
    private int _read;

    public string Address => address;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    private IEnumerable<MailMessage> Unread =>
        gateway.MailRecorder.Sent.Where(it => it.RecipientAddress == address).Skip(_read);

    /// <summary>The paths of the links that begin with the installation's public address.</summary>
    public string[] LinksIn(MailMessage mail)
    {
        var site = gateway.MailRecorder.SiteUrl;
        return
        [
            .. mail
                .Text.Split('\n')
                .Where(it => it.StartsWith(site, StringComparison.Ordinal))
                .Select(it => it[site.Length..]),
        ];
    }

    public async Task<MailMessage> WaitForNext()
    {
        await Waiting.Until(async () =>
        {
            await Grains.Mailer.Start(default);
            return Unread.Any();
        });
        var mail = Unread.First();
        _read++;
        return mail;
    }

    public async Task<string> WaitForNextLink() => LinksIn(await WaitForNext())[0];

    /// <summary>Asks as the sign-in page does, but waits for the result. Returns the links that arrive.</summary>
    public async Task<string[]> RequestLinks()
    {
        await Grains.SignInMail.SendSignInLinks(Caller.Public, new(address, Page: null), default);
        var readModel = gateway.Services.GetRequiredService<IReadModel>();
        await Waiting.Until(async () =>
        {
            await Grains.Mailer.SendQueuedMail(default);
            var queued = await readModel.Query(
                $"SELECT type FROM mail WHERE type = 'sign_in.links'",
                row => row.Text("type"),
                default
            );
            return queued.IsEmpty;
        });
        return Unread.Any() ? LinksIn(await WaitForNext()) : [];
    }
}
