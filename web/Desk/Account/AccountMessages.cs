using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>What the desk says about the caller's own account.</summary>
internal sealed class AccountMessages : IDeskMessages
{
    public static DeskMessage PasskeySaved { get; } =
        new("passnokkel", "Passnøkkelen er lagret.", "Passnøkkelen er lagra.", "The passkey is saved.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("mail.no_address", "Skriv én e-postadresse.", "Skriv éi e-postadresse.", "Enter one e-mail address."),
    ];
}
