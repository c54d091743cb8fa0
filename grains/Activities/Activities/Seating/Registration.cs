using System.Text.Json.Serialization;
using NetworkBackend.Keys;

namespace NetworkBackend.Activities.Seating;

/// <summary>
/// A registration, without the person's name or id. <see cref="Registrants"/> links it to a person, outside the
/// journal, where it can be erased.
/// </summary>
/// <param name="Order">
/// The position in the order of arrival. It stays the same until the registration switches modes.
/// </param>
/// <param name="Party">The number of people.</param>
/// <param name="ShareOf">The centre whose share of seats it uses.</param>
/// <param name="Cause">The cause of the last change of state.</param>
internal sealed record Registration(
    RegistrationId Id,
    long Order,
    AttendanceMode Mode,
    int Party,
    OrganisationId? ShareOf,
    RegistrationState State,
    SeatCause Cause
)
{
    /// <summary>When the offer of its seats expires.</summary>
    public DateTimeOffset? OfferUntil { get; init; }

    /// <summary>Until when the registrant has to choose again.</summary>
    public DateTimeOffset? ChooseUntil { get; init; }

    /// <summary>When it was cancelled; null if it was not, or before release 0.4.0.</summary>
    public DateTimeOffset? Left { get; init; }

    /// <summary>When its private links were last replaced; null if they never were.</summary>
    public DateTimeOffset? LinksReplacedAt { get; init; }

    /// <summary>
    /// The registration that the same person has already; null for everybody else. A repeated one takes no seats.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RegistrationId? RepeatOf { get; init; }

    /// <summary>
    /// True for a repeat from before release 0.6.0 whose maker was not informed that it is one. Such repeats remain
    /// only where they or their activity had ended by then.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsConcealed { get; init; }

    /// <summary>The key that registered somebody else; null for own registrations, and before release 0.5.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyId? EnteredWith { get; init; }

    /// <summary>True if organisers added it after the last day had begun.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAddedLate { get; init; }

    /// <summary>
    /// The number of messages that were sent before it was made. <see cref="Order"/> cannot tell, because it changes,
    /// and times cannot, because two can be equal.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int EarlierMessageCount { get; init; }

    /// <summary>
    /// The days on which they were there, in order, of an activity over several; null if none was recorded.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DateOnly>? Days { get; init; }

    /// <summary>
    /// How long the registrant's details are kept after a cancellation, for people who change their mind or call.
    /// </summary>
    public static TimeSpan DetailsRetentionAfterCancelling { get; } = TimeSpan.FromDays(7);

    /// <summary>
    /// When the details of somebody who signed off are erased; null if nobody signed off, or after the erasure. Those
    /// who signed off before release 0.4.0 are erased with everybody else, as they were informed.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? ErasureDueAt => Cause == SeatCause.Erased ? null : Left + DetailsRetentionAfterCancelling;

    /// <summary>True if its seats are not available to others.</summary>
    [JsonIgnore]
    public bool BlocksSeatsForOthers => RepeatOf is null && IsShownAsSeated;

    /// <summary>True if the registrant is informed that they have seats.</summary>
    [JsonIgnore]
    public bool IsShownAsSeated =>
        State is RegistrationState.Registered or RegistrationState.Offered or RegistrationState.Attended;

    /// <summary>True if it is in the order of the waiting list.</summary>
    [JsonIgnore]
    public bool IsWaiting => RepeatOf is null && State == RegistrationState.Waitlisted;

    /// <summary>True until the registration is cancelled or the registrant has attended.</summary>
    [JsonIgnore]
    public bool IsNeitherCancelledNorAttended =>
        State is not (RegistrationState.Cancelled or RegistrationState.Attended);

    /// <summary>
    /// False for a repeated sign-up whose person is notified of changes through the first registration.
    /// </summary>
    [JsonIgnore]
    public bool GetsChangeNotices => RepeatOf is null || IsConcealed;

    /// <summary>True if the registrant has a seat or waits for one, on the days that remain.</summary>
    [JsonIgnore]
    public bool IsSeatedOrWaiting => RepeatOf is null && State != RegistrationState.Cancelled;

    [JsonIgnore]
    public bool LeftAfterAttending =>
        RepeatOf is null && State == RegistrationState.Cancelled && Days is { IsEmpty: false };

    /// <summary>
    /// The first registration that seems to be the same person's. Only organisers learn of it, and it decides nothing.
    /// </summary>
    public RegistrationId? DuplicateOf { get; init; }

    public ParticipantChanges? Changed { get; init; }

    /// <summary>In that state, with no offer or choice left to answer.</summary>
    public Registration SettledAs(RegistrationState state) =>
        this with
        {
            State = state,
            OfferUntil = null,
            ChooseUntil = null,
        };
}
