using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>What the desk says about the caller's own account.</summary>
internal sealed class AccountMessages : IDeskMessages
{
    public static DeskMessage PasskeySaved { get; } =
        new("passnokkel", "Passnøkkelen er lagret.", "Passnøkkelen er lagra.", "Passkey saved.");

    public static DeskMessage NotificationsSaved { get; } = new(
        "varsler-ok",
        "Valget for varsler er lagret.",
        "Valet for varsel er lagra.",
        "Notification settings saved.");

    public static DeskMessage SignInRevoked { get; } =
        new("enhet-ok", "Innloggingen er fjernet.", "Innlogginga er fjerna.", "Sign-in removed.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("mail.no_address", "Skriv én e-postadresse.", "Skriv éi e-postadresse.", "Enter a single e-mail address."),
    ];
}
