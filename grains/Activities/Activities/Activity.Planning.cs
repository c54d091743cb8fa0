using System.Collections.Immutable;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Planning: proposal, consent of the organisers, and the phases up to the report.</summary>
internal sealed partial record Activity
{
    /// <summary>The first rules of a proposal or an edit. They also refuse a repeated command, so they precede the decision.</summary>
    public static Refusal? CheckReferences(ActivityReferences references) =>
        references switch
        {
            { IsPictureMissing: true } => ActivityRefusals.NoSuchPicture,
            { IsOfferingMissing: true } => ActivityRefusals.NoSuchOffering,
            _ => null,
        };

    /// <summary>Creates the activity. <see cref="CheckReferences"/> comes before, and <see cref="CommandChecks"/> after.</summary>
    public Decision<ActivityEvent> Propose(Caller by, NewActivity activity, ActivityContext context, DateTimeOffset now)
    {
        if (CheckProposer(by, activity, context) is { } refusal)
        {
            return refusal;
        }

        var profile = ActivityProfileFields.All.KeepOmitted(activity.Profile, stored: null);
        var (facts, factsRefusal) = ActivityDraft.FactsOf(profile, activity.Time, activity.Programme);
        if (facts is null)
        {
            return factsRefusal!;
        }

        var (seats, seatsRefusal) = ActivityDraft.SeatsOf(activity.Pools);
        if (seats is null)
        {
            return seatsRefusal!;
        }

        var (meeting, meetingRefusal) = ActivityDraft.MeetingOf(activity.Meeting, was: null);
        var invalid = meetingRefusal
            ?? ActivityDraft.Check(seats, activity.Format, [activity.Owner, .. activity.Organisers], facts.Times)
            ?? ActivityDraft.Check(activity.Rules)
            ?? ActivityDraft.Check(activity.CertificateAfter, facts)
            ?? ActivityDraft.CheckLine(activity.Welcome);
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
            context.IsOfMember ? true : null
        );
        Decision<ActivityEvent> decision = proposed;
        if (!activity.Organisers.IsEmpty)
        {
            decision = decision.Then(_ => new OrganisersInvited([.. activity.Organisers.Distinct()]));
        }

        decision = decision
            .UnlessRefused(CheckLimits(facts))
            .Then(events => With(events).Advance(by, activity.Then, now))
            .UnlessRefused(CheckHouse(context.IsHouseMissing))
            .Then(events => InviteMembers(events, activity.InviteMembers, context));
        return context.PictureAlt.AddTo(decision, now);
    }

    private static Refusal? CheckHouse(bool isMissing) => isMissing ? ActivityRefusals.NoSuchHouse : null;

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

        return context.Check() ?? ShowsNamesToService(activity.Profile, [activity.Owner, .. activity.Organisers]);
    }

    /// <summary>
    /// Accepts the invitation to co-organise, also after declining it. A centre that withdrew from a public activity must be invited again first. For an
    /// organiser it means that it has seen a change of format or schedule, and stays.
    /// </summary>
    public Decision<ActivityEvent> Accept(Caller by, OrganisationId centre) =>
        ForAnswering(by, centre) switch
        {
            { } refusal => refusal,
            _ when Unaware.Contains(centre) && NamedOrganisers.Contains(centre) => new ReshapingSeen(centre),
            _ => OrganiserList.Accept(centre),
        };

    /// <summary>Records that an organiser has seen a change of format or schedule, unless there is a newer revision.</summary>
    public Decision<ActivityEvent> Acknowledge(Caller by, OrganisationId centre, long revision) =>
        ForAnswering(by, centre) switch
        {
            { } refusal => refusal,
            _ when revision == Revision && Unaware.Contains(centre) => new ReshapingSeen(centre),
            _ when revision == Revision && centre == Owner && HasUnreadRemoval => new RemovalSeen(),
            _ => Decision.AlreadySo,
        };

    /// <summary>Declines the invitation, or withdraws from an activity that the centre had accepted.</summary>
    public Decision<ActivityEvent> Leave(Caller by, OrganisationId centre) =>
        ForAnswering(by, centre) ?? OrganiserList.Leave(centre, hasDoorLink: Door is not null);

    /// <summary>Says yes or no in all of an organisation's roles: as organiser, partner and host.</summary>
    public Decision<ActivityEvent> Answer(
        Caller by,
        OrganisationId organisation,
        bool agrees,
        VenueLookup houses,
        DateTimeOffset now
    )
    {
        var hasNoInvitation = ConsentOf(organisation) is null or ConsentState.Withdrawn;
        if (hasNoInvitation && Mentions.MayAnswer(organisation, Mentioned))
        {
            return AnswerMention(by, organisation, agrees, now);
        }

        var answer = agrees ? Accept(by, organisation) : Leave(by, organisation);
        return OrganiserList.AsMember(answer, organisation, now).Then(AsPartnerOrHost);

        Decision<ActivityEvent> AsPartnerOrHost(ImmutableArray<ActivityEvent> events)
        {
            MentionAnswered mention = new(organisation, agrees, now);
            var after = With(events);
            var isPartner = after.OrganiserList.Partners.Any(it => it.Id == organisation);
            var isHost = after.With(mention).PlacedIn(houses).Place.House == organisation;
            var isNew = !Mentions.HasAnswered(organisation, agrees);
            return isNew && (agrees || isPartner || isHost) ? mention : Decision.AlreadySo;
        }
    }

    /// <summary>The same only as partner and host.</summary>
    public Decision<ActivityEvent> AnswerMention(
        Caller by,
        OrganisationId organisation,
        bool agrees,
        DateTimeOffset now
    ) =>
        (CheckVisible(by) ?? ForEditorsOf(by, organisation)) switch
        {
            { } refusal => refusal,
            _ when !Mentions.MayAnswer(organisation, Mentioned) => ActivityRefusals.NotInvited,
            _ when Mentions.HasAnswered(organisation, agrees) => Decision.AlreadySo,
            _ => new MentionAnswered(organisation, agrees, now),
        };

    /// <summary>Follows the events of a proposal or an edit, which has checked the caller.</summary>
    private Decision<ActivityEvent> InviteMembers(
        ImmutableArray<ActivityEvent> events,
        ImmutableArray<OrganisationId> invited,
        ActivityContext context
    ) => invited.IsEmpty ? Decision.AlreadySo : With(events).OrganiserList.Invite(invited, context.Members);

    /// <summary>
    /// Confirms the activity. An update announces it, unless <paramref name="isQuiet"/> is set, it is unlisted, or the caller may not publish updates.
    /// </summary>
    public Decision<ActivityEvent> Confirm(Caller by, long? basedOn, DateTimeOffset now, bool isQuiet = false) =>
        (ForOrganisers(by) ?? Stale(basedOn), Phase, Halt) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, not ActivityPhase.Proposed, _) => ActivityRefusals.NotProposed,
            (_, _, not ActivityHalt.None) => ActivityRefusals.IsHalted,
            _ when Times.Starts is null && !Schedule.IsPast(now) && !Schedule.HasDays => ActivityRefusals.NeedsTimes,
            _ => new ActivityConfirmed(now) { IsQuiet = isQuiet || Facts!.IsUnlisted || !by.MayPublishUpdates() },
        };

    public Decision<ActivityEvent> Open(Caller by, long? basedOn, DateTimeOffset now) =>
        (ForOrganisers(by) ?? Stale(basedOn), Phase, Halt) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, ActivityPhase.Proposed, _) => ActivityRefusals.NotConfirmed,
            (_, not (ActivityPhase.Confirmed or ActivityPhase.Open), _) => ActivityRefusals.IsOver,
            (_, _, not ActivityHalt.None) => ActivityRefusals.IsHalted,
            (_, ActivityPhase.Open, _) => Decision.AlreadySo,
            _ when Times.Starts is null => ActivityRefusals.NeedsTimes,
            _ when Schedule.NextStart(now) is null => ActivityRefusals.AlreadyBegun,
            _ => new RegistrationOpened(now),
        };

    public Decision<ActivityEvent> Hold(
        Caller by,
        long? basedOn,
        DateTimeOffset now,
        HeadCount? counted = null,
        bool asksParticipants = false
    ) =>
        (ForOrganisers(by) ?? Stale(basedOn), Phase, Halt) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, ActivityPhase.Proposed, _) => ActivityRefusals.NotConfirmed,
            (_, ActivityPhase.Held or ActivityPhase.Reported, _) when counted is null || counted == Counted =>
                Decision.AlreadySo,
            (_, < ActivityPhase.Held, not ActivityHalt.None) => ActivityRefusals.IsHalted,
            (_, < ActivityPhase.Held, _) when !Schedule.HasBegun(now) => ActivityRefusals.NotYetOver,
            _ when (counted?.Physical is not null && Seats.Physical is null)
                    || (counted?.Digital is not null && Seats.Digital is null) => ActivityRefusals.NoSuchMode,
            (_, < ActivityPhase.Held, _) when Schedule.NextStart(now) is not null => counted is null
                ? Decision.AlreadySo
                : Count(counted, now),
            _ => new ActivityHeld(now) { Counted = counted, AsksParticipants = asksParticipants },
        };

    public Decision<ActivityEvent> Report(Caller by, long? basedOn, DateTimeOffset now) =>
        (ForOrganisers(by) ?? Stale(basedOn), Phase) switch
        {
            ({ } refusal, _) => refusal,
            (_, ActivityPhase.Reported) => Decision.AlreadySo,
            (_, not ActivityPhase.Held) => ActivityRefusals.NotHeld,
            _ => new ActivityReported(now),
        };

    /// <summary>Withdraws closed co-organisers before the events of a decision, so that they never see who signs up.</summary>
    public Decision<ActivityEvent> WithoutClosed(
        Decision<ActivityEvent> decision,
        ImmutableArray<OrganisationId> closed
    )
    {
        if (decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var withdrawals = Others.Accepted.Intersect(closed).SelectMany(it => Leave(Caller.System, it).Events);
        return decision with { Events = [.. withdrawals, .. decision.Events] };
    }

    /// <summary>The organisations that begin or join something with an event. A partner that gets another role joins anew.</summary>
    public IEnumerable<OrganisationId> Joining(ActivityEvent change) =>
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
        ActivityCounted count = new(counted, DayOf(day: null, now) ?? Oslo.DayOf(now), now);
        var isKnown = counted == Counted && With(count).CountedDays.SequenceEqual(CountedDays);
        return isKnown ? Decision.AlreadySo : count;
    }

    private Decision<ActivityEvent> Advance(Caller by, ActivityStep step, DateTimeOffset now) =>
        (step, Phase) switch
        {
            (ActivityStep.Confirm or ActivityStep.Open, ActivityPhase.Proposed) => Confirm(by, basedOn: null, now)
                .Then(events => With(events).Advance(by, step, now)),
            (ActivityStep.Open, _) => Open(by, basedOn: null, now),
            _ => Decision.AlreadySo,
        };

    private PlannedSeats Planned => new(Seats.Physical?.Plan, Seats.Digital?.Plan, SharesUntil);

    /// <summary>The centres with a share of seats, also those that are no longer organisers: an existing share must not block other changes.</summary>
    private IEnumerable<OrganisationId> Sharers =>
        new[] { Seats.Physical, Seats.Digital }.OfType<Pool>().SelectMany(it => it.Plan.Shares).Select(it => it.Centre);

    private ConsentState? ConsentOf(OrganisationId centre) => OrganiserList.ConsentOf(centre);

    private Refusal? Stale(long? basedOn) =>
        basedOn is { } revision && revision != Revision ? ActivityRefusals.Stale(Revision) : null;

    /// <summary>An invited centre may answer again, also after it declined and can no longer see the activity.</summary>
    private Refusal? ForAnswering(Caller by, OrganisationId centre) =>
        (by.MayReadFor(centre) && ConsentOf(centre) is not null ? null : CheckVisible(by))
        ?? ForEditorsOf(by, centre)
        ?? (ConsentOf(centre) is null ? ActivityRefusals.NotInvited : null);

    private static Refusal? ForEditorsOf(Caller by, OrganisationId organisation)
    {
        if (by.Organisation != organisation && !by.IsOperator)
        {
            return ActivityRefusals.NotYourCentre;
        }

        return by.MayEditFor(organisation) ? null : CommonRefusals.NotAnEditor;
    }

    public Activity With(IEnumerable<ActivityEvent> events) => events.Aggregate(this, (it, change) => it.With(change));
}
