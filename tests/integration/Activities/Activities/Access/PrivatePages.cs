using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>What people do with the sign-up form, their e-mail and their private links.</summary>
internal static class PrivatePages
{
    /// <summary>Signs up for the activity at this address of the API, and stays on the private page.</summary>
    public static async Task<Visitor> SignUp(
        this RunningGateway gateway,
        string there,
        string name,
        string contact,
        string note = ""
    )
    {
        var visitor = await gateway.Visit($"/pamelding/{there.Split('/')[^1]}");
        await visitor.Press("Meld meg på", ("navn", name), ("kontakt", contact), ("merknad", note));
        return visitor;
    }

    public static async Task<Visitor> Visit(this RunningGateway gateway, string path)
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open(path);
        return visitor;
    }

    /// <summary>The HTML of the page behind a private link; null if the link does not work.</summary>
    public static async Task<string?> ReadPageBehind(this RunningGateway gateway, string link)
    {
        using var visitor = await gateway.Visit(link);
        return visitor.Path == link ? visitor.Page.DocumentElement.OuterHtml : null;
    }

    /// <summary>Waits for an e-mail to an address, counted from 1.</summary>
    public static async Task<MailMessage> WaitForMail(this RunningGateway gateway, string address, int number = 1)
    {
        await gateway.Services.GetRequiredService<IGrainFactory>().Mailer.SendQueuedMail(CancellationToken.None);
        await Waiting.Until(() => gateway.MailRecorder.Sent.Count(it => it.RecipientAddress == address) >= number);
        return gateway.MailRecorder.Sent.Where(it => it.RecipientAddress == address).ElementAt(number - 1);
    }

    /// <summary>The private link in that e-mail.</summary>
    public static async Task<string> WaitForMailedLink(this RunningGateway gateway, string address, int number = 1)
    {
        var text = (await gateway.WaitForMail(address, number)).Text;
        return text[text.IndexOf("/pamelding/", StringComparison.Ordinal)..].Split('\n')[0];
    }

    /// <summary>An address that no other test has.</summary>
    public static string Mailbox(this RunningGateway gateway, string name) =>
        $"{gateway.UniqueName(name)}@senteret.example";
}
