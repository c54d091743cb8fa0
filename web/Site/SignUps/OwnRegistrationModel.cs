using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Notifications;

namespace NetworkBackend.Web.SignUps;

/// <summary>The model of a participant's own page.</summary>
/// <param name="HasOpenEvaluation">True while the evaluation is open.</param>
/// <param name="HasMinutes">True if there are minutes that they may read.</param>
/// <param name="MailDeliveryTrouble">Whether their e-mails arrived.</param>
public sealed record OwnRegistrationModel(
    ActivityView Activity,
    RegistrationView Registration,
    string PrivateLinkCode,
    bool HasOpenEvaluation,
    bool HasMinutes,
    MailTrouble MailDeliveryTrouble
)
{
    /// <summary>The occurrences of its days in the agenda.</summary>
    public ImmutableArray<Occurrence> Occurrences { get; init; } = [];

    /// <summary>The code in the address of their calendar.</summary>
    public string? CalendarCode { get; init; }

    /// <summary>False if the installation sends no e-mail.</summary>
    public bool CanSendMail { get; init; }

    /// <summary>What they can do with their registration now.</summary>
    public ImmutableArray<RegistrationAction> Actions { get; init; } = [];

    /// <summary>The organisers' messages, newest first.</summary>
    public ImmutableArray<ReceivedMessage> Messages { get; init; } = [];

    /// <summary>False after either they or the organisers have cancelled.</summary>
    public bool IsSignedUp =>
        Registration.State != RegistrationState.Cancelled && Activity.State != ActivityState.Cancelled;

    /// <summary>True if they can evaluate it. A seat is enough, because not all organisers tick people off.</summary>
    public bool CanEvaluate =>
        HasOpenEvaluation && (Registration.State == RegistrationState.Registered || Registration.HasAttended);

    /// <summary>
    /// True if it is over and nobody has recorded that they came. Then a seat or a place in the queue means nothing any
    /// more.
    /// </summary>
    public bool IsOverWithoutAttendance(DateTimeOffset now) =>
        Registration.State is not (RegistrationState.Attended or RegistrationState.Cancelled)
        && (
            Activity.State is ActivityState.Held or ActivityState.Reported
            || (Activity.State != ActivityState.Postponed && Activity.Ends <= now)
        );
}
