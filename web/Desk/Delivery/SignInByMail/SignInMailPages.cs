using Microsoft.Extensions.Logging;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Web.Desk.SignInByMail;

/// <summary>The model of the page that follows a request for a link.</summary>
/// <param name="NextStepText">What happens next; null after a refusal.</param>
/// <param name="ReturnPath">The path to return to after a sign-in.</param>
public sealed record LinkRequestedModel(string? NextStepText, string? ReturnPath);

/// <summary>Takes requests for a sign-in link by e-mail, from visitors and from old sessions.</summary>
internal sealed partial class SignInMailPages(IGrainFactory grains, PageRenderer renderer, ILogger<SignInMailPages> log)
    : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("requestSignInLink", "POST", SignInMailPaths.RequestLink, Role.None,
            SendLinkToTypedAddress) { SkipsKeepingUnsavedText = true, CountsAsSignUp = _ => true },
        new("requestOwnSignInLink", "POST", DeskLinks.Routes.SignInAddress.SendLink, Role.Reader, SendLinkToOwnAddress) { SkipsKeepingUnsavedText = true },
    ];

    private async Task<DeskResponse> SendLinkToTypedAddress(DeskRequest request, CancellationToken cancellation)
    {
        if (!await grains.SignInMail.IsEnabled(cancellation))
        {
            return DeskResponse.Redirect(DeskLinks.SignIn);
        }

        var words = request.Context.Words;
        var wanted = SignInPages.ReadReturnPath(request);
        var address = request.ReadEmail(SignInAddressPages.AddressField) ?? "";
        if (request.IsOverSignUpLimit || !EmailAddress.IsPossible(address))
        {
            var error = request.IsOverSignUpLimit ? words.TooManyAtOnce : words.EnterOneAddress;
            return await renderer.RenderDeskPage<SignInPage>(
                request.Context.WithError(error),
                new SignInModel("", wanted ?? "")
            );
        }

        // The page is complete before the look-up begins, so neither its text nor its timing says who works here.
        var response = await renderer.RenderDeskPage<LinkRequestedPage>(
            request.Context,
            new LinkRequestedModel(words.LinkComesIfKnown, wanted)
        );
        _ = SendInBackground(new SignInMailRequest(address, wanted));
        return response;
    }

    private async Task<DeskResponse> SendLinkToOwnAddress(DeskRequest request, CancellationToken cancellation)
    {
        var wanted = SignInPages.ReadReturnPath(request);
        var sent = await grains.SignInMail.SendSignInLinks(
            request.By,
            new SignInMailRequest(Address: null, wanted),
            cancellation
        );
        var at = sent.Succeeded ? request.Context : request.Context.WithError(sent.Refusal);
        var lead = sent.Succeeded ? at.Words.LinkIsOnItsWayNotice(sent.Value) : null;
        return await renderer.RenderDeskPage<LinkRequestedPage>(at, new LinkRequestedModel(lead, wanted));
    }

    /// <summary>Never throws, because nobody waits for it.</summary>
    private async Task SendInBackground(SignInMailRequest request)
    {
        try
        {
            await grains.SignInMail.SendSignInLinks(Caller.Public, request, CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotQueued(e.GetType().Name);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A request for a sign-in link by e-mail failed ({Cause}); the person has to ask again"
    )]
    private partial void NotQueued(string cause);
}
