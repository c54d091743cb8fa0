using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Planning: the proposal, and the phases up to the sign-up.</summary>
internal sealed partial record Activity
{
    /// <summary>
    /// The first rules of a proposal or an edit. They also refuse a repeated command, so they precede the decision.
    /// </summary>
    public static Refusal? CheckPictureAndOfferingExist(ActivityReferenceLookups references) =>
        references switch
        {
            { IsPictureMissing: true } => ActivityRefusals.NoSuchPicture,
            { IsOfferingMissing: true } => ActivityRefusals.NoSuchOffering,
            _ => null,
        };

    /// <summary>
    /// Creates the activity. <see cref="CheckPictureAndOfferingExist"/> comes before, and
    /// <see cref="OrganiserCommandChecks"/> after.
    /// </summary>
    public Decision<ActivityEvent> Propose(Caller by, NewActivity activity, ActivityContext context, DateTimeOffset now)
    {
        if (CheckProposer(by, activity, context) is { } refusal)
        {
            return refusal;
        }

        var profile = ActivityProfileFields.All.KeepOmitted(activity.Profile, stored: null);
        var (facts, factsRefusal) = ActivityInputValidation.ParseFacts(profile, activity.Time, activity.Programme);
        if (facts is null)
        {
            return factsRefusal!;
        }

        var (seats, seatsRefusal) = ActivityInputValidation.ParseSeats(activity.Pools);
        if (seats is null)
        {
            return seatsRefusal!;
        }

        var (meeting, meetingRefusal) = ActivityInputValidation.ParseMeetingLink(activity.Meeting, was: null);
        var invalid = meetingRefusal
            ?? ActivityInputValidation.Check(
                seats,
                activity.Format,
                [activity.Owner, .. activity.Organisers],
                facts.Times
            )
            ?? ActivityInputValidation.Check(activity.Rules)
            ?? ActivityInputValidation.Check(activity.CertificateAfter, facts)
            ?? ActivityInputValidation.CheckSingleLine(activity.Welcome);
        if (invalid is not null)
        {
            return invalid;
        }

        facts = facts with
        {
            Meeting = meeting,
            IsUnlisted = activity.IsUnlisted,
            CertificateAfter = activity.CertificateAfter,
            Welcome = activity.Welcome,
            SignUpUntil = activity.SignUpUntil,
        };
        ActivityProposed proposed = new(
            activity.Owner,
            facts,
            activity.Format,
            seats,
            activity.Rules,
            now,
            context.IsOwnerMemberOrganisation ? true : null
        );
        Decision<ActivityEvent> decision = proposed;
        if (!activity.Organisers.IsEmpty)
        {
            decision = decision.Then(_ => new OrganisersInvited([.. activity.Organisers.Distinct()]));
        }

        decision = decision
            .WithFallbackRefusal(CheckTextLimits(facts))
            .Then(events => With(events).AdvancePhase(by, activity.Then, now))
            .WithFallbackRefusal(CheckVenueExists(context.IsVenueMissing))
            .Then(events => InviteMembers(events, activity.InviteMembers, context));
        return context.PictureAltTextChange.ValidateAndAddToDecision(decision, now);
    }

    public static Refusal? CheckVenueExists(bool isMissing) => isMissing ? ActivityRefusals.NoSuchHouse : null;

    private Refusal? CheckProposer(Caller by, NewActivity activity, ActivityContext context)
    {
        if (Phase != ActivityPhase.Unknown)
        {
            return CheckVisible(by) ?? ActivityRefusals.Exists;
        }

        if (!by.MayEditFor(activity.Owner))
        {
            return by.Organisation == activity.Owner ? CommonRefusals.NotAnEditor : ActivityRefusals.NotTheOwner;
        }

        if (activity.Organisers.Contains(activity.Owner))
        {
            return ActivityRefusals.OwnerInvited;
        }

        return context.CheckNamedEntitiesExist()
            ?? Commission
                .Of(activity.Profile)
                .CheckSeesNoNames(OrganiserList, [activity.Owner, .. activity.Organisers]);
    }

    /// <summary>Follows the events of a proposal or an edit, which has checked the caller.</summary>
    private Decision<ActivityEvent> InviteMembers(
        ImmutableArray<ActivityEvent> events,
        ImmutableArray<OrganisationId> invited,
        ActivityContext context
    ) =>
        invited.IsEmpty
            ? Decision.AlreadySo
            : With(events).OrganiserList.InviteMembers(invited, context.NamedMemberOrganisations);

    /// <summary>
    /// Confirms the activity. An update announces it, unless <paramref name="isQuiet"/> is set, it is unlisted, or the
    /// caller may not publish updates.
    /// </summary>
    public Decision<ActivityEvent> ConfirmAndPublish(
        Caller by,
        long? basedOn,
        DateTimeOffset now,
        bool isQuiet = false
    ) =>
        (CheckIsOrganiser(by) ?? CheckRevision(basedOn), Phase, HaltState) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, not ActivityPhase.Proposed, _) => ActivityRefusals.NotProposed,
            (_, _, not ActivityHaltState.None) => ActivityRefusals.IsHalted,
            _ when Times.Starts is null && !Schedule.IsPast(now) && !Schedule.HasDaysWithoutHours =>
                ActivityRefusals.NeedsTimes,
            _ => new ActivityConfirmed(now) { IsQuiet = isQuiet || Facts!.IsUnlisted || !by.MayPublishUpdates() },
        };

    public Decision<ActivityEvent> OpenRegistration(Caller by, long? basedOn, DateTimeOffset now) =>
        (CheckIsOrganiser(by) ?? CheckRevision(basedOn), Phase, HaltState) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, ActivityPhase.Proposed, _) => ActivityRefusals.NotConfirmed,
            (_, not (ActivityPhase.Confirmed or ActivityPhase.Open), _) => ActivityRefusals.IsOver,
            (_, _, not ActivityHaltState.None) => ActivityRefusals.IsHalted,
            (_, ActivityPhase.Open, _) => Decision.AlreadySo,
            _ when Times.Starts is null => ActivityRefusals.NeedsTimes,
            _ when Schedule.NextDayStart(now) is null => ActivityRefusals.AlreadyBegun,
            _ => new RegistrationOpened(now),
        };

    private Decision<ActivityEvent> AdvancePhase(Caller by, ActivityStep step, DateTimeOffset now) =>
        (step, Phase) switch
        {
            (not ActivityStep.None, ActivityPhase.Proposed) => ConfirmAndPublish(by, basedOn: null, now)
                .Then(events => With(events).AdvancePhase(by, step, now)),
            (ActivityStep.Open, _) => OpenRegistration(by, basedOn: null, now),
            (ActivityStep.Publish, _) when ShouldOpenRegistrationOnPublish(now) => OpenRegistration(
                by,
                basedOn: null,
                now
            ),
            _ => Decision.AlreadySo,
        };

    private bool ShouldOpenRegistrationOnPublish(DateTimeOffset now)
    {
        var isSignUpHere = Facts!.Profile is { Access: null or OfferingAccess.SignUp, SignUpUrl: null };
        return isSignUpHere && Times.Starts is not null && Schedule.NextDayStart(now) is not null;
    }

    [JsonIgnore]
    public PlannedSeats CurrentSeatPlan => new(Seats.Physical?.Plan, Seats.Digital?.Plan, SeatsReservedUntil);

    /// <summary>
    /// The centres with a share of seats, also those that are no longer organisers: an existing share must not block
    /// other changes.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> CentresWithShares =>
        new[] { Seats.Physical, Seats.Digital }
            .OfType<SeatPool>()
            .SelectMany(it => it.Plan.Shares)
            .Select(it => it.Centre);

    public Refusal? CheckRevision(long? basedOn) =>
        basedOn is { } revision && revision != Revision ? ActivityRefusals.StaleRevision(Revision) : null;

    public Activity With(IEnumerable<ActivityEvent> events) => events.Aggregate(this, (it, change) => it.With(change));
}
