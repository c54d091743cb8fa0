namespace NetworkBackend.Notifications;

/// <summary>When e-mails are tried again (RFC 5321, section 4.5.4.1).</summary>
internal static class MailRetrySchedule
{
    // csharpier-ignore
    /// <summary>
    /// The waits between the attempts for one message, five days together. The first ones are short, because servers
    /// that see a sender for the first time often refuse for five minutes.
    /// </summary>
    private static readonly TimeSpan[] messageWaits =
    [
        TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(15), TimeSpan.FromMinutes(30), TimeSpan.FromHours(1), TimeSpan.FromHours(2), TimeSpan.FromHours(4),
        TimeSpan.FromHours(6), TimeSpan.FromHours(8), TimeSpan.FromHours(12), TimeSpan.FromHours(12), TimeSpan.FromHours(12), TimeSpan.FromHours(14),
        TimeSpan.FromHours(24), TimeSpan.FromHours(24),
    ];

    /// <summary>
    /// The waits while the mail server accepts nothing. A wrong password that is tried more often can lock the account.
    /// </summary>
    private static readonly TimeSpan[] serverWaits =
    [
        TimeSpan.FromMinutes(1),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(15),
        TimeSpan.FromMinutes(30),
    ];

    /// <summary>The longest wait between two attempts.</summary>
    public static TimeSpan MaxDelay => messageWaits[^1];

    /// <summary>How long to wait after a number of attempts for one message; null to give up.</summary>
    public static TimeSpan? DelayAfterAttempts(int attempts) =>
        attempts > messageWaits.Length ? null : messageWaits[attempts - 1];

    /// <summary>
    /// How long to send nothing after a number of failures of the mail server, without a success between them.
    /// </summary>
    public static TimeSpan PauseAfterServerFailures(int failures) =>
        serverWaits[Math.Min(failures, serverWaits.Length) - 1];
}
