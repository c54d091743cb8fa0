using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Planning: proposal, consent of the organisers, and the phases up to the report.</summary>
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

    private static Refusal? CheckVenueExists(bool isMissing) => isMissing ? ActivityRefusals.NoSuchHouse : null;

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
            ?? CheckCommissionerSeesNoNames(activity.Profile, [activity.Owner, .. activity.Organisers]);
    }

    /// <summary>
    /// Accepts the invitation to co-organise, also after declining it. A centre that withdrew from a public activity
    /// must be invited again first. For an organiser it means that it has seen a change of format or schedule, and
    /// stays.
    /// </summary>
    public Decision<ActivityEvent> AcceptCoOrganising(Caller by, OrganisationId centre) =>
        CheckCanAnswer(by, centre) switch
        {
            { } refusal => refusal,
            _ when ChangeUnreadBy.Contains(centre) && PubliclyShownOrganisers.Contains(centre) => new ReshapingSeen(
                centre
            ),
            _ => OrganiserList.AcceptInvitation(centre),
        };

    /// <summary>
    /// Records that an organiser has seen a change of format or schedule, unless there is a newer revision.
    /// </summary>
    public Decision<ActivityEvent> AcknowledgeReshape(Caller by, OrganisationId centre, long revision) =>
        CheckCanAnswer(by, centre) switch
        {
            { } refusal => refusal,
            _ when revision == Revision && ChangeUnreadBy.Contains(centre) => new ReshapingSeen(centre),
            _ when revision == Revision && centre == Owner && HasUnreadNetworkRemoval => new RemovalSeen(),
            _ => Decision.AlreadySo,
        };

    /// <summary>Declines the invitation, or withdraws from an activity that the centre had accepted.</summary>
    public Decision<ActivityEvent> DeclineOrWithdraw(Caller by, OrganisationId centre) =>
        CheckCanAnswer(by, centre) ?? OrganiserList.DeclineOrWithdraw(centre, hasDoorLink: DoorLinkKey is not null);

    /// <summary>Accepts or declines in all of an organisation's roles: as organiser, partner and host.</summary>
    public Decision<ActivityEvent> AnswerInAllRoles(
        Caller by,
        OrganisationId organisation,
        bool agrees,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        var hasNoInvitation = ConsentOf(organisation) is null or ConsentState.Withdrawn;
        if (hasNoInvitation && Mentions.IsNamedOrFormerHost(organisation, MentionedOrganisations))
        {
            return AnswerAsPartnerOrHost(by, organisation, agrees, now);
        }

        var answer = agrees ? AcceptCoOrganising(by, organisation) : DeclineOrWithdraw(by, organisation);
        return OrganiserList.ConvertToMemberAnswerEvent(answer, organisation, now).Then(AsPartnerOrHost);

        Decision<ActivityEvent> AsPartnerOrHost(ImmutableArray<ActivityEvent> events)
        {
            MentionAnswered mention = new(organisation, agrees, now);
            var after = With(events);
            var isPartner = after.OrganiserList.Partners.Any(it => it.Id == organisation);
            var isHost = after.With(mention).ToPlacedActivity(venues).DisplayedPlace.House == organisation;
            var isNew = !Mentions.HasGivenSameAnswer(organisation, agrees);
            return isNew && (agrees || isPartner || isHost) ? mention : Decision.AlreadySo;
        }
    }

    /// <summary>Accepts or declines being named as partner or host.</summary>
    public Decision<ActivityEvent> AnswerAsPartnerOrHost(
        Caller by,
        OrganisationId organisation,
        bool agrees,
        DateTimeOffset now
    ) =>
        (CheckVisible(by) ?? CheckIsEditorOf(by, organisation)) switch
        {
            { } refusal => refusal,
            _ when !Mentions.IsNamedOrFormerHost(organisation, MentionedOrganisations) => ActivityRefusals.NotInvited,
            _ when Mentions.HasGivenSameAnswer(organisation, agrees) => Decision.AlreadySo,
            _ => new MentionAnswered(organisation, agrees, now),
        };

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
    public Decision<ActivityEvent> Confirm(Caller by, long? basedOn, DateTimeOffset now, bool isQuiet = false) =>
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

    public Decision<ActivityEvent> MarkAsHeld(
        Caller by,
        long? basedOn,
        DateTimeOffset now,
        HeadCount? counted = null,
        bool asksParticipants = false
    ) =>
        (CheckIsOrganiser(by) ?? CheckRevision(basedOn), Phase, HaltState) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, ActivityPhase.Proposed, _) => ActivityRefusals.NotConfirmed,
            (_, ActivityPhase.Held or ActivityPhase.Reported, _) when counted is null || counted == HeadCount =>
                Decision.AlreadySo,
            (_, < ActivityPhase.Held, not ActivityHaltState.None) => ActivityRefusals.IsHalted,
            (_, < ActivityPhase.Held, _) when !Schedule.HasBegun(now) => ActivityRefusals.NotYetOver,
            _ when (counted?.Physical is not null && Seats.Physical is null)
                    || (counted?.Digital is not null && Seats.Digital is null) => ActivityRefusals.NoSuchMode,
            (_, < ActivityPhase.Held, _) when Schedule.NextDayStart(now) is not null => counted is null
                ? Decision.AlreadySo
                : Count(counted, now),
            _ when HeadCounts.CheckCoversTicks(this, counted, day: null) is { } tooLow => tooLow,
            _ => new ActivityHeld(now) { Counted = counted, AsksParticipants = asksParticipants },
        };

    public Decision<ActivityEvent> MarkAsReported(Caller by, long? basedOn, DateTimeOffset now) =>
        (CheckIsOrganiser(by) ?? CheckRevision(basedOn), Phase) switch
        {
            ({ } refusal, _) => refusal,
            (_, ActivityPhase.Reported) => Decision.AlreadySo,
            (_, not ActivityPhase.Held) => ActivityRefusals.NotHeld,
            _ => new ActivityReported(now),
        };

    /// <inheritdoc cref="IActivityReporting.SaveReport"/>
    public Decision<ActivityEvent> SaveReport(Caller by, ReportStep report, DateTimeOffset now)
    {
        var refusal = CheckIsOrganiser(by) ?? CheckRevision(report.BasedOn);
        if (refusal is not null)
        {
            return refusal;
        }

        var isUncounted = report.Counted is { Physical: null, Digital: null } && HeadCount is null;
        var counted = isUncounted ? null : report.Counted;
        var wasHeld = Phase >= ActivityPhase.Held;
        var hasEnded = wasHeld || (IsGoingAhead && Schedule.IsPast(now));

        // A draft must not end a running activity, which would tell the public that it is over.
        if (!hasEnded && report is { EndsActivity: false, Publishes: false })
        {
            return counted == HeadCount ? Decision.AlreadySo : ActivityRefusals.CountNeedsTheEnd;
        }

        // A corrected count must not open an evaluation long afterwards.
        return MarkAsHeld(by, basedOn: null, now, counted, asksParticipants: !wasHeld)
            .Then(events =>
                report.Publishes ? With(events).MarkAsReported(by, basedOn: null, now) : Decision.AlreadySo
            );
    }

    /// <summary>
    /// Withdraws closed co-organisers before the events of a decision, so that they never see who signs up.
    /// </summary>
    public Decision<ActivityEvent> WithdrawClosedOrganisers(
        Decision<ActivityEvent> decision,
        ImmutableArray<OrganisationId> closed
    )
    {
        if (decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var withdrawals = CoOrganiserConsents
            .AcceptedIds.Intersect(closed)
            .SelectMany(it => DeclineOrWithdraw(Caller.System, it).Events);
        return decision with { Events = [.. withdrawals, .. decision.Events] };
    }

    /// <summary>
    /// The organisations that begin or join something with an event. A partner that gets another role joins anew.
    /// </summary>
    public IEnumerable<OrganisationId> OrganisationsJoining(ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => proposed
                .Facts.Profile.Partners.Select(partner => partner.Id)
                .Append(proposed.Owner),
            ActivityChanged changed => changed
                .Facts.Profile.Partners.Except(Facts!.Profile.Partners)
                .Select(partner => partner.Id),
            OrganisersInvited invited => invited.Centres,
            OrganiserAccepted accepted => [accepted.Centre],
            ActivityConfirmed
            or RegistrationOpened
            or ActivityReshaped { To: not (ActivityShape.Cancelled or ActivityShape.Postponed) } => [Owner],
            _ => [],
        };

    private Decision<ActivityEvent> Count(HeadCount counted, DateTimeOffset now)
    {
        ActivityCounted count = new(counted, DayToRecordAttendance(day: null, now) ?? Oslo.DayOf(now), now);
        if (HeadCounts.CheckCoversTicks(this, counted, count.Day) is { } tooLow)
        {
            return tooLow;
        }

        var isKnown = counted == HeadCount && With(count).CountedDays.SequenceEqual(CountedDays);
        return isKnown ? Decision.AlreadySo : count;
    }

    private Decision<ActivityEvent> AdvancePhase(Caller by, ActivityStep step, DateTimeOffset now) =>
        (step, Phase) switch
        {
            (not ActivityStep.None, ActivityPhase.Proposed) => Confirm(by, basedOn: null, now)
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

    private PlannedSeats CurrentSeatPlan => new(Seats.Physical?.Plan, Seats.Digital?.Plan, SeatsReservedUntil);

    /// <summary>
    /// The centres with a share of seats, also those that are no longer organisers: an existing share must not block
    /// other changes.
    /// </summary>
    private IEnumerable<OrganisationId> CentresWithShares =>
        new[] { Seats.Physical, Seats.Digital }
            .OfType<SeatPool>()
            .SelectMany(it => it.Plan.Shares)
            .Select(it => it.Centre);

    private ConsentState? ConsentOf(OrganisationId centre) => OrganiserList.ConsentOf(centre);

    /// <summary>Agreeing to be a host or a partner does not take that back.</summary>
    private bool HasDeclinedToOrganise(OrganisationId organisation) =>
        ConsentOf(organisation) is ConsentState.Declined or ConsentState.Withdrawn;

    private Refusal? CheckRevision(long? basedOn) =>
        basedOn is { } revision && revision != Revision ? ActivityRefusals.StaleRevision(Revision) : null;

    /// <summary>
    /// An invited centre may answer again, also after it declined and can no longer see the activity. A removed one
    /// may not, because the result would show it the draft.
    /// </summary>
    private Refusal? CheckCanAnswer(Caller by, OrganisationId centre)
    {
        var wasInvited = ConsentOf(centre) is not null;
        var mayAnswerUnseen = wasInvited && by.MayReadFor(centre) && !OrganiserList.RemovedIds.Contains(centre);
        return (mayAnswerUnseen ? null : CheckVisible(by))
            ?? CheckIsEditorOf(by, centre)
            ?? (wasInvited ? null : ActivityRefusals.NotInvited);
    }

    private static Refusal? CheckIsEditorOf(Caller by, OrganisationId organisation)
    {
        if (by.Organisation != organisation && !by.IsOperator)
        {
            return ActivityRefusals.NotYourCentre;
        }

        return by.MayEditFor(organisation) ? null : CommonRefusals.NotAnEditor;
    }

    public Activity With(IEnumerable<ActivityEvent> events) => events.Aggregate(this, (it, change) => it.With(change));
}
