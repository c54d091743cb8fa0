using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The model of a person's account page.</summary>
/// <param name="Name">The person's name; null for an operator without a person.</param>
/// <param name="SessionsAndPasskeys">Their sessions and passkeys, newest first.</param>
/// <param name="MailPreferences">Their e-mail preferences.</param>
/// <param name="SignInEmail">Their sign-in address.</param>
public sealed record AccountModel(
    string? Name,
    ImmutableArray<KeyView> SessionsAndPasskeys,
    MailChoice MailPreferences,
    OwnSignInAddress SignInEmail
);

/// <summary>The account page of a signed-in person.</summary>
internal sealed class AccountPages(IGrainFactory grains, PageRenderer renderer, Passkeys passkeys) : IDeskSection
{
    public static DeskMenuEntry MenuEntry { get; } =
        new(11, links => links.Account, at => at.Words.Me)
        {
            HelpTopics = words => words.HelpWithAccount,
            Part = MenuPart.Account,
            IsVisibleTo = _ => true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("accountPage", "GET", DeskLinks.Routes.Account, Role.Reader, Show),
        new("askToMakePasskey", "POST", DeskLinks.Routes.Account.PasskeyChallengePath, Role.Reader, StartPasskeyRegistration) { NeedsRecentSignIn = true },
        new("addPasskey", "POST", DeskLinks.Routes.Account.AddPasskeyFormPath, Role.Reader, CompletePasskeyRegistration) { NeedsRecentSignIn = true },
        new("chooseMail", "POST", DeskLinks.Routes.Account.MailPreferencesFormPath, Role.Reader, SaveMailPreferences),
        new("signOutElsewhere", "POST", DeskLinks.Routes.Account, Role.Reader, RevokeSessionOrPasskey),
    ];

    /// <summary>Suggests the e-mail address from the person's registration until they choose one.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var details = await OwnDetails.Read(request, cancellation);
        var mail = await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation);
        var sessions = await grains.KeyQueries.ListSessions(request.By, cancellation);
        var signIn = await grains.SignInAddresses.GetOwnAddress(request.By, cancellation);
        AccountModel model = new(
            details?.Name,
            sessions,
            mail with
            {
                Address = mail.Address ?? details?.Email,
            },
            signIn
        );
        return await renderer.RenderDeskPage<AccountPage>(request.Context, model);
    }

    private async Task<DeskResponse> SaveMailPreferences(DeskRequest request, CancellationToken cancellation)
    {
        MailChoice choice = new(
            request.ReadChoice("epostvalg", MailPace.Never),
            request.ReadEmail("epost"),
            request.Context.Words.Language
        );
        var chosen = await grains.NotificationSettings.SetMailPreferences(
            request.By,
            request.Organisation,
            choice,
            cancellation
        );
        return chosen.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Account, AccountMessages.NotificationsSaved)
            : await Show(request.WithError(chosen.Refusal), cancellation);
    }

    /// <summary>Starts the registration of a passkey.</summary>
    private async Task<DeskResponse> StartPasskeyRegistration(DeskRequest request, CancellationToken cancellation) =>
        DeskResponse.FromPasskeyChallenge(
            await passkeys.BeginRegistration(
                request,
                (await OwnDetails.Read(request, cancellation))?.Name
                    ?? request.Context.Words.RoleLabel(request.By.Role),
                cancellation
            )
        );

    /// <summary>Completes the registration of a passkey.</summary>
    private async Task<DeskResponse> CompletePasskeyRegistration(DeskRequest request, CancellationToken cancellation) =>
        await passkeys.CompleteRegistration(request, cancellation) is null
            ? await Show(request.WithError(request.Context.Words.NoPasskey), cancellation)
            : DeskResponse.Redirect(
                SignInPages.ReadReturnPath(request) ?? request.Context.Links.Account,
                AccountMessages.PasskeySaved
            );

    /// <summary>Revokes another session or a passkey, e.g. of a lost telephone.</summary>
    private async Task<DeskResponse> RevokeSessionOrPasskey(DeskRequest request, CancellationToken cancellation)
    {
        var ended = KeyId.TryFrom(request.ReadText("enhet"), out var session)
            ? await grains.ApiKey(session).Revoke(request.CreateCommand(), cancellation)
            : null;
        return ended is { Succeeded: false, Refusal: var refusal }
            ? await Show(request.WithError(refusal), cancellation)
            : DeskResponse.Redirect(request.Context.Links.Account, AccountMessages.SignInRevoked);
    }
}
