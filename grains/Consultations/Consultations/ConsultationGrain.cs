using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Calendars;
using Orleans.Concurrency;

namespace NetworkBackend.Consultations;

/// <summary>Holds a consultation and its joint response: the sections, discussion, verdicts and submission.</summary>
/// <remarks>
/// Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on
/// immutable state.
/// </remarks>
[GrainType("consultation"), Reentrant]
internal sealed partial class ConsultationGrain(
    IJournal<Consultation, ConsultationEvent> journal,
    ResponseTexts texts,
    ResponseViews views,
    ResponseDiscussion discussion,
    AmendmentReviews reviews,
    ResponseFindings findings,
    ResponseFiles files,
    JointTextParts textParts,
    SubmissionOutbox outbox,
    IReadModel readModel,
    TimeProvider clock
) : ScheduledGrain<Consultation, ConsultationEvent>(journal, clock), IConsultationGrain
{
    private ConsultationId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextDueAt;

    public async Task<Outcome<ConsultationView>> Discover(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    )
    {
        ConsultationContext context = new(await GrainFactory.CentreQueries.Missing([consultation.Owner], cancellation))
        {
            ClosedCentres = await GrainFactory.ClosedAmong([consultation.Owner], command.By, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(consultation.Profile.Network, command.By, cancellation),
        };
        return await RecordAndViewConsultation(
            command,
            it => it.Register(command.By, consultation, context, Clock.Now()),
            cancellation
        );
    }

    public async Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation)
    {
        if (await LoadCurrent(cancellation) is not { } current || current.State.IsHiddenFrom(by))
        {
            return ConsultationRefusals.NotFound;
        }

        return await BuildView(current, by, cancellation);
    }

    public async Task<Outcome<ConsultationView>> Change(
        Command command,
        long? basedOn,
        ConsultationChange change,
        CancellationToken cancellation
    )
    {
        var context = ConsultationContext.None with
        {
            IsNationalCoordinator = await IsNationalCoordinator(command.By, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(change.Network, command.By, cancellation),
        };
        var outcome = await RecordAndViewConsultation(
            command,
            it => it.ChangeAndResumeSignOff(command.By, basedOn, change, Clock.Now(), context),
            cancellation
        );
        await outbox.DispatchWithBriefWait(Id, Journal, cancellation);
        return outcome;
    }

    public async Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation)
    {
        OrganisationId[] opener = command.By.Organisation is { } ownOrganisation ? [ownOrganisation] : [];
        var context = ConsultationContext.None with
        {
            IsNationalCoordinator = await IsNationalCoordinator(command.By, cancellation),
            ClosedCentres = await GrainFactory.ClosedAmong(opener, command.By, cancellation),
        };
        return await RecordAndViewConsultation(command, it => it.Open(command.By, Clock.Now(), context), cancellation);
    }

    public Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation) =>
        RecordAndViewConsultation(command, it => it.Close(command.By), cancellation);

    public Task<Outcome<ConsultationView>> SetCancelled(
        Command command,
        bool isCancelled,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.SetCancelled(command.By, isCancelled), cancellation);

    public Task<Outcome<ConsultationView>> Decline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.DeclineToRespond(command.By, centre), cancellation);

    public Task<Outcome<ConsultationView>> Reconsider(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.WithdrawDecline(command.By, centre), cancellation);

    public async Task<Outcome<ResponseView>> BeginResponse(
        Command command,
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notCentres = await FindIneligibleParticipants(response, cancellation);
        var coordinates = await IsNationalCoordinator(command.By, cancellation);
        var written = new List<(Section? Section, StoredText? Text, Refusal? Refusal)>();
        foreach (var (i, section) in response.Sections.Index())
        {
            written.Add(await PrepareSection(i + 1, section, command.By, cancellation));
        }

        var accessRefusal = CheckCanRead(command.By) ?? Committed.CheckOwner(command.By, coordinates);
        var refusal = written.FirstOrDefault(it => it.Refusal is not null).Refusal ?? accessRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var sections = await Task.WhenAll(written.Select(it => findings.ScanForSaving(Id, it.Section!, it.Text!.Body)));
        ConsultationContext context = new(notCentres, coordinates)
        {
            ClosedCentres = await GrainFactory.ClosedAmong(
                [response.Lead, .. response.Centres],
                command.By,
                cancellation
            ),
            NamesForbiddenNetwork = await IsForbiddenNetwork(response.Change?.Network, command.By, cancellation),
        };
        return await RecordAndViewResponse(
            command,
            it => it.BeginResponse(command.By, response, context, [.. sections], Clock.Now()),
            ExtrasWithTexts([.. written.Select(section => section.Text!).DistinctBy(text => text.Hash)]),
            cancellation
        );
    }

    public async Task<Outcome<ResponseView>> Response(Caller by, CancellationToken cancellation) =>
        CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await views.BuildView(Id, Journal.LastCommit, by, cancellation);

    public Task<Outcome<ResponseView>> Freeze(Command command, CancellationToken cancellation) =>
        RecordAndViewResponse(
            command,
            it => it.Response.FreezeDraft(WorkContextFor(it, command)),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> BeginSigning(Command command, CancellationToken cancellation) =>
        BeginSigningWithReplyDate(command, new ReplyDate(Day: null), cancellation);

    public Task<Outcome<ResponseView>> BeginSigningWithReplyDate(
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it =>
                it.BeginSigning(WorkContextFor(it, command))
                    .Then(events => FeedbackFor(it, command).SetReplyDateAfter(events, replyDate.Day)),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ResponseView>> Advance(
        Command command,
        ReviewedStep review,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordAndViewResponse(
            command,
            it =>
                it.Response.ConfirmFindingsAndAdvance(WorkContextFor(it, command), review)
                    .Then(events => FeedbackFor(it, command).SetReplyDateAfter(events, review.ReplyBy)),
            AppendExtras.None,
            cancellation
        );
        return JointResponse.CheckStepWasTaken(review.Step, outcome.Value?.State) ?? outcome;
    }

    public Task<Outcome<ResponseView>> EndSigning(Command command, CancellationToken cancellation) =>
        RecordAndViewResponse(
            command,
            it => it.Response.EndSigning(WorkContextFor(it, command)),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> Reopen(Command command, string reason, CancellationToken cancellation) =>
        Committed.Response.FixedFile is null
            ? RecordWithReason(
                command,
                reason,
                (it, hash) => it.Reopen(command.By, reason, hash!, Clock.Now()),
                cancellation
            )
            : DiscardFile(command, cancellation);

    public Task<Outcome<ResponseView>> Abandon(Command command, string reason, CancellationToken cancellation) =>
        RecordWithReason(command, reason, (it, hash) => it.Response.Abandon(command.By, reason, hash!), cancellation);

    public async Task<Outcome<ResponseView>> Judge(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    )
    {
        var (words, storedTexts, invalid) = ResponseTexts.NormaliseTextForStorage(verdict.Text);
        var refusal = invalid
            ?? CheckCanRead(command.By)
            ?? Committed.CheckVerdictRequest(command.By, verdict, Clock.GetUtcNow());
        if (refusal is not null)
        {
            return refusal;
        }

        // Stored texts are salted. An unchanged statement keeps its hash, so that a repeated verdict changes nothing.
        var before = Committed.Response.Verdicts.FirstOrDefault(it => it.Centre == centre)?.TextHash;
        if (words is not null && before is not null && await texts.ReadText(before, cancellation) == words)
        {
            storedTexts = [];
        }

        var read = verdict
            .Hashes.OrderBy(it => it.Number)
            .Select(it => new SignedSection(it.Number, Version: 0, it.Hash))
            .ToImmutableArray();
        CentreVerdict givenVerdict = new(
            centre,
            verdict.Verdict,
            [.. verdict.Except.Distinct().Order()],
            words is null ? null : storedTexts.FirstOrDefault()?.Hash ?? before,
            read,
            verdict.At?.ToUniversalTime() ?? Clock.Now()
        )
        {
            IsBackdated = verdict.At is not null,
            Findings = words is null ? [] : await findings.ScanForSaving(Id, centre, words),
        };
        var closed = await GrainFactory.ClosedAmong(
            Consultation.IsSignatureGivenNow(verdict) ? [centre] : [],
            command.By,
            cancellation
        );
        return await RecordAndViewResponse(
            command,
            it =>
                it.GiveVerdictAndConfirmFindings(
                    WorkContextFor(it, command) with
                    {
                        ClosedCentres = closed,
                    },
                    verdict,
                    givenVerdict,
                    words
                ),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
    }

    protected override Task RecordDueEvents(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        Command command = new(Caller.System, $"{Id}:due@{Journal.LastCommit.Version}", "");
        return Record(command, it => it.ApplyDueSteps(Clock.Now()), AppendExtras.SkipIfNoEvents, cancellation);
    }

    protected override Task<Outcome<Versioned<Consultation>>> AppendDecision(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        return base.AppendDecision(command, Decide, extras, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state) =>
            state.IsHiddenFrom(command.By)
                ? Consultation.DecideAsIfNonexistent(decide)
                : state.DiscardFileIfOutdated(decide(state), Journal.Stream, Clock.Now());
    }

    protected override void OnRecorded(AppendExtras extras)
    {
        texts.AddToCache(extras.Texts);
        base.OnRecorded(extras);
    }

    private Task<Outcome<ResponseView>> RecordWithReason(
        Command command,
        string? words,
        Func<Consultation, string?, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, refusal) = ResponseTexts.NormaliseTextForStorage(words);
        if (refusal is not null)
        {
            return Task.FromResult<Outcome<ResponseView>>(refusal);
        }

        return RecordAndViewResponse(
            command,
            it => decide(it, storedTexts.FirstOrDefault()?.Hash),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
    }

    private async Task<Outcome<ConsultationView>> RecordAndViewConsultation(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, decide, cancellation);
        return await outcome.Then(it => BuildView(it, command.By, cancellation));
    }

    private async Task<ConsultationView> BuildView(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => views.BuildView(Id, current, by, await IsNationalCoordinator(by, cancellation));

    private async Task<Outcome<ResponseView>> RecordAndViewResponse(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, decide, extras, cancellation);
        return await outcome.Then(it => views.BuildView(Id, it, command.By, cancellation));
    }

    private ResponseWorkContext WorkContextFor(Consultation state, Command command) =>
        state.WorkContextFor(command.By, Clock.Now());

    private static AppendExtras ExtrasWithTexts(ImmutableArray<StoredText> storedTexts) =>
        AppendExtras.None with
        {
            Texts = storedTexts,
        };

    /// <summary>
    /// True if the caller edits for a centre that coordinates the national network. The owner needs no such right, so
    /// it is not looked up.
    /// </summary>
    private async Task<bool> IsNationalCoordinator(Caller by, CancellationToken cancellation) =>
        Committed is { Response.IsBegun: false } consultation
        && consultation.CheckOwner(by) is not null
        && await GrainFactory.MayEditNationalContent(by, cancellation);

    /// <summary>True for a new network in which the caller cannot publish.</summary>
    private async Task<bool> IsForbiddenNetwork(NetworkId? network, Caller by, CancellationToken cancellation)
    {
        if (network is not { } namedNetwork || namedNetwork == Committed.Profile.Network)
        {
            return false;
        }

        var poster = by.Organisation ?? Committed.Owner;
        return !await GrainFactory.MayAddNetworks(by, poster, [namedNetwork], cancellation);
    }

    /// <summary>Only a centre can lead. Centres and member organisations can take part.</summary>
    private async Task<ImmutableArray<OrganisationId>> FindIneligibleParticipants(
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notLeading = await GrainFactory.CentreQueries.Missing([response.Lead], cancellation);
        var unknown = await GrainFactory.MemberQueries.Missing([.. response.Centres.Distinct()], cancellation);
        return [.. notLeading.Union(unknown)];
    }

    private Refusal? CheckCanReadResponse(Caller by) => CheckCanRead(by) ?? Committed.Response.CheckCanRead(by);

    private Refusal? CheckCanRead(Caller by)
    {
        DeactivateSoonIfUnknown();
        return !Exists || Committed.IsHiddenFrom(by) ? ConsultationRefusals.NotFound : null;
    }

    private Refusal? CheckSectionExists(int number) => Committed.Response.CheckSectionExists(number);
}
