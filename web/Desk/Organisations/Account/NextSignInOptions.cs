using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The ways in which the caller can sign in next time, as the desk shows them.</summary>
/// <param name="OwnSignInEmail">The caller's sign-in address.</param>
/// <param name="OffersPasskey">True if the card offers a passkey.</param>
/// <param name="OffersEmailSignIn">True if the card offers a sign-in address.</param>
/// <param name="NeedsLinkFromOthers">True for staff who have neither.</param>
public sealed record NextSignInOptions(
    OwnSignInAddress OwnSignInEmail,
    bool OffersPasskey,
    bool OffersEmailSignIn,
    bool NeedsLinkFromOthers
)
{
    /// <summary>The caller's name; null for an operator without a person.</summary>
    public string? CallerName { get; init; }

    internal static async Task<NextSignInOptions> Load(
        DeskRequest request,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var address = await grains.SignInAddresses.GetOwnAddress(request.By, cancellation);
        var keys = await grains.KeyQueries.ListSessions(request.By, cancellation);
        var passkeys = keys.RemoveAll(it => it.Request.Purpose != KeyPurpose.Passkey);
        var hasPasskeyHere = passkeys.Any(it => it.Request.Label == DeviceNames.FromUserAgent(request.UserAgent));

        string? done = request.Query[DeskResponse.DoneParameter];
        var isTimeToAsk =
            done == SignInMessages.SignedIn.Key
            || done == SignInMessages.SignedInOnSharedDevice.Key
            || done == ColleagueMessages.SignedOutElsewhere.Key;

        // Only the session of a shared device expires before it becomes old.
        var isSharedDevice = keys.Any(it => it.Id == request.By.Key && it.Request.Expires <= address.RecentUntil);
        var lacksAddress = request.By.Person is not null && address.Usable is null;
        var showsCard = isTimeToAsk && !request.By.IsOldSession && lacksAddress && !hasPasskeyHere;
        return new(
            address,
            OffersPasskey: showsCard && !isSharedDevice,
            OffersEmailSignIn: showsCard && address.IsOffered,
            NeedsLinkFromOthers: lacksAddress && passkeys.IsEmpty && !request.By.IsOperator
        )
        {
            CallerName = await grains.PersonQueries.GetOwnName(request.By, cancellation),
        };
    }
}
