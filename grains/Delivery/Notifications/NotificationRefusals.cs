namespace NetworkBackend.Notifications;

/// <summary>The refusals for e-mail settings. Their codes are public and never change.</summary>
internal static class NotificationRefusals
{
    public static Refusal NoAddress { get; } = new(
        RefusalKind.Invalid, "mail.no_address", "Give one e-mail address for notifications, for example kari@senteret.example.");
}
