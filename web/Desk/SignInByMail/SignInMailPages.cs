using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.SignUps;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignInByMail;

/// <summary>The model of the page that follows a request for a link.</summary>
/// <param name="Lead">What happens next; null after a refusal.</param>
/// <param name="Wanted">The path to return to after a sign-in.</param>
public sealed record LinkRequestedModel(string? Lead, string? Wanted);

/// <summary>Takes requests for a sign-in link by e-mail, from visitors and from old sessions.</summary>
internal sealed partial class SignInMailPages(IGrainFactory grains, PageRenderer renderer, ILogger<SignInMailPages> log)
    : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("requestSignInLink", "POST", SignInMailPaths.RequestLink, Role.None, SendToTyped) { KeepsNothing = true, CountsAsSignUp = _ => true },
        new("requestOwnSignInLink", "POST", DeskLinks.Routes.SignInAddress.SendLink, Role.Reader, SendToOwn) { KeepsNothing = true },
    ];

    private async Task<DeskResponse> SendToTyped(DeskRequest request, CancellationToken cancellation)
    {
        if (!await grains.SignInMail.IsOffered(cancellation))
        {
            return DeskResponse.To(DeskLinks.SignIn);
        }

        var words = request.At.Words;
        var wanted = SignInPages.Wanted(request);
        var address = request.Email(SignInAddressPages.AddressField) ?? "";
        if (request.IsOverLimit || !EmailAddress.IsPossible(address))
        {
            var error = request.IsOverLimit ? words.TooManyAtOnce : words.EnterOneAddress;
            return await renderer.Desk<SignInPage>(request.At.With(error), new SignInModel("", wanted ?? ""));
        }

        // The page is complete before the look-up begins, so neither its text nor its timing says who works here.
        var response = await renderer.Desk<LinkRequestedPage>(
            request.At,
            new LinkRequestedModel(words.LinkComesIfKnown, wanted)
        );
        _ = SendInBackground(new(address, wanted));
        return response;
    }

    private async Task<DeskResponse> SendToOwn(DeskRequest request, CancellationToken cancellation)
    {
        var wanted = SignInPages.Wanted(request);
        var sent = await grains.SignInMail.Send(request.By, new(Address: null, wanted), cancellation);
        var at = sent.Succeeded ? request.At : request.At.With(sent.Refusal);
        var lead = sent.Succeeded ? at.Words.LinkComesTo(sent.Value) : null;
        return await renderer.Desk<LinkRequestedPage>(at, new LinkRequestedModel(lead, wanted));
    }

    /// <summary>Never throws, because nobody waits for it.</summary>
    private async Task SendInBackground(SignInMailRequest request)
    {
        try
        {
            await grains.SignInMail.Send(Caller.Public, request, CancellationToken.None);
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
