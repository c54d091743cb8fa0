using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities.Access;

/// <summary>How much a caller sees of the person behind a registration.</summary>
internal enum VisibleDetails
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
/// <param name="IsFromBefore">The person registered before the caller's centre became an organiser.</param>
internal readonly record struct CallerRelation(bool IsWithinScopes, bool IsSentByCaller, bool IsFromBefore);

/// <summary>
/// Who sees what of an activity's participants (docs/privacy/access.md). Pure. A member named <c>For…</c> returns why
/// the caller is refused, or null.
/// </summary>
internal readonly struct ParticipantAccess(Activity activity, Caller by)
{
    public bool IsOrganiser => activity.ForOrganisers(by) is null;

    public bool ReadsParticipants => Reads(by, activity.Organisers);

    /// <summary>True for a partner that co-organises, such as a municipality. It knows only whom it sent.</summary>
    public bool ListsOnlySent => !IsOrganiser && activity.IsCoOrganiser(by) && ForNames is null;

    /// <summary>The caller's centre, if people can have registered before it became an organiser.</summary>
    public OrganisationId? JoinedCentre => by.IsOperator || by.Organisation == activity.Owner ? null : by.Organisation;

    /// <summary>Whatever shows who comes needs a recent sign-in, because telephones get lost.</summary>
    public Refusal? ForNames => activity.CheckVisible(by) ?? (by.IsOldSession ? ActivityRefusals.SignInAgain : null);

    public Refusal? ForList => ForNames ?? UnlessOrganiser(ActivityRefusals.ListOfOthers);

    public Refusal? ForWaitlistHistory => activity.CheckVisible(by) ?? UnlessOrganiser(ActivityRefusals.ListOfOthers);

    /// <summary>For what organisers do without seeing a name, such as counting where people come from.</summary>
    public Refusal? ForOthers => activity.CheckVisible(by) ?? UnlessOrganiser(ActivityRefusals.ForOthers);

    public Refusal? ForOwn => activity.CheckVisible(by) ?? (by.Person is null ? ActivityRefusals.NeedsAPerson : null);

    /// <summary>For registering people by name. Partners that co-organise register their own.</summary>
    public Refusal? ForEntering => ForNames ?? (activity.IsCoOrganiser(by) ? null : ForOthers);

    /// <summary>True for editors of the organisers, unless their key's scopes hide participants.</summary>
    public static bool Reads(Caller by, IEnumerable<OrganisationId> organisers) =>
        by.MayReadRegistrations() && organisers.Any(by.MayEditFor);

    /// <summary>True if the caller may read and cancel somebody else's registration.</summary>
    public bool ManagesSeat(CallerRelation relation) => relation.IsWithinScopes && (IsOrganiser || IsSender(relation));

    /// <summary>For correcting and erasing somebody else's details.</summary>
    public Refusal? ForDetails(RegistrationId id, CallerRelation relation)
    {
        if (relation.IsWithinScopes && IsSender(relation))
        {
            return null;
        }

        if (!IsOrganiser)
        {
            return ForOthers;
        }

        if (!relation.IsWithinScopes || activity.Seats.Find(id) is null)
        {
            return ActivityRefusals.NoRegistration;
        }

        return relation.IsFromBefore ? ActivityRefusals.FromBefore : null;
    }

    /// <summary>What a caller sees who may read the registration.</summary>
    public VisibleDetails Sees(CallerRelation relation, DateTimeOffset now)
    {
        if (ReadsParticipants)
        {
            return SeesInList(relation.IsFromBefore, now);
        }

        return IsSender(relation) ? VisibleDetails.AsSent : VisibleDetails.None;
    }

    /// <summary>
    /// What an organiser sees. People read on the form who sees their details. A centre that joined later sees their
    /// names from the day of the activity on, to receive them, and never the rest.
    /// </summary>
    public VisibleDetails SeesInList(bool isFromBefore, DateTimeOffset now)
    {
        if (!isFromBefore)
        {
            return VisibleDetails.All;
        }

        var hasDayCome = Oslo.DayOf(now) >= Oslo.DayOf(ActivityRows.Dated(activity.Times));
        return hasDayCome && activity.Halt == ActivityHalt.None ? VisibleDetails.Name : VisibleDetails.None;
    }

    /// <summary>False for partners, keys that only write and seat links. They know only what was sent.</summary>
    public bool SeesCorrections(Registrant who) => ReadsParticipants || who.LinkOf(by) == LinkKind.Own;

    /// <summary>A registration with nothing about the person but <paramref name="sent"/>.</summary>
    public RegistrationView WithOnly(RegistrantDetails? sent, RegistrationView view) =>
        view with
        {
            Details = sent,
            Organisation = by.MayReadRegistrations() ? view.Organisation : null,
        };

    private bool IsSender(CallerRelation relation) => relation.IsSentByCaller && activity.IsCoOrganiser(by);

    /// <summary>Staff of an organiser hear instead that their key only reads.</summary>
    private Refusal? UnlessOrganiser(Refusal forOutsiders)
    {
        var refusal = activity.ForOrganisers(by);
        return refusal is null || refusal == CommonRefusals.NotAnEditor ? refusal : forOutsiders;
    }
}
