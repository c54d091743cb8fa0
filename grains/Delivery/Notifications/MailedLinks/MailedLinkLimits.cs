namespace NetworkBackend.Notifications.MailedLinks;

/// <summary>The time limits of the links that sign in, or confirm a sign-in address.</summary>
internal static class MailedLinkLimits
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    /// <summary>A request that is repeated sooner sends no further e-mail.</summary>
    public static readonly TimeSpan ResendInterval = TimeSpan.FromMinutes(1);

    /// <summary>A time far ahead was set by a wrong clock.</summary>
    public static bool IsWithinLifetime(DateTimeOffset time, DateTimeOffset now) => (now - time).Duration() < Lifetime;
}
