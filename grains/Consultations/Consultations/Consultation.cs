using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>
/// A public consultation, and the joint response that organisations write to it. They are one aggregate, so that rules about both always see a consistent
/// state.
/// </summary>
internal sealed partial record Consultation
{
    public static Consultation None { get; } = new();

    public ConsultationState State { get; init; }
    public OrganisationId Owner { get; init; }

    /// <summary>
    /// Incremented by every change that the public can see: of the consultation, its submission and the outcome. Not by work on the response.
    /// </summary>
    public int Revision { get; init; }

    /// <summary>True if the consultation closed automatically at its deadline.</summary>
    public bool IsOver { get; init; }

    /// <summary>True if an operator imported it after its deadline. It does not close automatically until the deadline is moved.</summary>
    public bool LeftToOperator { get; init; }

    public ConsultationProfile Profile { get; init; } = new("", "", Reference: null, Documents: [], Questions: []);
    public DateTimeOffset Deadline { get; init; }
    public PlanRule Rule { get; init; } = PlanRule.Usual;
    public JointResponse Response { get; init; } = JointResponse.None;

    /// <summary>The time of the next automatic change; null if none is due.</summary>
    [JsonIgnore]
    public DateTimeOffset? NextDue =>
        State == ConsultationState.Unknown ? null : Steps(now: null).Select(it => (DateTimeOffset?)it.At).Min();

    /// <summary>Opens it for a response. One that was closed by hand can be opened again, unless the centres have answered.</summary>
    public Decision<ConsultationEvent> Open(Caller by, DateTimeOffset now, ConsultationContext context)
    {
        Decision<ConsultationEvent> decision = (ForManager(by, context.Coordinates), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ConsultationState.Open) => Decision.AlreadySo,
            (_, ConsultationState.Closed) when !Response.IsBegun && !IsLate(now) => new ConsultationOpened(),
            (_, ConsultationState.Closed) => ConsultationRefusals.IsClosed,
            _ when IsLate(now) && !by.IsOperator => ConsultationRefusals.DeadlinePassed,
            _ => new ConsultationOpened(),
        };
        return decision.UnlessClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    public Decision<ConsultationEvent> BeginResponse(
        Caller by,
        NewResponse response,
        ConsultationContext context,
        ImmutableArray<Section> sections,
        DateTimeOffset now
    )
    {
        // The network and the closed centres are checked last, for all steps together.
        var stepContext = ConsultationContext.None with { Coordinates = context.Coordinates };
        var opening = response.OpensConsultation ? Open(by, now, stepContext) : Decision.AlreadySo;
        return opening
            .Then(events =>
                response.Change is { } change
                    ? With(events).Change(by, basedOn: null, change, now, stepContext)
                    : Decision.AlreadySo
            )
            .Then(events => Response.Begin(by, With(events), response, context, sections, now))
            .Then(events => response.Asks ? With(events).Response.AskAtOnce(by, response, now) : Decision.AlreadySo)
            .UnlessRefused(SectionTextFields.All.CheckEach(response.Sections, []))
            .UnlessRefused(context.CheckNetwork())
            .UnlessClosed(context.ClosedCentres, _ => context.ClosedCentres);
    }

    public Decision<ConsultationEvent> Close(Caller by) =>
        (ForManager(by), State) switch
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
        ForManager(by) switch
        {
            { } refusal => refusal,
            _ when Profile.IsCancelled == isCancelled => Decision.AlreadySo,
            _ => Corrected(Profile with { IsCancelled = isCancelled }),
        };

    /// <summary>An owner that leaves passes the consultation to the lead, because an owner can move the others' deadline.</summary>
    public Decision<ConsultationEvent> Leave(Caller by, OrganisationId party) =>
        Response.Leave(by, party).Then(_ => PassOnFrom(party));

    /// <summary>The lead takes another party off. Anybody else can only leave.</summary>
    public Decision<ConsultationEvent> RemoveParty(Caller by, OrganisationId party, ResponseAuthors authors)
    {
        if (by.Organisation == party || !by.MayEditFor(Response.Lead))
        {
            return Leave(by, party);
        }

        return Response
            .TakeOff(by, party, authors)
            .Then(events => events.IsEmpty ? Decision.AlreadySo : PassOnFrom(party));
    }

    /// <summary>An abandoned response whose sign-off is over gets a new schedule for the days that are left.</summary>
    public Decision<ConsultationEvent> Reopen(Caller by, string reason, string reasonHash, DateTimeOffset now)
    {
        var needsSchedule = Response.State == ResponseState.Abandoned && now > Plan.SignOffStop && !by.IsOperator;
        ImmutableArray<ConsultationEvent> replanned = needsSchedule
            ? [new ConsultationChanged(Profile, Deadline, FittedRule(now))]
            : [];
        var work = WorkBy(by, now) with { Plan = With(replanned).Plan };
        return Response
            .Reopen(work, reason, reasonHash)
            .Then(_ => replanned)
            .UnlessRefused(CommandTextFields.ResponseReason.Check(reason));
    }

    /// <summary>Why the response cannot be submitted now; null if it can.</summary>
    public Refusal? CannotSubmit(Caller by, DateTimeOffset now) => Response.CannotSubmit(SubmissionBy(by, now));

    public Refusal? CannotSubmit(Caller by, NewSubmission request, DateTimeOffset now)
    {
        if (Response.CannotSubmit(SubmissionBy(by, now), request) is { } refusal)
        {
            return refusal;
        }

        var isAsPreviewed = request.Previewed is null || request.Previewed == Response.PreviewDigest;
        return isAsPreviewed ? null : ConsultationRefusals.ChangedMeanwhile;
    }

    /// <remarks><see cref="CheckBackdating"/> comes first, and also refuses a repeated command.</remarks>
    /// <param name="madeOf">The state from which the file was rendered. It must be the current one.</param>
    /// <param name="made">The submission with the rendered file; null if a refusal prevented the rendering.</param>
    public Decision<ConsultationEvent> Submit(
        Caller by,
        NewSubmission submission,
        Consultation madeOf,
        Submission? made,
        DateTimeOffset now
    ) =>
        CannotSubmit(by, submission, now) switch
        {
            { } refusal => refusal,
            _ when made is null || !ReferenceEquals(this, madeOf) => ConsultationRefusals.ChangedMeanwhile,
            _ when submission.OnlyFixesFile => new ResponseFileFixed(made),
            _ => Submitted(made).ToImmutableArray(),
        };

    /// <summary>
    /// Applies all automatic changes up to an instant, in their planned order. The result is the same if no silo was running at the planned times.
    /// </summary>
    public Decision<ConsultationEvent> Due(DateTimeOffset now)
    {
        var consultation = this;
        var events = ImmutableArray.CreateBuilder<ConsultationEvent>();
        while (
            consultation.State != ConsultationState.Unknown
            && consultation.Steps(now).Where(step => step.At <= now).OrderBy(step => step.At).FirstOrDefault()
                is { } step
        )
        {
            var next = step.Events();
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
            ConsultationNetworkRemoved removed => After(removed),
            ConsultationRemovalSeen seen => this with { RemovedFrom = RemovedFrom.WithoutReason(seen.Network) },
            ConsultationDeclined declined => this with { Declined = Declined.Add(declined.Centre) },
            ConsultationReconsidered reconsidered => this with { Declined = Declined.Remove(reconsidered.Centre) },
            ConsultationClosed closed => this with
            {
                Revision = Revision + 1,
                State = ConsultationState.Closed,
                IsOver = closed.AtDeadline,
                Response = Response.AfterDeadline(),
            },
            SignOffEnded ended => this with { Response = ResponseAfter(ended) },
            ResponseSubmitted or SubmissionChanged or OutcomeRecorded => this with
            {
                Revision = Revision + 1,
                Response = Response.With(change),
            },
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

    /// <summary>Why the consultation accepts no work on its response from this caller; null if it does. Operators can import past work.</summary>
    public Refusal? NotOpenTo(Caller by, DateTimeOffset now) =>
        State switch
        {
            ConsultationState.Unknown => ConsultationRefusals.NotFound,
            _ when Response.FixedFile is not null && Response.Concerns(by) => ConsultationRefusals.FileIsFixed,
            _ when by.IsOperator => null,
            _ when Response.Rules.OutlastsDeadline && (State == ConsultationState.Open || IsOver) => null,
            ConsultationState.Discovered => ConsultationRefusals.NotOpen,
            ConsultationState.Closed => ConsultationRefusals.IsClosed,
            _ when IsLate(now) => ConsultationRefusals.DeadlinePassed,
            _ => null,
        };

    /// <summary>The automatic changes to come, each with its time.</summary>
    private IEnumerable<DueStep> Steps(DateTimeOffset? now)
    {
        if (IsOpEd)
        {
            yield break;
        }

        if (!LeftToOperator && (State is ConsultationState.Open or ConsultationState.Discovered))
        {
            // One microsecond later, because the deadline itself is still in time.
            yield return new(ReadyBy.AddTicks(TimeSpan.TicksPerMicrosecond), () =>
                [new ConsultationClosed(AtDeadline: true)]
            );
        }

        if (Profile.IsCancelled)
        {
            yield break;
        }

        foreach (var step in Response.Steps(Plan, Reminders, now))
        {
            yield return step;
        }
    }

    private WorkContext SubmissionBy(Caller by, DateTimeOffset now) =>
        new(by, now, Planning.Unlimited, NotOpen: HasAgreedNotes ? null : NotOpenTo(by, now));

    /// <summary>The lead of the response manages the consultation, beside its owner.</summary>
    private Refusal? ForManager(Caller by, bool coordinates = false) =>
        Response.IsBegun && by.MayEditFor(Response.Lead) ? null : ForOwner(by, coordinates);

    /// <summary>
    /// Why the caller may not manage the consultation; null for staff of the centre that registered it. Until a response is begun, every centre that
    /// coordinates the national network may.
    /// </summary>
    public Refusal? ForOwner(Caller by, bool coordinates = false)
    {
        if (State == ConsultationState.Unknown)
        {
            return ConsultationRefusals.NotFound;
        }

        return coordinates && !Response.IsBegun ? null : ForOwner(by, Owner);
    }

    private static Refusal? ForOwner(Caller by, OrganisationId owner)
    {
        if (by.MayEditFor(owner))
        {
            return null;
        }

        return by.Organisation == owner ? CommonRefusals.NotAnEditor : ConsultationRefusals.NotTheOwner;
    }

    private Decision<ConsultationEvent> PassOnFrom(OrganisationId formerParty) =>
        formerParty == Owner ? new ConsultationTaken(Response.Lead) : Decision.AlreadySo;
}

/// <summary>An automatic change.</summary>
/// <param name="At">The time from which it is due.</param>
/// <param name="Events">Creates its events.</param>
internal sealed record DueStep(DateTimeOffset At, Func<ImmutableArray<ConsultationEvent>> Events);
