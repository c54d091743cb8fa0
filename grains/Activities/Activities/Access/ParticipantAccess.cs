using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities.Access;

/// <summary>How much a caller sees of the person behind a registration.</summary>
internal enum ParticipantDetailVisibility
{
    None,

    /// <summary>What the caller's organisation sent, as far as nobody has changed it since.</summary>
    AsSent,
    Name,
    All,
}

/// <summary>What a caller has to do with one registration, as looked up outside the event log.</summary>
/// <param name="IsWithinScopes">The caller's key may read registrations, or has made this one.</param>
/// <param name="IsSentByCaller">The caller's organisation registered the person with an external id.</param>
/// <param name="RegisteredBeforeCallerJoined">
/// The person registered before the caller's centre became an organiser.
/// </param>
internal readonly record struct CallerRelationToRegistration(
    bool IsWithinScopes,
    bool IsSentByCaller,
    bool RegisteredBeforeCallerJoined
);

/// <summary>
/// Who sees what of an activity's participants (docs/privacy/access.md). Pure. A property named …Refusal or a method
/// named Check… returns why the caller is refused, or null.
/// </summary>
internal readonly struct ParticipantAccess(Activity activity, Caller by)
{
    public bool IsOrganiser => activity.CheckIsOrganiser(by) is null;

    public bool CanReadParticipants => CanReadParticipantsOf(by, activity.OwnerAndAcceptedCentres);

    /// <summary>True for a partner that co-organises, such as a municipality. It knows only whom it sent.</summary>
    public bool ListsOnlyOwnEntries => !IsOrganiser && activity.IsCoOrganiser(by) && SeeNamesRefusal is null;

    /// <summary>The caller's centre, if people can have registered before it became an organiser.</summary>
    public OrganisationId? CallerCentreIfJoinedLater =>
        by.IsOperator || by.Organisation == activity.Owner ? null : by.Organisation;

    /// <summary>Whatever shows who comes needs a recent sign-in, because telephones get lost.</summary>
    public Refusal? SeeNamesRefusal => activity.CheckVisible(by) ?? CheckRecentSignIn(by);

    public Refusal? ListParticipantsRefusal => SeeNamesRefusal ?? CheckIsOrganiser(ActivityRefusals.ListOfOthers);

    public Refusal? WaitlistHistoryRefusal =>
        activity.CheckVisible(by) ?? CheckIsOrganiser(ActivityRefusals.ListOfOthers);

    /// <summary>For what organisers do without seeing a name, such as counting where people come from.</summary>
    public Refusal? OrganiserActionRefusal => activity.CheckVisible(by) ?? CheckIsOrganiser(ActivityRefusals.ForOthers);

    public Refusal? OwnRegistrationRefusal =>
        activity.CheckVisible(by) ?? (by.Person is null ? ActivityRefusals.NeedsAPerson : null);

    /// <summary>For registering people by name. Partners that co-organise register their own.</summary>
    public Refusal? RegisterByNameRefusal =>
        SeeNamesRefusal ?? (activity.IsCoOrganiser(by) ? null : OrganiserActionRefusal);

    /// <summary>The messages that were sent while the caller's centre was an organiser.</summary>
    public ImmutableArray<SentMessage> ReadableSentMessages =>
        CanReadParticipants && SeeNamesRefusal is null ? [.. activity.Messages.All.Where(IsReaderOf)] : [];

    public static Refusal? CheckRecentSignIn(Caller by) => by.IsOldSession ? ActivityRefusals.SignInAgain : null;

    /// <summary>True for editors of the organisers, unless their key's scopes hide participants.</summary>
    public static bool CanReadParticipantsOf(Caller by, IEnumerable<OrganisationId> organisers) =>
        by.MayReadRegistrations() && organisers.Any(by.MayEditFor);

    /// <summary>True if the caller may read and cancel somebody else's registration.</summary>
    public bool CanManageSeat(CallerRelationToRegistration relation) =>
        relation.IsWithinScopes && (IsOrganiser || IsCoOrganiserThatSentParticipant(relation));

    /// <summary>For correcting and erasing somebody else's details.</summary>
    public Refusal? CheckCanEditDetails(RegistrationId id, CallerRelationToRegistration relation)
    {
        if (relation.IsWithinScopes && IsCoOrganiserThatSentParticipant(relation))
        {
            return null;
        }

        if (!IsOrganiser)
        {
            return OrganiserActionRefusal;
        }

        if (!relation.IsWithinScopes || activity.Seats.FindRegistration(id) is null)
        {
            return ActivityRefusals.NoRegistration;
        }

        return relation.RegisteredBeforeCallerJoined ? ActivityRefusals.FromBefore : null;
    }

    /// <summary>What a caller sees who may read the registration.</summary>
    public ParticipantDetailVisibility VisibleDetailsFor(CallerRelationToRegistration relation, DateTimeOffset now)
    {
        if (CanReadParticipants)
        {
            return VisibleDetailsInList(relation.RegisteredBeforeCallerJoined, now);
        }

        return IsCoOrganiserThatSentParticipant(relation)
            ? ParticipantDetailVisibility.AsSent
            : ParticipantDetailVisibility.None;
    }

    /// <summary>
    /// What an organiser sees. People read on the form who sees their details. A centre that joined later sees their
    /// names from the day of the activity on, to receive them, and never the rest.
    /// </summary>
    public ParticipantDetailVisibility VisibleDetailsInList(bool isFromBefore, DateTimeOffset now)
    {
        if (!isFromBefore)
        {
            return ParticipantDetailVisibility.All;
        }

        var hasDayCome = Oslo.DayOf(now) >= Oslo.DayOf(ActivityRows.SortDate(activity.Times));
        return hasDayCome && activity.HaltState == ActivityHaltState.None
            ? ParticipantDetailVisibility.Name
            : ParticipantDetailVisibility.None;
    }

    /// <summary>False for partners, keys that only write and seat links. They know only what was sent.</summary>
    public bool SeesCorrectedDetails(Registrant registrant) =>
        CanReadParticipants || registrant.LinkKindHeldBy(by) == PrivateLinkKind.Own;

    /// <summary>A registration with nothing about the person but <paramref name="sentDetails"/>.</summary>
    public RegistrationView WithOnlySentDetails(RegistrantDetails? sentDetails, RegistrationView view) =>
        view with
        {
            Details = sentDetails,
            Organisation = by.MayReadRegistrations() ? view.Organisation : null,
        };

    private bool IsReaderOf(SentMessage message) => message.Readers.Any(by.MayEditFor);

    private bool IsCoOrganiserThatSentParticipant(CallerRelationToRegistration relation) =>
        relation.IsSentByCaller && activity.IsCoOrganiser(by);

    /// <summary>
    /// Refuses callers who are not editors of an organiser. Staff of an organiser are informed instead that their key
    /// only reads.
    /// </summary>
    private Refusal? CheckIsOrganiser(Refusal forOutsiders)
    {
        var refusal = activity.CheckIsOrganiser(by);
        return refusal is null || refusal == CommonRefusals.NotAnEditor ? refusal : forOutsiders;
    }
}
