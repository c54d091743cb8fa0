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
        var refusal = Consultation.CheckBackdating(command.By, submission.At, Clock.GetUtcNow());
        return refusal ?? await OptimisticWrite.RetryWhileOutdated(RenderAndSubmit);

        async Task<WriteAttempt<SubmissionView>> RenderAndSubmit()
        {
            var before = Committed;
            var rendered = await RenderedSubmission.Render(
                files,
                before,
                command.By,
                submission,
                Clock.Now(),
                cancellation
            );
            var outcome = await Execute(
                command,
                it => it.SubmitResponseAndStoreFile(command.By, submission, before, rendered, Clock.Now()),
                BuildSubmissionView,
                cancellation,
                CommandOptions.WaitsForOutbox
            );
            return outcome.ToAttemptOutdatedOnConflict(ConsultationRefusals.ChangedMeanwhile);
        }
    }

    public Task<Outcome<ResponseView>> DiscardUnsentFile(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.Response.DiscardUnsentFile(command.By, Clock.Now()), BuildResponseView, cancellation);

    public async Task<Outcome<SubmissionView>> ChangeSubmission(
        Command command,
        long? basedOn,
        SubmissionChange change,
        CancellationToken cancellation
    )
    {
        var (prepared, invalid) = PreparedSubmissionChange.Prepare(change);
        if (invalid is not null)
        {
            return invalid;
        }

        return await Execute(
            command,
            it => it.ChangeSubmission(command.By, basedOn, prepared, Clock.Now()),
            BuildSubmissionView,
            cancellation,
            CommandOptions.WaitsForOutbox,
            SubmissionErasure.SearchFor(change, Journal, cancellation)
        );
    }

    /// <summary>A restore has deleted a file again that was discarded after the backup.</summary>
    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await files.IsFixedFileMissing(Committed, cancellation))
        {
            await DiscardUnsentFile(command, cancellation);
        }
    }

    public async Task<ResponseContact?> GetRetainedContact(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        var refusal = consultation.CheckCanReadResponse(by) ?? consultation.Response.CheckIsLead(by);
        return refusal is null ? await files.ReadKeptContact(consultation.Response, cancellation) : null;
    }

    public async Task<Outcome<ResponseFile>> GetResponseFile(
        Caller by,
        ResponseFormat format,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanExport(by) is { } refusal
            ? refusal
            : await files.RenderCurrent(consultation, format, cancellation);
    }

    public async Task<Outcome<SubmissionView>> GetSubmission(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckCanReadSubmission(by) is { } refusal
            ? refusal
            : await BuildSubmissionView(current, current.State.AsSubmissionReader(by), cancellation);
    }

    public async Task<Outcome<ResponseFile>> GetSubmittedFile(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        if (consultation.CheckCanReadSubmission(by) is { } refusal)
        {
            return refusal;
        }

        var file = await files.ReadSubmitted(consultation, cancellation);
        return file is null ? ConsultationRefusals.FileRedacted : file;
    }

    public async Task<Outcome<string>> GetSubmittedText(CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.Response.Submission is { } submission
            ? await files.RenderSubmittedText(consultation, submission).WaitAsync(cancellation)
            : ConsultationRefusals.NotSubmitted;
    }

    private Task<SubmissionView> BuildSubmissionView(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => views.BuildView(Id, current.State, by, cancellation);
}
