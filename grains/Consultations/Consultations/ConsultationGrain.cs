using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Consultations;

/// <summary>Holds a consultation and its joint response: the sections, discussion, verdicts and submission.</summary>
/// <remarks>Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on immutable state.</remarks>
[GrainType("consultation"), Reentrant]
internal sealed partial class ConsultationGrain(
    IJournal<Consultation, ConsultationEvent> journal,
    ResponseTexts texts,
    ResponseViews views,
    ResponseDiscussion discussion,
    ResponseFindings findings,
    ResponseFiles files,
    JointTextParts textParts,
    SubmissionOutbox outbox,
    IReadModel readModel,
    TimeProvider clock
) : ScheduledGrain<Consultation, ConsultationEvent>(journal, clock), IConsultationGrain
{
    private ConsultationId Id => new(IdText);

    protected override DateTimeOffset? NextDue => Journal.DurableState.State.NextDue;

    public async Task<Outcome<ConsultationView>> Discover(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    )
    {
        ConsultationContext context = new(await GrainFactory.CentreQueries.Missing([consultation.Owner], cancellation))
        {
            ClosedCentres = await GrainFactory.ClosedAmong([consultation.Owner], command.By, cancellation),
            NamesForeignNetwork = await IsForeign(consultation.Profile.Network, command.By, cancellation),
        };
        return await RecordConsultation(
            command,
            it => it.Discover(command.By, consultation, context, Clock.Now()),
            cancellation
        );
    }

    public async Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation)
    {
        if (await LoadCurrent(cancellation) is not { } current || current.State.IsHiddenFrom(by))
        {
            return ConsultationRefusals.NotFound;
        }

        return await View(current, by, cancellation);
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
            Coordinates = await Coordinates(command.By, cancellation),
            NamesForeignNetwork = await IsForeign(change.Network, command.By, cancellation),
        };
        var outcome = await RecordConsultation(
            command,
            it => it.Change(command.By, basedOn, change, Clock.Now(), context),
            cancellation
        );
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome;
    }

    public async Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation)
    {
        OrganisationId[] opener = command.By.Organisation is { } own ? [own] : [];
        var context = ConsultationContext.None with
        {
            Coordinates = await Coordinates(command.By, cancellation),
            ClosedCentres = await GrainFactory.ClosedAmong(opener, command.By, cancellation),
        };
        return await RecordConsultation(command, it => it.Open(command.By, Clock.Now(), context), cancellation);
    }

    public Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation) =>
        RecordConsultation(command, it => it.Close(command.By), cancellation);

    public Task<Outcome<ConsultationView>> SetCancelled(
        Command command,
        bool isCancelled,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.SetCancelled(command.By, isCancelled), cancellation);

    public Task<Outcome<ConsultationView>> Decline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.Decline(command.By, centre), cancellation);

    public Task<Outcome<ConsultationView>> Reconsider(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.Reconsider(command.By, centre), cancellation);

    public async Task<Outcome<ResponseView>> BeginResponse(
        Command command,
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notCentres = await UnknownParticipants(response, cancellation);
        var coordinates = await Coordinates(command.By, cancellation);
        var written = new List<(Section? Section, StoredText? Text, Refusal? Refusal)>();
        foreach (var (i, section) in response.Sections.Index())
        {
            written.Add(await PrepareSection(i + 1, section, command.By, cancellation));
        }

        var accessRefusal = CannotRead(command.By) ?? Journal.DurableState.State.ForOwner(command.By, coordinates);
        var refusal = written.FirstOrDefault(it => it.Refusal is not null).Refusal ?? accessRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var sections = await Task.WhenAll(written.Select(it => findings.In(Id, it.Section!, it.Text!.Body)));
        ConsultationContext context = new(notCentres, coordinates)
        {
            ClosedCentres = await GrainFactory.ClosedAmong(
                [response.Lead, .. response.Centres],
                command.By,
                cancellation
            ),
            NamesForeignNetwork = await IsForeign(response.Change?.Network, command.By, cancellation),
        };
        return await RecordResponse(
            command,
            it => it.BeginResponse(command.By, response, context, [.. sections], Clock.Now()),
            Storing([.. written.Select(section => section.Text!).DistinctBy(text => text.Hash)]),
            cancellation
        );
    }

    public async Task<Outcome<ResponseView>> Response(Caller by, CancellationToken cancellation) =>
        CannotReadResponse(by) is { } hidden ? hidden : await views.View(Id, Journal.DurableState, by, cancellation);

    public Task<Outcome<ResponseView>> Freeze(Command command, CancellationToken cancellation) =>
        RecordResponse(command, it => it.Response.Freeze(Work(it, command)), AppendExtras.None, cancellation);

    public Task<Outcome<ResponseView>> BeginSigning(Command command, CancellationToken cancellation) =>
        RecordResponse(command, it => it.BeginSigning(Work(it, command)), AppendExtras.None, cancellation);

    public async Task<Outcome<ResponseView>> Advance(
        Command command,
        ReviewedStep review,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordResponse(
            command,
            it => it.Response.Advance(Work(it, command), review),
            AppendExtras.None,
            cancellation
        );
        return JointResponse.CheckStepWasTaken(review.Step, outcome.Value?.State) ?? outcome;
    }

    public Task<Outcome<ResponseView>> EndSigning(Command command, CancellationToken cancellation) =>
        RecordResponse(command, it => it.Response.EndSigning(Work(it, command)), AppendExtras.None, cancellation);

    public Task<Outcome<ResponseView>> Reopen(Command command, string reason, CancellationToken cancellation) =>
        Journal.DurableState.State.Response.FixedFile is null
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
        var (words, stored, invalid) = ResponseTexts.Words(verdict.Text);
        var refusal = invalid
            ?? CannotRead(command.By)
            ?? Journal.DurableState.State.CheckVerdictRequest(command.By, verdict, Clock.GetUtcNow());
        if (refusal is not null)
        {
            return refusal;
        }

        // Stored texts are salted. An unchanged statement keeps its hash, so that a repeated verdict changes nothing.
        var before = Journal.DurableState.State.Response.Verdicts.FirstOrDefault(it => it.Centre == centre)?.TextHash;
        if (words is not null && before is not null && await texts.Body(before, cancellation) == words)
        {
            stored = [];
        }

        var read = verdict
            .Hashes.OrderBy(it => it.Number)
            .Select(it => new SignedSection(it.Number, Version: 0, it.Hash))
            .ToImmutableArray();
        CentreVerdict given = new(
            centre,
            verdict.Verdict,
            [.. verdict.Except.Distinct().Order()],
            words is null ? null : stored.FirstOrDefault()?.Hash ?? before,
            read,
            verdict.At?.ToUniversalTime() ?? Clock.Now()
        )
        {
            IsDated = verdict.At is not null,
            Findings = words is null ? [] : await findings.In(Id, centre, words),
        };
        var closed = await GrainFactory.ClosedAmong(
            Consultation.SignsNow(verdict) ? [centre] : [],
            command.By,
            cancellation
        );
        return await RecordResponse(
            command,
            it => it.Judge(Work(it, command) with { ClosedCentres = closed }, verdict, given, words),
            Storing(stored),
            cancellation
        );
    }

    protected override Task HandleDue(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        Command command = new(Caller.System, $"{Id}:due@{Journal.DurableState.Version}", "");
        return Record(command, it => it.Due(Clock.Now()), AppendExtras.SkipIfNoEvents, cancellation);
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
                ? Consultation.RefuseAsUnknown(decide)
                : state.DiscardingOutdatedFile(decide(state), Journal.Stream, Clock.Now());
    }

    protected override void OnRecorded(AppendExtras extras)
    {
        texts.Keep(extras.Texts);
        base.OnRecorded(extras);
    }

    private Task<Outcome<ResponseView>> RecordWithReason(
        Command command,
        string? words,
        Func<Consultation, string?, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (_, stored, refusal) = ResponseTexts.Words(words);
        if (refusal is not null)
        {
            return Task.FromResult<Outcome<ResponseView>>(refusal);
        }

        return RecordResponse(command, it => decide(it, stored.FirstOrDefault()?.Hash), Storing(stored), cancellation);
    }

    private async Task<Outcome<ConsultationView>> RecordConsultation(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, decide, AppendExtras.None, cancellation);
        return await outcome.Then(it => View(it, command.By, cancellation));
    }

    private async Task<ConsultationView> View(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => views.View(Id, current, by, await Coordinates(by, cancellation));

    private async Task<Outcome<ResponseView>> RecordResponse(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, decide, extras, cancellation);
        return await outcome.Then(it => views.View(Id, it, command.By, cancellation));
    }

    private WorkContext Work(Consultation state, Command command) => state.WorkBy(command.By, Clock.Now());

    private static AppendExtras Storing(ImmutableArray<StoredText> stored) => AppendExtras.None with { Texts = stored };

    /// <summary>True if the caller edits for a centre that coordinates the national network. The owner needs no such right, so it is not looked up.</summary>
    private async Task<bool> Coordinates(Caller by, CancellationToken cancellation) =>
        Journal.DurableState.State is { Response.IsBegun: false } consultation
        && consultation.ForOwner(by) is not null
        && await GrainFactory.MayEditForAll(by, cancellation);

    /// <summary>True for a new network in which the caller cannot publish.</summary>
    private async Task<bool> IsForeign(NetworkId? network, Caller by, CancellationToken cancellation)
    {
        if (network is not { } named || named == Journal.DurableState.State.Profile.Network)
        {
            return false;
        }

        var poster = by.Organisation ?? Journal.DurableState.State.Owner;
        return !await GrainFactory.MayName(by, poster, [named], cancellation);
    }

    /// <summary>Only a centre can lead. Centres and member organisations can take part.</summary>
    private async Task<ImmutableArray<OrganisationId>> UnknownParticipants(
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notLeading = await GrainFactory.CentreQueries.Missing([response.Lead], cancellation);
        var unknown = await GrainFactory.MemberQueries.Missing([.. response.Centres.Distinct()], cancellation);
        return [.. notLeading.Union(unknown)];
    }

    private Refusal? CannotReadResponse(Caller by) => CannotRead(by) ?? Journal.DurableState.State.Response.CannotRead(by);

    private Refusal? CannotRead(Caller by)
    {
        DeactivateSoonIfUnknown();
        return !Exists || Journal.DurableState.State.IsHiddenFrom(by) ? ConsultationRefusals.NotFound : null;
    }

    private Refusal? CheckSectionExists(int number) => Journal.DurableState.State.Response.CheckSectionExists(number);
}
