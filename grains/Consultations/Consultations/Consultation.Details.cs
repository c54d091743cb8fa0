using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>Registering a consultation, and changing its profile, deadline and plan.</summary>
internal sealed partial record Consultation
{
    private ConsultationDetails Details => new(Profile, Deadline, Rule);

    public Decision<ConsultationEvent> Discover(
        Caller by,
        NewConsultation request,
        ConsultationContext context,
        DateTimeOffset now
    )
    {
        if (State != ConsultationState.Unknown)
        {
            return ConsultationRefusals.Exists;
        }

        var refusal = ForOwner(by, request.Owner) ?? context.CheckCentres();
        if (refusal is not null)
        {
            return refusal;
        }

        if (ConsultationDetails.CheckMoments(request.Deadline, request.HeldAt, request.NotesDue) is { } timeRefusal)
        {
            return timeRefusal;
        }

        var details = DetailsOf(request);
        var invalid = Check(details) ?? CheckTime(by, details.ReadyBy, now) ?? context.CheckNetwork();
        if (invalid is not null)
        {
            return invalid;
        }

        Decision<ConsultationEvent> decision = new ConsultationDiscovered(
            request.Owner,
            details.Profile,
            details.Deadline,
            details.Rule,
            LeftToOperator: details.ReadyBy <= now
        );
        return decision.UnlessClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    /// <param name="basedOn">The revision that the change is based on; null for any.</param>
    public Decision<ConsultationEvent> Change(
        Caller by,
        long? basedOn,
        ConsultationChange change,
        DateTimeOffset now,
        ConsultationContext context
    ) =>
        ChangeDetails(by, basedOn, change, now, context.Coordinates)
            .Then(events => With(events).ResumeIfLater(Plan, now))
            .UnlessRefused(context.CheckNetwork());

    private Decision<ConsultationEvent> ResumeIfLater(ConsultationPlan before, DateTimeOffset now)
    {
        var hasMoreTime = Plan.SignOffStop > before.SignOffStop && Plan.SignOffStop > now;
        return hasMoreTime && State == ConsultationState.Open ? Response.ResumeSignOff() : Decision.AlreadySo;
    }

    private Decision<ConsultationEvent> ChangeDetails(
        Caller by,
        long? basedOn,
        ConsultationChange change,
        DateTimeOffset now,
        bool coordinates
    )
    {
        if (ForManager(by, coordinates) is { } accessRefusal)
        {
            return accessRefusal;
        }

        if (ConsultationDetails.CheckMoments(change.Deadline, change.HeldAt, change.NotesDue) is { } timeRefusal)
        {
            return timeRefusal;
        }

        var wanted = DetailsAfter(change, now);

        // A text must be ready by its deadline, or by its oral hearing if that is later.
        var movesDate = wanted.ReadyBy != ReadyBy;
        return Check(wanted) switch
        {
            { } invalid => invalid,
            _ when movesDate && CheckTime(by, wanted.ReadyBy, now) is { } inThePast => inThePast,
            _ when basedOn is not null && basedOn != Revision => ConsultationRefusals.Stale(Revision),
            _ when wanted == Details => Decision.AlreadySo,
            _ => ChangeInThisState(by, wanted, now),
        };
    }

    private Decision<ConsultationEvent> ChangeInThisState(Caller by, ConsultationDetails wanted, DateTimeOffset now)
    {
        var isSubmitted = Response.State == ResponseState.Submitted;
        if (isSubmitted && wanted.EqualsExceptNetwork(Details))
        {
            return Corrected(wanted.Profile);
        }

        if (IsClosedByHandTo(by))
        {
            return ConsultationRefusals.IsClosed;
        }

        // A committee can move its hearing after the notes are finished.
        var movesOnlyHearing = IsOral && wanted.EqualsExceptDatesAndNetwork(Details);
        if (isSubmitted && !movesOnlyHearing)
        {
            return ConsultationRefusals.IsSubmitted;
        }

        var changesHeadline = HeadlineOf(wanted.Profile) != HeadlineOf(Profile);
        if (changesHeadline && Response.FixedFile is not null)
        {
            return ConsultationRefusals.FileIsFixed;
        }

        if (changesHeadline && Response.IsLockedForSigning)
        {
            return ConsultationRefusals.BeingSigned;
        }

        ConsultationChanged changed = new(wanted.Profile, wanted.Deadline, wanted.Rule);
        var hasTimeLeft = wanted.ReadyBy > now;
        if (IsOver && hasTimeLeft)
        {
            return LapsingVerdicts(changed).Add(new ConsultationOpened());
        }

        if (IsOver && CannotCorrectAfterDeadline(by, now) is { } tooLate)
        {
            return tooLate;
        }

        var isImport = !hasTimeLeft && (LeftToOperator || wanted.ReadyBy != ReadyBy);
        return LapsingVerdicts(changed with { LeftToOperator = isImport });
    }

    /// <summary>True if the caller can change any detail now, be it only the network or the deadline.</summary>
    public bool TakesChangesFrom(Caller by, bool coordinates) =>
        ForManager(by, coordinates) is null && (Response.State == ResponseState.Submitted || !IsClosedByHandTo(by));

    private ConsultationChanged Corrected(ConsultationProfile profile) => new(profile, Deadline, Rule, LeftToOperator);

    /// <summary>The lead corrects the details for as long as it works on the text.</summary>
    private Refusal? CannotCorrectAfterDeadline(Caller by, DateTimeOffset now) =>
        by switch
        {
            { IsOperator: true } => null,
            _ when Response.IsUnderWay && by.MayEditFor(Response.Lead) => NotOpenTo(by, now),
            _ => ConsultationRefusals.IsClosed,
        };

    private bool IsClosedByHandTo(Caller by) => State == ConsultationState.Closed && !IsOver && !by.IsOperator;

    private ConsultationDetails DetailsOf(NewConsultation request)
    {
        var profile = request.Profile with
        {
            HeldAt = ConsultationDetails.InstantOf(request.HeldAt),
            NotesDue = ConsultationDetails.InstantOf(request.NotesDue),
        };
        var deadline = DeadlineWith(profile.HeldAt, ConsultationDetails.InstantOf(request.Deadline));
        var isUnplannedOpEd = profile.Kind == JointTextKind.OpEd && request.Rule == PlanRule.Usual;
        return new(profile, deadline, isUnplannedOpEd ? Planning.ByHand : request.Rule);
    }

    /// <summary>A date that would end the current step at once gets a plan that fits the days that are left.</summary>
    private ConsultationDetails DetailsAfter(ConsultationChange change, DateTimeOffset now)
    {
        var profile = ProfileAfter(change);
        var deadline = DeadlineWith(profile.HeldAt, ConsultationDetails.InstantOf(change.Deadline));
        var readyBy = profile.ReadyBy(deadline);
        var isCutShort = Response.IsUnderWay && Response.IsCutShort(Plan, Planning.Of(readyBy, Rule), now);
        var fitted = isCutShort ? Planning.Fitted(readyBy, Rule, now) : Rule;
        return new(profile, deadline, change.Rule ?? fitted);
    }

    private ConsultationProfile ProfileAfter(ConsultationChange change)
    {
        var profile = Profile with
        {
            Title = change.Title ?? Profile.Title,
            Issuer = change.Issuer ?? Profile.Issuer,
            Reference = change.Reference ?? Profile.Reference,
            Documents = change.Documents ?? Profile.Documents,
            Questions = change.Questions ?? Profile.Questions,
            HeldAt = ConsultationDetails.InstantOf(change.HeldAt) ?? Profile.HeldAt,
            NotesDue = ConsultationDetails.InstantOf(change.NotesDue) ?? Profile.NotesDue,
            Network = change.RemovesNetwork ? null : change.Network ?? Profile.Network,
            Topics = change.Topics ?? Profile.Topics,
        };
        return ConsultationProfileFields.All.Apply(profile, change.Texts);
    }

    private Refusal? Check(ConsultationDetails details)
    {
        var (profile, deadline, rule) = details;
        return profile switch
        {
            _ when !OneLine.Is(profile.Title) => ConsultationRefusals.NoTitle,
            _ when !OneLine.Is(profile.Issuer) => ConsultationRefusals.NoIssuer,
            _ when profile.Documents.Any(it => !HttpUrl.Is(it.Url)) => ConsultationRefusals.DocumentNotAnAddress,
            { HeldAt: not null, Kind: not JointTextKind.OralHearing } => ConsultationRefusals.NotOral,
            { NotesDue: not null, Kind: not JointTextKind.OralHearing } => ConsultationRefusals.NotOral,
            { Kind: JointTextKind.OpEd } when rule != Planning.ByHand => ConsultationRefusals.NoSchedule,
            _ when !profile.Topics.All(RecoveryTopic.Keys.Contains) => ConsultationRefusals.UnknownTopic,
            _ when RemovedFrom.Has(profile.Network) => NetworkRefusals.Removed,
            _ when !Planning.IsInOrder(rule) => ConsultationRefusals.PlanOutOfOrder,
            _ when !Planning.CanRemind(rule) => ConsultationRefusals.RemindersOutOfReach,
            _ when ConsultationProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            _ when deadline > profile.HeldAt => ConsultationRefusals.DeadlineAfterHearing,
            _ => null,
        };
    }

    private static Refusal? CheckTime(Caller by, DateTimeOffset deadline, DateTimeOffset now) =>
        deadline <= now && !by.IsOperator ? ConsultationRefusals.DeadlinePast : null;
}
