using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>Registering a consultation, and changing its profile, deadline and reminders.</summary>
internal sealed partial record Consultation
{
    private ConsultationDetails Details => new(Profile, Deadline, Rule);

    public Decision<ConsultationEvent> Create(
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

        var refusal = CheckOwner(by, request.Owner) ?? context.CheckAllAreCentres();
        if (refusal is not null)
        {
            return refusal;
        }

        if (
            ConsultationDetails.CheckLocalTimesAreUnambiguous(request.Deadline, request.HeldAt, request.NotesDue) is
            { } timeRefusal
        )
        {
            return timeRefusal;
        }

        var details = DetailsOfNewConsultation(request);
        var invalid = CheckDetails(details)
            ?? CheckDeadlineNotPast(by, details.ReadyBy, now)
            ?? context.CheckCanPublishInNetwork();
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
        return decision.RefuseIfCentreClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    /// <param name="basedOn">The revision that the change is based on; null for any.</param>
    public Decision<ConsultationEvent> Edit(
        Caller by,
        long? basedOn,
        ConsultationChange change,
        DateTimeOffset now,
        ConsultationContext context
    ) =>
        ChangeDetails(by, basedOn, change, now, context.IsNationalCoordinator)
            .WithFallbackRefusal(context.CheckCanPublishInNetwork());

    private Decision<ConsultationEvent> ChangeDetails(
        Caller by,
        long? basedOn,
        ConsultationChange change,
        DateTimeOffset now,
        bool coordinates
    )
    {
        if (CheckIsOwnerOrLead(by, coordinates) is { } accessRefusal)
        {
            return accessRefusal;
        }

        if (
            ConsultationDetails.CheckLocalTimesAreUnambiguous(change.Deadline, change.HeldAt, change.NotesDue) is
            { } timeRefusal
        )
        {
            return timeRefusal;
        }

        var wantedDetails = DetailsAfter(change);

        // A text must be ready by its deadline, or by its oral hearing if that is later.
        var movesDate = wantedDetails.ReadyBy != ResponseReadyBy;
        return CheckDetails(wantedDetails) switch
        {
            { } invalid => invalid,
            _ when movesDate && CheckDeadlineNotPast(by, wantedDetails.ReadyBy, now) is { } inThePast => inThePast,
            _ when basedOn is not null && basedOn != Revision => ConsultationRefusals.StaleRevision(Revision),
            _ when wantedDetails == Details => Decision.AlreadySo,
            _ when change.CorrectsDocuments => ChangeDetailsAndDocuments(by, wantedDetails, now),
            _ => ChangeDetailsIfStateAllows(by, wantedDetails, now),
        };
    }

    /// <summary>The documents can be corrected in every state. The other details follow their usual rules.</summary>
    private Decision<ConsultationEvent> ChangeDetailsAndDocuments(
        Caller by,
        ConsultationDetails wantedDetails,
        DateTimeOffset now
    )
    {
        var documents = wantedDetails.Profile.Documents;
        var otherDetails = wantedDetails with
        {
            Profile = wantedDetails.Profile with { Documents = Profile.Documents },
        };
        var isSubmitted = Response.State == ResponseState.Submitted;
        if (otherDetails == Details && (isSubmitted || State == ConsultationState.Closed))
        {
            return ProfileChangedEvent(wantedDetails.Profile);
        }

        if (!isSubmitted || otherDetails == wantedDetails)
        {
            return ChangeDetailsIfStateAllows(by, wantedDetails, now);
        }

        // The documents come first, so that no new event holds a link that is being erased.
        Decision<ConsultationEvent> corrected = ProfileChangedEvent(Profile with { Documents = documents });
        return corrected.Then(events => With(events).ChangeDetailsIfStateAllows(by, wantedDetails, now));
    }

    private Decision<ConsultationEvent> ChangeDetailsIfStateAllows(
        Caller by,
        ConsultationDetails wantedDetails,
        DateTimeOffset now
    )
    {
        var isSubmitted = Response.State == ResponseState.Submitted;
        if (isSubmitted && wantedDetails.EqualsExceptNetwork(Details))
        {
            return ProfileChangedEvent(wantedDetails.Profile);
        }

        if (IsManuallyClosedFor(by))
        {
            return ConsultationRefusals.IsClosed;
        }

        // A committee can move its hearing after the notes are finished.
        var movesOnlyHearing = IsOralHearing && wantedDetails.EqualsExceptDatesAndNetwork(Details);
        if (isSubmitted && !movesOnlyHearing)
        {
            return ConsultationRefusals.IsSubmitted;
        }

        var changesHeadline = TitleIssuerAndReferenceOf(wantedDetails.Profile) != TitleIssuerAndReferenceOf(Profile);
        if (changesHeadline && Response.FixedFile is not null)
        {
            return ConsultationRefusals.FileIsFixed;
        }

        ConsultationChanged changed = new(wantedDetails.Profile, wantedDetails.Deadline, wantedDetails.Rule)
        {
            By = by.Organisation,
        };
        var hasTimeLeft = wantedDetails.ReadyBy > now;
        if (IsOver && hasTimeLeft)
        {
            return WithVerdictsLapsedIfHeadlineChanged(changed).Add(new ConsultationOpened());
        }

        if (IsOver && CheckCanCorrectAfterDeadline(by, now) is { } tooLate)
        {
            return tooLate;
        }

        var isImport = !hasTimeLeft && (LeftToOperator || wantedDetails.ReadyBy != ResponseReadyBy);
        return WithVerdictsLapsedIfHeadlineChanged(changed with { LeftToOperator = isImport });
    }

    /// <summary>True if the caller can change any detail now, be it only the network or the deadline.</summary>
    public bool AcceptsChangesFrom(Caller by, bool coordinates) =>
        CheckIsOwnerOrLead(by, coordinates) is null
        && (Response.State == ResponseState.Submitted || !IsManuallyClosedFor(by));

    public ConsultationChanged ProfileChangedEvent(ConsultationProfile profile) =>
        new(profile, Deadline, Rule, LeftToOperator);

    /// <summary>The lead corrects the details for as long as it works on the text.</summary>
    private Refusal? CheckCanCorrectAfterDeadline(Caller by, DateTimeOffset now) =>
        by switch
        {
            { IsOperator: true } => null,
            _ when Response.IsUnderWay && by.MayEditFor(Response.Lead) => CheckOpenForWork(by, now),
            _ => ConsultationRefusals.IsClosed,
        };

    private bool IsManuallyClosedFor(Caller by) => State == ConsultationState.Closed && !IsOver && !by.IsOperator;

    private ConsultationDetails DetailsOfNewConsultation(NewConsultation request)
    {
        var profile = request.Profile with
        {
            HeldAt = ConsultationDetails.InstantOf(request.HeldAt),
            NotesDue = ConsultationDetails.InstantOf(request.NotesDue),
        };
        var deadline = DeadlineAfterChange(profile.HeldAt, ConsultationDetails.InstantOf(request.Deadline));
        var isUnplannedOpEd = profile.Kind == JointTextKind.OpEd && request.Rule == PlanRule.Usual;
        return new(profile, deadline, isUnplannedOpEd ? Planning.RuleWithoutReminders : request.Rule);
    }

    private ConsultationDetails DetailsAfter(ConsultationChange change)
    {
        var profile = ProfileAfter(change);
        var deadline = DeadlineAfterChange(profile.HeldAt, ConsultationDetails.InstantOf(change.Deadline));
        return new(profile, deadline, change.Rule ?? Rule);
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

    private Refusal? CheckDetails(ConsultationDetails details)
    {
        var (profile, deadline, rule) = details;
        return profile switch
        {
            _ when !OneLine.IsValid(profile.Title) => ConsultationRefusals.NoTitle,
            _ when !OneLine.IsValid(profile.Issuer) => ConsultationRefusals.NoIssuer,
            _ when profile.Documents.Any(it => !HttpUrl.IsValid(it.Url)) => ConsultationRefusals.DocumentNotAnAddress,
            { HeldAt: not null, Kind: not JointTextKind.OralHearing } => ConsultationRefusals.NotOral,
            { NotesDue: not null, Kind: not JointTextKind.OralHearing } => ConsultationRefusals.NotOral,
            { Kind: JointTextKind.OpEd } when rule != Planning.RuleWithoutReminders => ConsultationRefusals.NoSchedule,
            _ when !profile.Topics.All(RecoveryTopic.Keys.Contains) => ConsultationRefusals.UnknownTopic,
            _ when RemovedFrom.HasNetwork(profile.Network) => NetworkRefusals.Removed,
            _ when Planning.HasStops(rule) && rule != Rule => ConsultationRefusals.NoTimetable,
            _ when !Planning.AreRemindersBeforeDeadline(rule) => ConsultationRefusals.RemindersOutOfReach,
            _ when ConsultationProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            _ when deadline > profile.HeldAt => ConsultationRefusals.DeadlineAfterHearing,
            _ => null,
        };
    }

    private static Refusal? CheckDeadlineNotPast(Caller by, DateTimeOffset deadline, DateTimeOffset now) =>
        deadline <= now && !by.IsOperator ? ConsultationRefusals.DeadlinePast : null;
}
