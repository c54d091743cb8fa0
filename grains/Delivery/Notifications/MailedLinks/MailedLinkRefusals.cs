namespace NetworkBackend.Notifications.MailedLinks;

/// <summary>The refusals for mailed links. Their codes are public and never change.</summary>
internal static class MailedLinkRefusals
{
    public static Refusal Unavailable { get; } = new(
        RefusalKind.Forbidden, "mail.link_unavailable",
        "A link by e-mail needs a mail server, and a person's own session or sign-in address. Sign in again instead.");

    public static Refusal OldSession { get; } = new(
        RefusalKind.Forbidden, "mail.sign_in_again",
        "Confirming an address needs a sign-in within the last 12 hours. Use a passkey or a sign-in link.");

    public static Refusal Ended { get; } = new(
        RefusalKind.Gone, "mail.link_ended",
        "The link was used or replaced, or is more than 15 minutes old. Ask for a new one.");

    public static Refusal OtherSession { get; } = new(
        RefusalKind.Forbidden, "mail.link_of_other_session",
        "The link works only in the session that asked for it. Open it in that browser.");
}
