using NetworkBackend.Activities;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The model of an activity's attendance list.</summary>
/// <param name="Registrations">In order of arrival. The answer to a tick has only that one.</param>
/// <param name="Actions">What the caller can do with each of them.</param>
public sealed record AttendanceListModel(
    ActivityView Activity,
    ImmutableArray<RegistrationView> Registrations,
    ILookup<RegistrationId, RegistrationAction> Actions,
    AttendanceListAddress Address
)
{
    /// <summary>True if somebody who is added now can also be checked in.</summary>
    public bool ChecksInAddedPeople { get; init; }

    /// <summary>False if the installation sends no e-mail.</summary>
    public bool CanSendMail { get; init; }

    /// <summary>The door link for volunteers; null if there is none.</summary>
    public CheckInLink? CheckInLink { get; init; }

    /// <summary>The participant whose seat link was asked for or replaced, with its code; null if none was.</summary>
    public (RegistrationId Of, string Code)? RequestedSeatLink { get; init; }

    /// <summary>Those who may not have an e-mail.</summary>
    public ImmutableDictionary<RegistrationId, UndeliveredMail> UndeliveredMail { get; init; } =
        ImmutableDictionary<RegistrationId, UndeliveredMail>.Empty;

    /// <summary>Why organisers should contact each participant.</summary>
    public ILookup<RegistrationId, FollowUpKind> FollowUps { get; init; } =
        Array.Empty<ParticipantFollowUp>().ToLookup(it => it.Id, it => it.Kind);

    /// <summary>Those whose changed note or answers no organiser has read.</summary>
    public ImmutableArray<RegistrationId> ChangedNeeds { get; init; } = [];

    /// <summary>Those to contact and those whose e-mail has not arrived, with what to tell each.</summary>
    public ImmutableArray<PendingCall> Calls { get; init; } = [];

    /// <summary>The messages to all participants, oldest first.</summary>
    public ImmutableArray<SentMessageView> Messages { get; init; } = [];

    public IEnumerable<RegistrationView> Offered => Registrations.Where(it => it.State == RegistrationState.Offered);

    /// <summary>Participants with a seat or recorded attendance, by name.</summary>
    public IEnumerable<RegistrationView> SeatedOrAttended =>
        Registrations
            .Where(it => it.State is RegistrationState.Registered or RegistrationState.Attended)
            .OrderBy(it => it.Details?.Name, NorwegianOrder.NameComparer);

    public IEnumerable<RegistrationView> WaitingList =>
        Registrations.Where(it => it.State == RegistrationState.Waitlisted);

    /// <summary>Those who do not come after all, as long as anything about them is stored.</summary>
    public IEnumerable<RegistrationView> Cancelled =>
        Registrations
            .Where(it => it.State == RegistrationState.Cancelled)
            .Where(it =>
                it.Details is not null || it.Repeats.Any(repeatedSignUp => repeatedSignUp.LeftOver is not null)
            );

    /// <summary>Those who come or wait, by name.</summary>
    public IEnumerable<RegistrationView> Active => AttendanceSheet.ActiveRegistrations(Registrations);

    /// <summary>How many have not answered since the activity was changed.</summary>
    public int UnansweredChangeCount => Registrations.Count(it => it.ChooseUntil is not null);

    public static bool IsAboutDuplicate(FollowUpKind kind) => kind is FollowUpKind.Duplicate or FollowUpKind.Converted;

    public ImmutableArray<FollowUpKind> FollowUpsOf(RegistrationView registration) => [.. FollowUps[registration.Id]];

    public bool Allows(RegistrationAction action, RegistrationView registration) =>
        Actions[registration.Id].Contains(action);

    /// <summary>True if somebody is ticked off, on that day if there are several.</summary>
    public bool IsCheckedIn(RegistrationView registration) =>
        registration.State == RegistrationState.Attended
        && (Address.Day is not { } day || (!registration.Days.IsDefault && registration.Days.Contains(day)));

    public MailTrouble MailTroubleOf(RegistrationView registration) =>
        UndeliveredMail.GetValueOrDefault(registration.Id)?.Trouble ?? MailTrouble.None;

    public bool NeedsCallAboutMail(RegistrationView registration) =>
        UndeliveredMail.GetValueOrDefault(registration.Id) is { IsFollowedUp: false };

    /// <summary>True if somebody may not know of their offer, also while its e-mail is only delayed.</summary>
    public bool IsUntoldOffer(RegistrationView registration) =>
        registration.State == RegistrationState.Offered
        && (registration.IsOfferUnreached || MailTroubleOf(registration) != MailTrouble.None);

    /// <summary>True if the caller has no working address for somebody whose details they may see.</summary>
    public bool LacksEmail(RegistrationView registration) =>
        !registration.IsFromBefore
        && (registration.Details?.Email is null || MailTroubleOf(registration) == MailTrouble.Failed);
}
