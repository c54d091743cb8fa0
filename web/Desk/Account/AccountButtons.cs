namespace NetworkBackend.Web.Desk.Account;

/// <summary>The values of the buttons of a person's own settings.</summary>
internal static class AccountButtons
{
    /// <summary>The button that saves the address, and mails the link that confirms it.</summary>
    public const string ConfirmAddress = "bekreft";
}
