using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Exporting and submitting a response, and recording its outcome.</summary>
internal sealed partial class ConsultationGrain : IConsultationSubmission
{
    public async Task<Outcome<SubmissionView>> SubmitResponse(
        Command command,
        NewSubmission submission,
        CancellationToken cancellation
    )
    {
        if (Consultation.CheckBackdating(command.By, submission.At, Clock.GetUtcNow()) is { } backdated)
        {
            return backdated;
        }

        var outcome = await OptimisticWrite.RetryWhileOutdated(RenderAndRecord);
        if (outcome.Succeeded)
        {
            await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        }

        return await SubmissionViewOf(outcome, command.By, cancellation);

        async Task<WriteAttempt<Versioned<Consultation>>> RenderAndRecord()
        {
            var before = Committed;
            var at = submission.At?.ToUniversalTime() ?? Clock.Now();
            var sentSubmission = before.CheckCanSubmit(command.By, submission, Clock.Now()) is null
                ? await RenderSubmission(
                    before,
                    submission with
                    {
                        IsUnsent = before.WaitsForSending(command.By, submission),
                    },
                    at,
                    cancellation
                )
                : null;
            var recorded = await Record(
                command,
                it => it.Submit(command.By, submission, before, sentSubmission?.Submission, Clock.Now()),
                sentSubmission is null ? AppendExtras.None : ExtrasWithTexts(sentSubmission.StoredTexts),
                cancellation
            );
            return recorded.ToAttemptOutdatedOnConflict(ConsultationRefusals.ChangedMeanwhile);
        }
    }

    public Task<Outcome<ResponseView>> DiscardUnsentFile(Command command, CancellationToken cancellation) =>
        RecordAndViewResponse(
            command,
            it => it.Response.DiscardFile(command.By, Clock.Now()),
            AppendExtras.None,
            cancellation
        );

    public async Task<ResponseContact?> GetRetainedContact(Caller by, CancellationToken cancellation)
    {
        var refusal = CheckCanReadResponse(by) ?? Committed.Response.CheckIsLead(by);
        return refusal is null ? await files.ReadKeptContact(Committed.Response, cancellation) : null;
    }

    public async Task<Outcome<SubmissionView>> ChangeSubmission(
        Command command,
        long? basedOn,
        SubmissionChange change,
        CancellationToken cancellation
    )
    {
        var (facts, lines) = ResponseTexts.PrepareSubmissionDetails(change);
        var (points, words, refusal) = ResponseTexts.PrepareOutcomePoints(change.Outcome ?? []);
        if (refusal is not null)
        {
            return refusal;
        }

        var extras = AppendExtras.None with { Texts = [.. lines.Concat(words).DistinctBy(it => it.Hash)] };
        var outcome = change.ErasesEarlier
            ? await RecordAndErase(command, Decide, Plan, it => it.Revision, cancellation)
            : await Record(command, Decide, extras, cancellation);
        await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        return await SubmissionViewOf(outcome, command.By, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state)
        {
            var sending = change.SentAt is null
                ? Decision.AlreadySo
                : state.ConfirmFileWasSent(command.By, change.SentFile, Clock.Now());
            var sentResponse = state.With(sending.Events).Response;
            return sending
                .Then(_ => sentResponse.ChangeSubmission(command.By, basedOn, state.Revision, change, facts))
                .Then(_ =>
                    change.Outcome is null
                        ? Decision.AlreadySo
                        : sentResponse.RecordOutcome(command.By, basedOn, state.Revision, points)
                );
        }

        async Task<ErasurePlan<ConsultationEvent>> Plan(Consultation before, ImmutableArray<ConsultationEvent> events)
        {
            var ever = await Journal
                .ReadHistory(cancellation)
                .SelectMany(it => it.After.Response.FinalFile?.ChangeableTextHashes() ?? [])
                .ToListAsync(cancellation);
            var replaced = ever.Except(before.With(events).Response.Submission!.ChangeableTextHashes());
            return new(
                Decision.AlreadySo,
                extras with
                {
                    ExtraStatements = ErasedTexts.DeleteReplacedStatements(Journal.Stream, replaced),
                }
            );
        }
    }

    public Task<Outcome<SubmissionView>> RecordOutcome(
        Command command,
        long? basedOn,
        ImmutableArray<OutcomePoint> points,
        CancellationToken cancellation
    ) =>
        ChangeSubmission(
            command,
            basedOn,
            new(Channel: null, Receipt: null, Reference: null, PublishedUrl: null) { Outcome = points },
            cancellation
        );

    public async Task<Outcome<ResponseFile>> GetResponseFile(Caller by, ResponseFormat format, CancellationToken cancellation)
    {
        var consultation = Committed;
        return consultation.Response.Submission is null && CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await files.RenderCurrent(consultation, format, cancellation);
    }

    public async Task<Outcome<SubmissionView>> GetSubmission(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var state = Committed;
        return CheckCanReadSubmission(by) is { } refusal
            ? refusal
            : await views.BuildView(Id, state, state.AsSubmissionReader(by), cancellation);
    }

    public async Task<Outcome<ResponseFile>> GetSubmittedFile(Caller by, CancellationToken cancellation)
    {
        if (CheckCanReadSubmission(by) is { } refusal)
        {
            return refusal;
        }

        var file = await files.ReadSubmitted(Committed, cancellation);
        return file is null ? ConsultationRefusals.FileRedacted : file;
    }

    public async Task<Outcome<string>> GetSubmittedText(CancellationToken cancellation)
    {
        var consultation = Committed;
        if (consultation.Response.Submission is not { } submission)
        {
            return ConsultationRefusals.NotSubmitted;
        }

        return await files.RenderSubmittedText(consultation, submission).WaitAsync(cancellation);
    }

    /// <summary>A restore has deleted a file again that was discarded after the backup.</summary>
    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        var state = Committed;
        if (state.Response.FixedFile is not null && await files.ReadSubmitted(state, cancellation) is null)
        {
            await DiscardUnsentFile(command, cancellation);
        }
    }

    private sealed record RenderedSubmission(Submission Submission, ImmutableArray<StoredText> StoredTexts);

    private async Task<RenderedSubmission> RenderSubmission(
        Consultation consultation,
        NewSubmission submission,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var (file, names, sender) = await files.RenderFinal(consultation, submission, at, cancellation);
        var storedText = ResponseFiles.EncodeForStorage(file);
        var (facts, lines) = ResponseTexts.PrepareSubmissionDetails(
            new SubmissionChange(submission.Channel, submission.Receipt, submission.Reference, submission.PublishedUrl),
            isSalted: submission.IsUnsent
        );
        SubmissionDetailHashes sending = new(
            facts.Channel!,
            facts.Receipt,
            facts.Reference,
            facts.PublishedUrl,
            sender.Hash
        )
        {
            IsUnsent = submission.IsUnsent,
        };
        Submission rendered = new(
            submission.Format,
            file.Hash,
            file.Content.Length,
            storedText.Hash,
            at,
            names,
            sending
        );
        return new(rendered, [storedText, sender, .. lines]);
    }

    private Task<Outcome<SubmissionView>> SubmissionViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Caller by,
        CancellationToken cancellation
    ) => outcome.Then(it => views.BuildView(Id, it.State, by, cancellation));

    private Refusal? CheckCanReadSubmission(Caller by)
    {
        var state = Committed;
        return CheckCanRead(state.AsSubmissionReader(by)) ?? state.CheckCanReadSubmission(by);
    }
}
