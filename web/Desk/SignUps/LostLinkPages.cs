using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignUps;

/// <summary>The model of the page for a lost private link.</summary>
/// <param name="HasMail">False if the installation sends no e-mail.</param>
/// <param name="HasEnded">True if the visitor came with a link that does not work.</param>
/// <param name="IsSent">True after the form.</param>
public sealed record LostLinkModel(ActivityView Activity, bool HasMail, bool HasEnded, bool IsSent);

/// <summary>Sends a private link again. The answer is the same whether or not the address is signed up.</summary>
internal sealed class LostLinkPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Ended = "ugyldig",
        Sent = "sendt",
        Left = "stengt";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("lostLinkPage", "GET", SignUpPaths.LostLink(new("{id}")), Role.None, Show),
        new("resendLink", "POST", SignUpPaths.LostLink(new("{id}")), Role.None, Resend) { CountsAsSignUp = _ => true, HasPersonalData = true },
    ];

    /// <summary>Where a link leads that does not work.</summary>
    public static DeskResponse ForEndedLink(DeskRequest request) => To(request, Ended) with { CountsAsGuess = true };

    /// <summary>Where people arrive who have ended their own link.</summary>
    public static DeskResponse AfterLeaving(DeskRequest request) => To(request, Left);

    private static DeskResponse To(DeskRequest request, string state) =>
        DeskResponse.To(
            request.Id<ActivityId>() is { } id
                ? $"{SignUpPaths.LostLink(id)}?{state}=ja&sprak={request.At.Words.Language}"
                : request.At.Site.Links.Activities
        );

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(Caller.Public, cancellation)).Value is not { } activity
        )
        {
            return DeskResponse.To(request.At.Site.Links.Activities);
        }

        if (request.Query.ContainsKey(Left))
        {
            return await renderer.Desk<LeftPage>(request.At, activity);
        }

        var mail = await grains.Attention.Mail(Caller.Public, activity.Owner, cancellation);
        LostLinkModel model = new(
            activity,
            mail.IsAvailable,
            request.Query.ContainsKey(Ended),
            request.Query.ContainsKey(Sent)
        );
        return await renderer.Desk<LostLinkPage>(request.At, model);
    }

    private async Task<DeskResponse> Resend(DeskRequest request, CancellationToken cancellation)
    {
        if (request.IsOverLimit)
        {
            return await Show(request.With(request.At.Words.TooManyAtOnce), cancellation);
        }

        if (
            request.Id<ActivityId>() is not { } id
            || request.Email("epost") is not { } email
            || !EmailAddress.IsPossible(email)
        )
        {
            return await Show(request.With(request.At.Words.WriteWholeAddress), cancellation);
        }

        // Not awaited, so that the time of the answer does not tell whether there was anything to send.
        grains.Activity(id).ResendLink(email, CancellationToken.None).Ignore();
        return To(request, Sent);
    }
}
