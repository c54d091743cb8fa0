using NetworkBackend.Activities;

namespace NetworkBackend.Notifications;

/// <summary>How often somebody gets e-mail about open tasks.</summary>
public enum MailPace
{
    Never,

    /// <summary>Once a day, in the morning, if there are new tasks.</summary>
    Daily,

    /// <summary>Within minutes.</summary>
    AtOnce,
}

/// <summary>Why somebody may not have an e-mail.</summary>
public enum MailTrouble
{
    /// <summary>They have all, as far as the mail server says.</summary>
    None,

    /// <summary>The mail server has not accepted one for 15 minutes. It is tried again.</summary>
    Delayed,

    /// <summary>One did not arrive, and is not sent again.</summary>
    Failed,
}

/// <summary>A person's e-mail preferences for one organisation.</summary>
/// <param name="Pace">How often to send e-mail.</param>
/// <param name="Address">The e-mail address; null until one is chosen.</param>
/// <param name="Language">The language: <c>nb</c>, <c>nn</c> or <c>en</c>; empty until one is chosen.</param>
/// <param name="IsAvailable">False if the installation has no mail server configured.</param>
/// <param name="Trouble">Whether the latest notifications arrived.</param>
[GenerateSerializer, Immutable, Alias("mail-choice")]
public sealed partial record MailChoice(
    MailPace Pace,
    string? Address,
    string Language,
    bool IsAvailable = false,
    MailTrouble Trouble = MailTrouble.None
)
{
    /// <summary>Always false, because addresses for notifications are no longer confirmed.</summary>
    [Id(0)]
    public bool IsConfirmed { get; init; }
}

/// <summary>A participant who may not have an e-mail.</summary>
/// <param name="Trouble">Why.</param>
[GenerateSerializer, Immutable, Alias("undelivered-mail")]
public sealed partial record UndeliveredMail(RegistrationId Registration, MailTrouble Trouble)
{
    /// <summary>True if organisers have contacted the participant about every e-mail that has not arrived.</summary>
    [Id(0)]
    public bool IsFollowedUp { get; init; }
}

/// <summary>Why no e-mail is sent at the moment.</summary>
/// <param name="Since">The time of the first failure.</param>
/// <param name="Reason">What the mail server said, or why it could not be asked.</param>
[GenerateSerializer, Immutable, Alias("mail-server-trouble")]
public sealed partial record MailServerTrouble(DateTimeOffset Since, string Reason);
