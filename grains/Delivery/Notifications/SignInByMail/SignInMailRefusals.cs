namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>The refusals for signing in by e-mail. Their codes are public and never change.</summary>
internal static class SignInMailRefusals
{
    public static Refusal PublicAddress { get; } = new(
        RefusalKind.Invalid, "mail.address_public",
        "Your organisation or a centre publishes this address, so others may read its mail. Give an address that only you read.");

    public static Refusal ColleaguesAddress { get; } = new(
        RefusalKind.Conflict, "mail.address_taken", "A colleague signs in with this address. Give an address that only you read.");

    public static Refusal SharedAddress { get; } = new(
        RefusalKind.Conflict, "mail.address_shared", "A colleague gets notifications at this address. Give an address that only you read.");

    public static Refusal AddressSignsIn { get; } = new(
        RefusalKind.Conflict, "mail.address_signs_in",
        "One of the staff signs in with this address, and a public address gets no sign-in links. Publish another address.");

    public static Refusal Unchanged { get; } = new(
        RefusalKind.Conflict, "mail.address_unchanged", "You sign in with this address already. Give another one to replace it.");

    public static Refusal DailyLimit { get; } = new(
        RefusalKind.Conflict, "mail.daily_limit",
        "The address has had ten sign-in e-mails within 24 hours. Use a passkey, or ask a leader for a sign-in link.");
}
