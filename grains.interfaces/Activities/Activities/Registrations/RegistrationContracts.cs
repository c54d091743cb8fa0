using NetworkBackend.Changes;
using NetworkBackend.Ids;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>The id of a registration, e.g. <c>reg-3f9k…</c>. It does not identify the participant.</summary>
[GenerateSerializer, Immutable, Alias("registration-id"), PrefixedFormat("reg")]
public readonly partial record struct RegistrationId(string Value);

/// <summary>The state of a registration.</summary>
public enum RegistrationState
{
    /// <summary>Has its seats.</summary>
    Registered,

    /// <summary>On the waiting list.</summary>
    Waitlisted,

    /// <summary>Seats are held for it until the offer is accepted or expires.</summary>
    Offered,

    Cancelled,

    Attended,
}

/// <summary>The cause of a registration's last change of state.</summary>
public enum SeatCause
{
    /// <summary>Seats were free at registration.</summary>
    Free,

    /// <summary>A participant cancelled.</summary>
    Withdrawal,

    /// <summary>An organiser cancelled a registration.</summary>
    Removal,

    OfferExpired,

    /// <summary>A participant switched to the other attendance mode.</summary>
    Switched,

    /// <summary>The capacity was raised.</summary>
    MoreSeats,

    /// <summary>Reserved seats were released at their deadline.</summary>
    SharesReleased,

    /// <summary>The activity's format or schedule was changed.</summary>
    Reshaped,

    /// <summary>A participant did not choose in time after a format change.</summary>
    NotChosen,

    /// <summary>The participant's identity was erased before the activity took place.</summary>
    Erased,

    /// <summary>The participant was on the waiting list, came anyway, and was let in.</summary>
    CameAnyway,
}

/// <summary>The request to register a participant.</summary>
/// <param name="Party">The number of people, from 1.</param>
/// <param name="ShareOf">The centre whose reserved seats they use.</param>
/// <param name="Organisation">The organisation that they come from, for statistics.</param>
/// <param name="Person">The person whom an organiser registers; null for the caller.</param>
/// <param name="Details">Contact details, when an organiser registers somebody without an API key.</param>
[GenerateSerializer, Immutable, Alias("new-registration")]
public sealed partial record NewRegistration(
    AttendanceMode Mode,
    int Party,
    OrganisationId? ShareOf,
    OrganisationId? Organisation,
    PersonId? Person,
    RegistrantDetails? Details = null
)
{
    /// <summary>For participants with an external id: true to register them although they cancelled.</summary>
    [Id(0)]
    public bool Again { get; init; }

    /// <summary>
    /// True if another participant of the same list had an external id that belongs to somebody else.
    /// </summary>
    [Id(1)]
    public bool IdsMoved { get; init; }

    /// <summary>
    /// True if the participant is somebody else than a registered one with the same name and contact.
    /// </summary>
    [Id(2)]
    public bool IsNamesake { get; init; }

    /// <summary>
    /// True for a row of a list, which can be sent again. Whoever cancelled since then stays away, also without an
    /// external id.
    /// </summary>
    [Id(3)]
    public bool IsListed { get; init; }

    /// <summary>
    /// The language of the sign-up page, for e-mails and the certificate; null for that of the activity.
    /// </summary>
    [Id(4)]
    public string? Language { get; init; }

    /// <summary>True to use the activity's only mode instead of <see cref="Mode"/>. A hybrid one refuses it.</summary>
    [Id(5)]
    public bool IsModeOmitted { get; init; }

    /// <summary>The organisers whom the public form named as its readers; null if unknown.</summary>
    [Id(6)]
    public ImmutableArray<OrganisationId>? NamedOrganisers { get; init; }
}

/// <summary>A registration, as returned to the participant and to organisers.</summary>
/// <param name="Version">Increases with every change to the activity; the source of the <c>ETag</c>.</param>
/// <param name="Party">The number of people.</param>
/// <param name="ShareOf">The centre whose reserved seats they use.</param>
/// <param name="Place">The position on the waiting list, from 1; null if not on it.</param>
/// <param name="OfferExpires">When the offered seats are released.</param>
/// <param name="ChooseUntil">The deadline to choose again after a format or schedule change.</param>
/// <param name="Cause">The cause of its current state.</param>
/// <param name="Person">The participant, for organisers, until it is erased.</param>
/// <param name="Organisation">The organisation that they come from, for organisers, until it is erased.</param>
/// <param name="Details">Contact details, for organisers and with the private link, until they are erased.</param>
/// <param name="PrivateCode">
/// The code of a link that this request has made: the participant's own link for the participant, else the seat link.
/// </param>
/// <param name="Meeting">The URL of the online meeting, for participants with an online seat.</param>
/// <param name="DetailsUntil">
/// When the name and contact details are erased; null if they are, or if the activity has no end.
/// </param>
/// <param name="IsFromBefore">For organisers: true if the participant registered before the caller's centre joined. It
/// sees only the name, from the day of the activity on.</param>
[GenerateSerializer, Immutable, Alias("registration-view")]
public sealed partial record RegistrationView(
    RegistrationId Id,
    long Version,
    RegistrationState State,
    AttendanceMode Mode,
    int Party,
    OrganisationId? ShareOf,
    int? Place,
    DateTimeOffset? OfferExpires,
    DateTimeOffset? ChooseUntil,
    SeatCause Cause,
    PersonId? Person,
    OrganisationId? Organisation,
    RegistrantDetails? Details = null,
    string? PrivateCode = null,
    string? Meeting = null,
    DateTimeOffset? DetailsUntil = null,
    bool IsFromBefore = false
)
{
    /// <summary>True if the participant was sent before, so that this request did not register them.</summary>
    [Id(0)]
    public bool WasThere { get; init; }

    /// <summary>For organisers: what the same person sent when signing up again.</summary>
    [Id(1)]
    public ImmutableArray<RepeatedSignUp> Repeats { get; init; } = [];

    /// <summary>True if the person hears of changes through the earlier registration that has the seat.</summary>
    [Id(2)]
    public bool IsMuted { get; init; }

    /// <summary>
    /// With a refusal: true if the external id seems to belong to somebody else. Other ids of the same list have
    /// probably moved too.
    /// </summary>
    [Id(3)]
    public bool HasOtherId { get; init; }

    /// <summary>The days on which the participant was there, of an activity over several.</summary>
    [Id(4)]
    public ImmutableArray<DateOnly> Days { get; init; } = [];

    /// <summary>True if these are fewer than a certificate needs.</summary>
    [Id(5)]
    public bool HasTooFewDays { get; init; }

    /// <summary>True if the registration ends without a choice until <see cref="ChooseUntil"/>.</summary>
    [Id(6)]
    public bool MustChoose { get; init; }

    /// <summary>True if the caller has the seat link, which shows nothing about the person.</summary>
    [Id(7)]
    public bool IsSeatOnly { get; init; }

    [Id(8)]
    public ActivityState ActivityState { get; init; }

    /// <summary>What has changed for the participant; null for nothing.</summary>
    [Id(9)]
    public ParticipantChanges? Changed { get; init; }

    /// <summary>
    /// For the holder of a private link: true if replacing that link queues an e-mail with the new one.
    /// </summary>
    [Id(10)]
    public bool MailsNewLink { get; init; }

    /// <summary>True if organisers added it after the last day had begun, which they can undo.</summary>
    [Id(11)]
    public bool IsAddedLate { get; init; }

    /// <summary>
    /// True for an unreached offer to somebody with a telephone number. It lasts until the activity, or the course's
    /// next day, begins.
    /// </summary>
    [Id(12)]
    public bool WaitsForCall { get; init; }

    /// <summary>True for an offer without an address or a mail server, or after a refused e-mail.</summary>
    [Id(13)]
    public bool IsOfferUnreached { get; init; }

    /// <summary>
    /// True if the offer waits for a call, and its usual time to answer is over or lasts until the start anyway.
    /// </summary>
    [Id(14)]
    public bool IsCallOverdue { get; init; }

    /// <summary>True if an earlier calendar address has ended with the private links.</summary>
    [Id(15)]
    public bool HasNewCalendarAddress { get; init; }

    /// <summary>True if the person is erased, so that only an anonymous row is left.</summary>
    [Id(30)]
    public bool IsErased { get; init; }

    /// <summary>Those of <see cref="Repeats"/> that are not in the list by themselves.</summary>
    public ImmutableArray<RepeatedSignUp> SeatlessRepeats =>
        Repeats.IsDefault ? [] : Repeats.RemoveAll(it => it.Registration is not null);

    /// <summary>True if the participant was there, also if they left the course afterwards.</summary>
    public bool HasAttended => State == RegistrationState.Attended || !Days.IsDefaultOrEmpty;

    /// <summary>Its changes, as webhooks of the organisers are notified of them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "registration",
            "/v1/activities/{activity}/registrations/{id}",
            "registration.cancelled",
            "registration.changed",
            "registration.offered",
            "registration.seated"
        )
        {
            IsPrivate = true,
        };
}

/// <summary>What somebody sent who signed up again.</summary>
/// <param name="Party">The number of people.</param>
/// <param name="Note">The note for the organisers.</param>
/// <param name="IsCancelled">
/// True if they cancelled this registration, and not the first one. They may not come.
/// </param>
[GenerateSerializer, Immutable, Alias("repeated-sign-up")]
public sealed partial record RepeatedSignUp(int Party, string? Note, bool IsCancelled)
{
    /// <summary>The answers to the activity's questions.</summary>
    [Id(0)]
    public SignUpAnswers? Answers { get; init; }

    /// <summary>
    /// Whom to ask, if this sign-up goes on although the first one has ended; else null. It has no seat, but its
    /// private page still says what it said.
    /// </summary>
    [Id(1)]
    public RegistrantDetails? LeftOver { get; init; }

    /// <summary>Its id, if it is a registration of its own, which has seats or waits.</summary>
    [Id(2)]
    public RegistrationId? Registration { get; init; }
}

/// <summary>An entry in the log of seat assignments.</summary>
/// <param name="Version">The activity's version after the change; the first part of the page cursor.</param>
/// <param name="Index">The position among the entries of one version, from 0.</param>
/// <param name="At">When it happened.</param>
/// <param name="Id">The registration.</param>
/// <param name="State">Its new state.</param>
/// <param name="Party">The number of people.</param>
[GenerateSerializer, Immutable, Alias("seat-entry")]
public sealed partial record SeatEntry(
    long Version,
    int Index,
    DateTimeOffset At,
    RegistrationId Id,
    RegistrationState State,
    AttendanceMode Mode,
    int Party,
    SeatCause Cause
);

/// <summary>A notification for a participant.</summary>
/// <param name="Seq">The position in the global sequence of changes.</param>
/// <param name="Type">
/// <c>activity.reshaped</c>, <c>registration.offered</c>, <c>registration.seated</c> or <c>registration.cancelled</c>.
/// </param>
/// <param name="At">When it happened.</param>
[GenerateSerializer, Immutable, Alias("registration-notice")]
public sealed partial record RegistrationNotice(long Seq, string Type, DateTimeOffset At);
