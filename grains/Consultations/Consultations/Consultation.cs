using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>
/// A public consultation, and the joint response that organisations write to it. They are one aggregate, so that rules
/// about both always see a consistent state.
/// </summary>
internal sealed partial record Consultation
{
    public static Consultation None { get; } = new();

    public ConsultationState State { get; init; }
    public OrganisationId Owner { get; init; }

    /// <summary>
    /// Incremented by every change that the public can see: of the consultation, its submission and the outcome. Not by
    /// work on the response.
    /// </summary>
    public int Revision { get; init; }

    /// <summary>True if the consultation closed automatically at its deadline.</summary>
    public bool IsOver { get; init; }

    /// <summary>
    /// True if an operator imported it after its deadline. It does not close automatically until the deadline is moved.
    /// </summary>
    public bool LeftToOperator { get; init; }

    public ConsultationProfile Profile { get; init; } = new("", "", Reference: null, Documents: [], Questions: []);
    public DateTimeOffset Deadline { get; init; }
    public PlanRule Rule { get; init; } = PlanRule.Usual;
    public JointResponse Response { get; init; } = JointResponse.None;

    /// <summary>The time of the next automatic change; null if none is due.</summary>
    [JsonIgnore]
    public DateTimeOffset? NextDueAt =>
        State == ConsultationState.Unknown
            ? null
            : ScheduledSteps(now: null).Select(it => (DateTimeOffset?)it.DueAt).Min();

    /// <summary>
    /// Opens it for a response. One that was closed by hand can be opened again, unless the centres have answered.
    /// </summary>
    public Decision<ConsultationEvent> Open(Caller by, DateTimeOffset now, ConsultationContext context)
    {
        Decision<ConsultationEvent> decision = (CheckIsOwnerOrLead(by, context.IsNationalCoordinator), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ConsultationState.Open) => Decision.AlreadySo,
            (_, ConsultationState.Closed) when !Response.IsBegun && !IsResponseOverdue(now) => new ConsultationOpened(),
            (_, ConsultationState.Closed) => ConsultationRefusals.IsClosed,
            _ when IsResponseOverdue(now) && !by.IsOperator => ConsultationRefusals.DeadlinePassed,
            _ => new ConsultationOpened(),
        };
        return decision.RefuseIfCentreClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    /// <summary>Comes before the first draft is scanned for personal data, which takes a while.</summary>
    public Refusal? CheckCanPrepareResponse(Caller by, bool coordinates) =>
        CheckCanRead(by) ?? CheckOwner(by, coordinates);

    /// <summary>Whoever may begin the response can preview its first draft.</summary>
    public Refusal? CheckCanPreviewSection(Caller by, bool coordinates) =>
        Response.IsBegun ? CheckCanReadResponse(by) : CheckCanPrepareResponse(by, coordinates);

    /// <summary>Begins the response, stores its texts, and sends the lead's message to the parties.</summary>
    public Decision<ConsultationEvent> BeginResponseWithDraft(
        Caller by,
        NewResponse response,
        ConsultationContext context,
        FirstDraft draft,
        DateTimeOffset now
    ) =>
        BeginResponse(by, response, context, draft.Sections, now)
            .Then(events => new CommentDecisions(this, by, now).WriteToAllAfter(events, draft.Message))
            .Storing([draft.Message, .. draft.Texts]);

    public Decision<ConsultationEvent> BeginResponse(
        Caller by,
        NewResponse response,
        ConsultationContext context,
        ImmutableArray<Section> sections,
        DateTimeOffset now
    )
    {
        // The network and the closed centres are checked last, for all steps together.
        var stepContext = ConsultationContext.None with { IsNationalCoordinator = context.IsNationalCoordinator };
        var isLateImport = by.IsOperator && State == ConsultationState.Closed && IsResponseOverdue(now);
        var opening = isLateImport ? Decision.AlreadySo : Open(by, now, stepContext);
        return opening
            .Then(events =>
                response.Change is { } change
                    ? With(events).Edit(by, basedOn: null, change, now, stepContext)
                    : Decision.AlreadySo
            )
            .Then(events => Response.Begin(by, With(events), response, context, sections, now))
            .Then(events =>
                response.Asks
                    ? With(events).Response.BeginSigningAtOnce(by, response, now)
                    : With(events).Response.ConfirmFindings(by, response.Sections.SelectMany(it => it.Confirmed))
            )
            .Then(events => new FeedbackDecisions(With(events), by, now).SetFirstReplyDate(response.ReplyBy))
            .WithFallbackRefusal(SectionTextFields.All.CheckEach(response.Sections, []))
            .WithFallbackRefusal(context.CheckCanPublishInNetwork())
            .RefuseIfCentreClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    public Decision<ConsultationEvent> Close(Caller by) =>
        (CheckIsOwnerOrLead(by), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ConsultationState.Closed) => Decision.AlreadySo,
            _ when Response.IsUnderWay => ConsultationRefusals.ResponseUnderWay,
            _ => new ConsultationClosed(AtDeadline: false),
        };

    /// <summary>
    /// It stays open, so that calendars show it as cancelled, and so that the issuer can change its mind.
    /// </summary>
    public Decision<ConsultationEvent> SetCancelled(Caller by, bool isCancelled) =>
        CheckIsOwnerOrLead(by) switch
        {
            { } refusal => refusal,
            _ when Profile.IsCancelled == isCancelled => Decision.AlreadySo,
            _ => ProfileChangedEvent(Profile with { IsCancelled = isCancelled }) with { By = by.Organisation },
        };

    /// <summary>
    /// An owner that leaves passes the consultation to the lead, because an owner can move the others' deadline.
    /// </summary>
    public Decision<ConsultationEvent> Leave(Caller by, OrganisationId party) =>
        Response.Leave(by, party).Then(_ => PassOwnershipToLead(party));

    /// <summary>The lead takes another party off. Anybody else can only leave.</summary>
    public Decision<ConsultationEvent> RemoveParty(Caller by, OrganisationId party, ResponseAuthors authors)
    {
        if (by.Organisation == party || !by.MayEditFor(Response.Lead))
        {
            return Leave(by, party);
        }

        return Response
            .RemoveParty(by, party, authors)
            .Then(events => events.IsEmpty ? Decision.AlreadySo : PassOwnershipToLead(party));
    }

    public Decision<ConsultationEvent> AbandonResponse(Caller by, string reason, StoredText storedReason) =>
        Response.Abandon(by, reason, storedReason.Hash).Storing(storedReason);

    public Decision<ConsultationEvent> Reopen(Caller by, string reason, string reasonHash, DateTimeOffset now)
    {
        Decision<ConsultationEvent> conversion = TimetableConversion.EventsBeforeReopening(this);
        return conversion
            .Then(events => With(events).Response.Reopen(WorkContextFor(by, now), reason, reasonHash))
            .WithFallbackRefusal(CommandTextFields.ResponseReason.Check(reason));
    }

    /// <summary>A hidden op-ed gets the same refusal as an unknown id.</summary>
    public Refusal? CheckCanRead(Caller by) =>
        State == ConsultationState.Unknown || IsHiddenFrom(by) ? ConsultationRefusals.NotFound : null;

    public Refusal? CheckCanReadResponse(Caller by) => CheckCanRead(by) ?? Response.CheckCanRead(by);

    /// <summary>Why the response cannot be submitted now; null if it can.</summary>
    public Refusal? CheckCanSubmit(Caller by, DateTimeOffset now) => Response.CheckCanSubmit(WorkContextFor(by, now));

    public Refusal? CheckCanSubmit(Caller by, NewSubmission request, DateTimeOffset now)
    {
        if (Response.CheckCanSubmit(WorkContextFor(by, now), request) is { } refusal)
        {
            return refusal;
        }

        var isAsPreviewed = request.Previewed is null || request.Previewed == Response.PreviewDigest;
        return isAsPreviewed ? null : ConsultationRefusals.ChangedMeanwhile;
    }

    /// <remarks><see cref="CheckBackdating"/> comes first, and also refuses a repeated command.</remarks>
    /// <param name="madeOf">The state from which the file was rendered. It must be the current one.</param>
    /// <param name="newSubmission">
    /// The submission with the rendered file; null if a refusal prevented the rendering.
    /// </param>
    public Decision<ConsultationEvent> SubmitResponse(
        Caller by,
        NewSubmission submission,
        Consultation madeOf,
        Submission? newSubmission,
        DateTimeOffset now
    ) =>
        CheckCanSubmit(by, submission, now) switch
        {
            { } refusal => refusal,
            _ when newSubmission is null || !ReferenceEquals(this, madeOf) => ConsultationRefusals.ChangedMeanwhile,
            _ when WaitsForSending(by, submission) => new ResponseFileFixed(newSubmission),
            _ => SubmissionEvents(newSubmission).ToImmutableArray(),
        };

    /// <summary>
    /// Applies all automatic changes up to an instant, in their planned order. The result is the same if no silo was
    /// running at the planned times.
    /// </summary>
    public Decision<ConsultationEvent> ApplyDueSteps(DateTimeOffset now)
    {
        var consultation = this;
        var events = ImmutableArray.CreateBuilder<ConsultationEvent>();
        while (
            consultation.State != ConsultationState.Unknown
            && consultation
                .ScheduledSteps(now)
                .Where(step => step.DueAt <= now)
                .OrderBy(step => step.DueAt)
                .FirstOrDefault()
                is { } step
        )
        {
            var next = step.CreateEvents();
            events.AddRange(next);
            consultation = next.Aggregate(consultation, (state, change) => state.With(change));
        }

        return events.ToImmutable();
    }

    public Consultation With(ConsultationEvent change) =>
        change switch
        {
            ConsultationDiscovered discovered => this with
            {
                Revision = Revision + 1,
                State = ConsultationState.Discovered,
                Owner = discovered.Owner,
                Profile = discovered.Profile,
                Deadline = discovered.Deadline,
                Rule = discovered.Rule,
                LeftToOperator = discovered.LeftToOperator,
                Response = Response with { Kind = discovered.Profile.Kind },
            },
            ConsultationChanged changed => this with
            {
                Revision = Revision + 1,
                Profile = changed.Profile,
                Deadline = changed.Deadline,
                Rule = changed.Rule,
                LeftToOperator = changed.LeftToOperator,
                Response = ResponseAfter(changed),
                IsTitleErased = IsTitleErased && changed.Profile.Title == Profile.Title,
            },
            ConsultationOpened => this with { Revision = Revision + 1, State = ConsultationState.Open, IsOver = false },
            ConsultationTaken taken => this with { Revision = Revision + 1, Owner = taken.Owner },
            ConsultationNetworkRemoved removed => WithNetworkRemoved(removed),
            ConsultationRemovalSeen seen => this with { RemovedFrom = RemovedFrom.WithReasonErasedFor(seen.Network) },
            ConsultationDeclined declined => this with { Declined = Declined.Add(declined.Centre) },
            ConsultationReconsidered reconsidered => this with { Declined = Declined.Remove(reconsidered.Centre) },
            ConsultationClosed closed => this with
            {
                Revision = Revision + 1,
                State = ConsultationState.Closed,
                IsOver = closed.AtDeadline,
                Response = Response.WithDeadlinePassed(),
            },
            ResponseSubmitted or SubmissionChanged or OutcomeRecorded => this with
            {
                Revision = Revision + 1,
                Response = Response.With(change),
            },
            ResponseRedacted { IsOfDocuments: true } => this,
            ResponseRedacted { Part: ResponsePart.Title } => this with
            {
                Revision = Revision + 1,
                Response = Response.With(change),
                IsTitleErased = true,
            },
            ResponseRedacted when Response.State == ResponseState.Submitted => this with
            {
                Revision = Revision + 1,
                Response = Response.With(change),
            },
            _ => this with { Response = Response.With(change) },
        };

    public Consultation With(ImmutableArray<ConsultationEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    /// <summary>
    /// Why the consultation accepts no work on its response from this caller; null if it does. Operators can import
    /// past work.
    /// </summary>
    public Refusal? CheckOpenForWork(Caller by, DateTimeOffset now) =>
        State switch
        {
            ConsultationState.Unknown => ConsultationRefusals.NotFound,
            _ when Response.FixedFile is not null && Response.IsVisibleTo(by) => ConsultationRefusals.FileIsFixed,
            _ when by.IsOperator => null,
            _ when Response.IsBegun && (State == ConsultationState.Open || IsOver) => null,
            ConsultationState.Discovered => ConsultationRefusals.NotOpen,
            ConsultationState.Closed => ConsultationRefusals.IsClosed,
            _ when IsResponseOverdue(now) => ConsultationRefusals.DeadlinePassed,
            _ => null,
        };

    /// <summary>The automatic changes to come, each with its time.</summary>
    private IEnumerable<DueStep> ScheduledSteps(DateTimeOffset? now)
    {
        if (TimetableConversion.IsDue(this))
        {
            // The other steps depend on its result.
            var since = Response.DraftingSince;
            yield return new(since, () => TimetableConversion.EventsIfDue(this, now ?? since));
            yield break;
        }

        if (!IsOpEd && !LeftToOperator && (State is ConsultationState.Open or ConsultationState.Discovered))
        {
            // One microsecond later, because the deadline itself is still in time.
            yield return new(ResponseReadyBy.AddTicks(TimeSpan.TicksPerMicrosecond), () =>
                [new ConsultationClosed(AtDeadline: true)]
            );
        }

        if (Profile.IsCancelled)
        {
            yield break;
        }

        foreach (var step in Response.ScheduledReminders(ReminderTimes, now))
        {
            yield return step;
        }
    }

    /// <summary>The lead of the response manages the consultation, beside its owner.</summary>
    private Refusal? CheckIsOwnerOrLead(Caller by, bool coordinates = false) =>
        Response.IsBegun && by.MayEditFor(Response.Lead) ? null : CheckOwner(by, coordinates);

    /// <summary>
    /// Why the caller may not manage the consultation; null for staff of the centre that registered it. Until a
    /// response is begun, every centre that coordinates the national network may.
    /// </summary>
    public Refusal? CheckOwner(Caller by, bool coordinates = false)
    {
        if (State == ConsultationState.Unknown)
        {
            return ConsultationRefusals.NotFound;
        }

        return coordinates && !Response.IsBegun ? null : CheckOwner(by, Owner);
    }

    private static Refusal? CheckOwner(Caller by, OrganisationId owner)
    {
        if (by.MayEditFor(owner))
        {
            return null;
        }

        return by.Organisation == owner ? CommonRefusals.NotAnEditor : ConsultationRefusals.NotTheOwner;
    }

    private Decision<ConsultationEvent> PassOwnershipToLead(OrganisationId formerParty) =>
        formerParty == Owner ? new ConsultationTaken(Response.Lead) : Decision.AlreadySo;
}

/// <summary>An automatic change.</summary>
/// <param name="DueAt">The time from which it is due.</param>
internal sealed record DueStep(DateTimeOffset DueAt, Func<ImmutableArray<ConsultationEvent>> CreateEvents);
