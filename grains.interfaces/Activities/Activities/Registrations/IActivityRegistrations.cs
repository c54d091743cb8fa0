using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>An activity's registrations, seats and waiting list.</summary>
[Alias("activity-registrations")]
public interface IActivityRegistrations : IGrainWithStringKey
{
    /// <summary>
    /// Registers the caller or, for organisers, another person. Each person has one registration; seats are assigned in
    /// order of arrival.
    /// </summary>
    [Alias("register")]
    Task<Outcome<RegistrationView>> RegisterParticipant(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// Registers a participant who signs up without an API key, by name and e-mail address or telephone number. The
    /// response has the code of their <see cref="PrivateLink"/>; repeating the command returns the same code. Every
    /// other sign-up takes a seat of its own, or waits.
    /// </summary>
    [Alias("sign-up")]
    Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// Registers a participant without an API key, by name. For organisers, and for partners that co-organise. A
    /// participant already registered under the same <see cref="RegistrantDetails.ExternalId"/> is corrected, or
    /// refused together with that registration if the name is another.
    /// </summary>
    [Alias("register-by-name")]
    Task<Outcome<RegistrationView>> RegisterByName(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same for a centre's staff. Somebody who has come is also checked in, if attendance can be recorded for the
    /// day; for a course, only from three hours before the day's meeting. A repeated command completes an interrupted
    /// one.
    /// </summary>
    [Alias("add-participant")]
    Task<Outcome<RegistrationView>> AddParticipant(
        Command command,
        ParticipantAddition addition,
        CancellationToken cancellation
    );

    /// <summary>
    /// Begins a list of participants, whose rows follow as commands of their own. Refused for callers who may not
    /// register others by name, and if the command belongs to another list. A repeated list is <c>Replayed</c>.
    /// </summary>
    [Alias("begin-participant-list")]
    Task<Outcome<bool>> BeginParticipantList(Command command, CancellationToken cancellation);

    /// <summary>
    /// Corrects a participant without an API key. For organisers, and for the participant with their own link, who must
    /// stay reachable. Another address or telephone number replaces the private links. The details and the number of
    /// people change in one transaction, or neither does.
    /// </summary>
    [Alias("correct-registration")]
    Task<Outcome<RegistrationView>> CorrectRegistration(
        Command command,
        RegistrationCorrection correction,
        CancellationToken cancellation
    );

    /// <summary>
    /// Chooses the attendance mode after a format change, or switches to the other mode, at the end of its waiting
    /// list.
    /// </summary>
    [Alias("choose-attendance-mode")]
    Task<Outcome<RegistrationView>> ChooseAttendanceMode(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    );

    /// <summary>Accepts the seats that are held for a registration.</summary>
    [Alias("accept-seat-offer")]
    Task<Outcome<RegistrationView>> AcceptSeatOffer(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Cancels the caller's own registration or, for organisers, any. Its note is erased at once, and the other details
    /// after seven days.
    /// </summary>
    [Alias("cancel-registration")]
    Task<Outcome<RegistrationView>> CancelRegistration(
        Command command,
        RegistrationCancellation request,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases the details of a participant, and releases the seat while a day remains. For organisers if the
    /// participant has no API key, and for the participant. Idempotent.
    /// </summary>
    [Alias("erase-participant-details")]
    Task<Outcome<RegistrationView>> EraseParticipantDetails(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    );

    /// <summary>
    /// Replaces words or phrases with <c>[…]</c> in what a participant wrote, such as the note. For staff who may
    /// read and correct it. Refused if one of them is missing. Restoring an older backup empties the changed fields.
    /// </summary>
    [Alias("redact-words-in-registration")]
    Task<Refusal?> RedactWordsInRegistration(
        Command command,
        RegistrationId id,
        [Verbatim] ImmutableArray<string> words,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the caller's own registration or, for organisers, any; <c>registration.not_found</c> for other callers.
    /// </summary>
    [Alias("registration")]
    Task<Outcome<RegistrationView>> GetRegistration(Caller by, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Returns registrations in order of arrival, after a cursor, at most <paramref name="limit"/>. For organisers.
    /// </summary>
    [Alias("registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> ListRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same for organisers. Partners that co-organise get those whom they registered with an external id, and only
    /// what they sent.
    /// </summary>
    [Alias("visible-registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> ListVisibleRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the registrations that were made with the caller's credential, newest first. With their own link, also
    /// the stored details.
    /// </summary>
    [Alias("own-registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> ListOwnRegistrations(Caller by, CancellationToken cancellation);

    /// <summary>Returns what the caller can do with some registrations now.</summary>
    [Alias("list-allowed-registration-actions")]
    Task<ParticipantActions> ListAllowedRegistrationActions(
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the log of seat assignments with their causes, oldest first, after a cursor, at most
    /// <paramref name="limit"/>. For organisers.
    /// </summary>
    [Alias("waitlist-journal")]
    Task<Outcome<ImmutableArray<SeatEntry>>> ListSeatAssignments(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    );
}
