using System.Collections.Immutable;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignInByMail;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The model of the page that a mailed link opens.</summary>
/// <param name="Code">The link's code.</param>
/// <param name="Target">What the link is for, or why it does not work.</param>
public sealed record MailedLinkModel(string Code, Outcome<MailedLinkTarget> Target);

/// <summary>Sends and uses the links that leaders get by e-mail.</summary>
internal sealed class MailedLinkPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            // For everybody, because mail programs often open links in a browser of their own.
            new("mailedLinkPage", "GET", DeskLinks.Routes.MailedLink, Role.None, Show),
            new("useMailedLink", "POST", DeskLinks.Routes.MailedLink, Role.Leader, Use) { KeepsNothing = true },
            new("sendMailedLink", "POST", DeskLinks.Routes.SendMailedLink, Role.Leader, Send) { KeepsNothing = true },
        ];

    /// <summary>Only the button uses the link, because mail programs open links to scan them.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Query["kode"].FirstOrDefault() ?? "";
        return await Render(request, code, await grains.MailedLinks.Target(request.By, code, cancellation));
    }

    private async Task<DeskResponse> Use(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Line("kode");
        var used = await grains.MailedLinks.Use(request.Command(), code, cancellation);
        return used.Value switch
        {
            null => await Render(request, code, used),
            { Purpose: MailedLinkPurpose.Answer } => DeskResponse.To(used.Value.Page, SignInMessages.MayAnswer),
            _ => DeskResponse.To(used.Value.Page, SignInMessages.AddressConfirmed),
        };
    }

    private async Task<DeskResponse> Send(DeskRequest request, CancellationToken cancellation)
    {
        MailedLinkTarget target = new(MailedLinkPurpose.Answer, SignInPages.Wanted(request) ?? request.At.Home);
        var sent = await grains.MailedLinks.Send(request.By, target, cancellation);
        if (!sent.Succeeded)
        {
            return await Render(request, "", sent);
        }

        var isMailFailing = await grains.Mailer.Trouble(cancellation) is not null;
        return isMailFailing
            ? await renderer.Desk<LinkRequestedPage>(
                request.At,
                new LinkRequestedModel(request.At.Words.AnswerIsKept, target.Page)
            )
            : DeskResponse.To(target.Page, SignInMessages.AnswerLinkSent);
    }

    private Task<DeskResponse> Render(DeskRequest request, string code, Outcome<MailedLinkTarget> target)
    {
        var at = target.Succeeded ? request.At : request.At.With(target.Refusal);
        return renderer.Desk<MailedLinkPage>(at, new MailedLinkModel(code, target));
    }
}
