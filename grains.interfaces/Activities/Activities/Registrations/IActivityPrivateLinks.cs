namespace NetworkBackend.Activities;

/// <summary>The links with which participants open their own registrations.</summary>
[Alias("activity-private-links")]
public interface IActivityPrivateLinks : IGrainWithStringKey
{
    /// <summary>
    /// Returns the code of a participant's seat link, and records who saw it. For organisers who see the participant's
    /// details.
    /// </summary>
    [Alias("show-private-link")]
    Task<Outcome<string>> RevealPrivateLink(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Ends both private links of a registration, and returns it with the code of a new one. The participant gets a new
    /// link by e-mail. For all who may erase the registration; whoever has only the seat link gets only a seat link.
    /// </summary>
    [Alias("replace-private-link")]
    Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    );

    /// <summary>
    /// Sends an address its private links in one e-mail, at most once in 24 hours. Nothing tells whether it has any.
    /// </summary>
    [Alias("resend-private-links")]
    Task ResendPrivateLinks(string email, CancellationToken cancellation);

    /// <summary>
    /// Returns the code of the link with which this very command replaced the caller's; null if it did not. A form that
    /// is sent twice has the old link.
    /// </summary>
    [Alias("find-private-link-created-by-command")]
    Task<string?> GetPrivateLinkCreatedByCommand(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the code in the address of the caller's own calendar; null without a registration. It opens nothing else,
    /// and ends when the private links are replaced.
    /// </summary>
    [Alias("find-calendar-code")]
    Task<string?> GetCalendarCode(Caller by, CancellationToken cancellation);

    /// <summary>Returns what the calendar with this code has to know, also after the participant was erased.</summary>
    [Alias("read-calendar-seat")]
    Task<CalendarSeat> GetCalendarSeat(string code, CancellationToken cancellation);
}

/// <summary>All that a participant's calendar address tells about her, in the order in which it usually changes.</summary>
public enum CalendarSeat
{
    /// <summary>She is on the waiting list.</summary>
    Waiting,

    /// <summary>She has a seat, whether or not she has come.</summary>
    Seated,

    /// <summary>Her registration has ended.</summary>
    Left,

    /// <summary>The address has ended with her links, or was never given out.</summary>
    Unknown,
}
