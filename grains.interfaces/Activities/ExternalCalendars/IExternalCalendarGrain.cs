using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.ExternalCalendars;

/// <summary>
/// The Outlook, Google or Apple calendar that a centre's programme follows. Keyed by <see cref="OrganisationId"/>.
/// Only the centre's editors may use it, because a calendar can hold private appointments.
/// </summary>
[Alias("followed-calendar"), GrainKey<OrganisationId>('k')]
public interface IExternalCalendarGrain : IGrainWithStringKey
{
    /// <summary>
    /// Reads the calendar at an address, and follows it instead of any earlier one. Publishes nothing. Idempotent.
    /// </summary>
    /// <param name="address">An https, http or webcal URL. It is a secret, and no method returns it.</param>
    [Alias("follow"), ResponseTimeout("00:02:00")]
    Task<Refusal?> Subscribe(Command command, [Verbatim] string address, CancellationToken cancellation);

    /// <summary>Erases the address. The offerings and activities stay as they are. Idempotent.</summary>
    [Alias("stop"), ResponseTimeout("00:02:00")]
    Task<Refusal?> Unsubscribe(Command command, CancellationToken cancellation);

    /// <summary>Polls the calendar, and compares it with the programme.</summary>
    /// <param name="reusesLastPoll">True if what was fetched in the last few seconds will do.</param>
    [Alias("preview"), ResponseTimeout("00:02:00")]
    Task<Outcome<CalendarPreview>> PreviewChanges(Caller by, bool reusesLastPoll, CancellationToken cancellation);

    /// <summary>
    /// Applies the ticked rows of a preview, and declines its other rows. A row that has changed since it was shown is
    /// left for the next preview, so repeating the command changes nothing.
    /// </summary>
    /// <returns>The rows that were refused. The others are saved.</returns>
    [Alias("answer"), ResponseTimeout("00:02:00")]
    Task<Outcome<ImmutableArray<RefusedCalendarRow>>> ApplyChanges(
        Command command,
        CalendarAnswers answers,
        CancellationToken cancellation
    );

    /// <summary>Polls the calendar if it is due. Only the poller calls it.</summary>
    [Alias("poll-if-due"), ResponseTimeout("00:02:00")]
    Task PollIfDue(CancellationToken cancellation);
}
