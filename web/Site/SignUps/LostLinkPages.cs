using NetworkBackend.Activities;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.SignUps;

/// <summary>The model of the page for a lost private link.</summary>
/// <param name="CanSendMail">False if the installation sends no e-mail.</param>
/// <param name="CameWithInvalidLink">True if the visitor came with a link that does not work.</param>
/// <param name="IsFormSubmitted">True after the form.</param>
public sealed record LostLinkModel(
    ActivityView Activity,
    bool CanSendMail,
    bool CameWithInvalidLink,
    bool IsFormSubmitted
);

/// <summary>Sends a private link again. The answer is the same whether or not the address is signed up.</summary>
internal sealed class LostLinkPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Ended = "ugyldig",
        Sent = "sendt",
        Left = "stengt";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("lostLinkPage", "GET", SignUpPaths.LostLink(new ActivityId("{id}")), Role.None, Show),
        new("resendLink", "POST", SignUpPaths.LostLink(new ActivityId("{id}")), Role.None, ResendPrivateLink)
            { CountsAsSignUp = _ => true, DropsFormFromHistory = true },
    ];

    /// <summary>Where a link leads that does not work.</summary>
    public static DeskResponse RedirectForInvalidLink(DeskRequest request) =>
        RedirectWithState(request, Ended) with
        {
            CountsTowardsGuessLimit = true,
        };

    /// <summary>Where people arrive who have ended their own link.</summary>
    public static DeskResponse RedirectAfterRevokingOwnLink(DeskRequest request) => RedirectWithState(request, Left);

    private static DeskResponse RedirectWithState(DeskRequest request, string state) =>
        DeskResponse.Redirect(
            request.RouteId<ActivityId>() is { } id
                ? $"{SignUpPaths.LostLink(id)}?{state}=ja&sprak={request.Context.Words.Language}"
                : request.Context.Site.Links.Activities
        );

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(Caller.Public, cancellation)).Value is not { } activity
        )
        {
            return DeskResponse.Redirect(request.Context.Site.Links.Activities);
        }

        if (request.Query.ContainsKey(Left))
        {
            return await renderer.RenderDeskPage<LeftPage>(request.Context, activity);
        }

        var mail = await grains.NotificationSettings.GetMailPreferences(Caller.Public, activity.Owner, cancellation);
        LostLinkModel model = new(
            activity,
            mail.IsAvailable,
            request.Query.ContainsKey(Ended),
            request.Query.ContainsKey(Sent)
        );
        return await renderer.RenderDeskPage<LostLinkPage>(request.Context, model);
    }

    private async Task<DeskResponse> ResendPrivateLink(DeskRequest request, CancellationToken cancellation)
    {
        if (request.IsOverSignUpLimit)
        {
            return await Show(request.WithError(request.Context.Words.TooManyAtOnce), cancellation);
        }

        if (
            request.RouteId<ActivityId>() is not { } id
            || request.ReadEmail("epost") is not { } email
            || !EmailAddress.IsPossible(email)
        )
        {
            return await Show(request.WithError(request.Context.Words.WriteWholeAddress), cancellation);
        }

        // Not awaited, so that the time of the answer does not reveal whether there was anything to send.
        grains.Activity(id).ResendPrivateLinks(email, CancellationToken.None).Ignore();
        return RedirectWithState(request, Sent);
    }
}
