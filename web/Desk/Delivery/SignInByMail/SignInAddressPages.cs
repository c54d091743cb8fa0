using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignInByMail;

/// <summary>The model of the page that confirms a sign-in address.</summary>
/// <param name="ConfirmationCode">The code of the mailed link.</param>
/// <param name="PendingAddress">The address, or why the link does not work.</param>
/// <param name="ReplacedAddress">The address that it replaces, if any.</param>
/// <param name="NotificationAddress">The person's address for notifications, if any.</param>
public sealed record ConfirmAddressModel(
    string ConfirmationCode,
    Outcome<string> PendingAddress,
    string? ReplacedAddress,
    string? NotificationAddress
)
{
    /// <summary>
    /// True if notifications go nowhere yet, or to the replaced address, which the person may no longer read.
    /// </summary>
    public bool OffersNotificationCheckbox =>
        NotificationAddress is null || NotificationAddress.Equals(ReplacedAddress, StringComparison.OrdinalIgnoreCase);
}

/// <summary>Lets staff set, confirm and revoke their own sign-in address.</summary>
internal sealed class SignInAddressPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string AddressField = "innloggingsadresse";
    public const string NotifyField = "varsler";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signInAddressPage", "GET", DeskLinks.Routes.SignInAddress, Role.Reader, Show) { NeedsRecentSignIn = true },
        new("proposeSignInAddress", "POST", DeskLinks.Routes.SignInAddress, Role.Reader, ProposeAddress)
            { NeedsRecentSignIn = true, SkipsKeepingUnsavedText = true, DropsFormFromHistory = true },

        // For everybody, because mail programs often open links in a browser of their own.
        new("confirmSignInAddressPage", "GET", DeskLinks.Routes.SignInAddress.Confirm, Role.None, ShowConfirmation),
        new("confirmSignInAddress", "POST", DeskLinks.Routes.SignInAddress.Confirm, Role.Reader, ConfirmAddress) { SkipsKeepingUnsavedText = true },
        new("revokeSignInAddress", "POST", DeskLinks.Routes.SignInAddress.Revoke, Role.Reader, RevokeAddress) { SkipsKeepingUnsavedText = true },
    ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<SignInAddressPage>(
            request.Context,
            await grains.SignInAddresses.GetOwnAddress(request.By, cancellation)
        );

    private async Task<DeskResponse> ProposeAddress(DeskRequest request, CancellationToken cancellation)
    {
        NewSignInAddress address = new(request.ReadEmail(AddressField) ?? "", request.Context.Words.Language);
        var proposed = await grains.SignInAddresses.ProposeAddress(request.By, address, cancellation);
        return proposed.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.SignInAddress)
            : await Show(request.WithError(proposed.Refusal), cancellation);
    }

    private async Task<DeskResponse> ShowConfirmation(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Query["kode"].FirstOrDefault() ?? "";
        var pending = await grains.SignInAddresses.PreviewConfirmation(request.By, code, cancellation);
        return await RenderConfirmation(request, code, pending, cancellation);
    }

    private async Task<DeskResponse> ConfirmAddress(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.ReadLine("kode");
        var confirmed = await grains.SignInAddresses.ConfirmAddress(request.CreateCommand(), code, cancellation);
        if (!confirmed.Succeeded)
        {
            return await RenderConfirmation(request, code, confirmed, cancellation);
        }

        if (request.HasField(NotifyField))
        {
            var earlier = await grains.NotificationSettings.GetMailPreferences(
                request.By,
                request.Organisation,
                cancellation
            );
            var pace = earlier.Address is null ? MailPace.AtOnce : earlier.Pace;
            MailChoice choice = new(pace, confirmed.Value, request.Context.Words.Language);
            await grains.NotificationSettings.SetMailPreferences(
                request.By,
                request.Organisation,
                choice,
                cancellation
            );
        }

        return DeskResponse.Redirect(request.Context.HomePath, SignInMessages.SignInAddressSet);
    }

    private async Task<DeskResponse> RevokeAddress(DeskRequest request, CancellationToken cancellation)
    {
        var account = request.Context.Links.Account;
        if (request.By.Person is not { } person)
        {
            return DeskResponse.Redirect(account);
        }

        var revoked = await grains
            .Person(person)
            .RevokeSignInAddress(request.CreateCommand(), request.Organisation, cancellation);
        if (!revoked.Succeeded)
        {
            return await Show(request.WithError(revoked.Refusal), cancellation);
        }

        var sessions = await grains.KeyQueries.ListSessions(request.By, cancellation);
        var isStillSignedIn = sessions.Any(it => it.Id == request.By.Key);
        return DeskResponse.Redirect(isStillSignedIn ? account : DeskLinks.SignIn, SignInMessages.SignInAddressRemoved);
    }

    private async Task<DeskResponse> RenderConfirmation(
        DeskRequest request,
        string code,
        Outcome<string> address,
        CancellationToken cancellation
    )
    {
        var ownAddress = await grains.SignInAddresses.GetOwnAddress(request.By, cancellation);
        var mail = await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation);
        ConfirmAddressModel model = new(code, address, ownAddress.Current?.Address, mail.Address);
        var at = address.Succeeded ? request.Context : request.Context.WithError(address.Refusal);
        return await renderer.RenderDeskPage<ConfirmAddressPage>(at, model);
    }
}
