using NetworkBackend.Attention;
using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>What the first page says about the caller's next sign-in.</summary>
/// <param name="Address">The caller's sign-in address.</param>
/// <param name="OffersPasskey">True if the card offers a passkey.</param>
/// <param name="OffersMail">True if the card offers a sign-in address.</param>
/// <param name="DependsOnOthers">True for staff who have neither.</param>
public sealed record NextSignIn(OwnSignInAddress Address, bool OffersPasskey, bool OffersMail, bool DependsOnOthers)
{
    internal static async Task<NextSignIn> Of(DeskRequest request, IGrainFactory grains, CancellationToken cancellation)
    {
        var address = await grains.SignInAddresses.Own(request.By, cancellation);
        var keys = await grains.KeyQueries.Sessions(request.By, cancellation);
        var passkeys = keys.RemoveAll(it => it.Request.Purpose != KeyPurpose.Passkey);
        var hasPasskeyHere = passkeys.Any(it => it.Request.Label == DeviceNames.Of(request.Device));

        string? done = request.Query[DeskResponse.DoneParameter];
        var isSharedDevice = done == SignInMessages.SignedInOnSharedDevice.Key;
        var hasJustSignedIn = (done == SignInMessages.SignedIn.Key || isSharedDevice) && !request.By.IsOldSession;
        var lacksAddress = request.By.Person is not null && address.Usable is null;
        var showsCard = hasJustSignedIn && lacksAddress && !hasPasskeyHere;
        return new(
            address,
            OffersPasskey: showsCard && !isSharedDevice,
            OffersMail: showsCard && address.IsOffered,
            DependsOnOthers: lacksAddress && passkeys.IsEmpty && !request.By.IsOperator
        );
    }
}
