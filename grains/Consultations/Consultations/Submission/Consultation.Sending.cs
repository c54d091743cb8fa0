using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>The two ways out of a fixed file: the lead confirms that it was sent, or it is discarded.</summary>
internal sealed partial record Consultation
{
    /// <summary>
    /// The caller as a reader of the submission. A key without a scope for it sees what the public sees.
    /// </summary>
    public Caller AsSubmissionReader(Caller by) =>
        by.MayReadResponses() || IsSenderOfFixedFile(by) ? by : Caller.Public;

    /// <summary>A submission is public. A fixed file counts as one only for those who have to send it.</summary>
    public Refusal? CheckCanReadSubmission(Caller by)
    {
        var hasSubmission = Response.Submission is not null || IsSenderOfFixedFile(by);
        return CheckCanRead(AsSubmissionReader(by)) ?? (hasSubmission ? null : ConsultationRefusals.NotSubmitted);
    }

    /// <summary>Until the submission, only the parties get the text as a file.</summary>
    public Refusal? CheckCanExport(Caller by) => Response.Submission is null ? CheckCanReadResponse(by) : null;

    /// <summary>
    /// True if a submission only fixes the file, and nothing is public until the lead confirms that it was sent. An
    /// op-ed is submitted once it is printed, and an operator imports what was sent long ago.
    /// </summary>
    public bool WaitsForSending(Caller by, NewSubmission submission)
    {
        var isImport = by.IsOperator && (submission.At is not null || LeftToOperator || Response.IsLeftToOperator);
        return submission.IsUnsent || !(IsOpEd || isImport);
    }

    /// <summary><see cref="SubmitResponse"/>, with the texts of the rendered file.</summary>
    public Decision<ConsultationEvent> SubmitResponseAndStoreFile(
        Caller by,
        NewSubmission request,
        Consultation madeOf,
        RenderedSubmission? rendered,
        DateTimeOffset now
    ) => SubmitResponse(by, request, madeOf, rendered?.Submission, now).Storing(rendered?.Texts ?? []);

    /// <summary>One request can confirm that the file was sent, change the details and record the outcome.</summary>
    /// <param name="basedOn">The revision that the change is based on; null for any.</param>
    public Decision<ConsultationEvent> ChangeSubmission(
        Caller by,
        long? basedOn,
        PreparedSubmissionChange change,
        DateTimeOffset now
    )
    {
        var request = change.Request;
        var sending = request.SentAt is null ? Decision.AlreadySo : ConfirmFileWasSent(by, request.SentFile, now);
        var sent = With(sending.Events).Response;
        return sending
            .Then(_ => sent.ChangeSubmission(by, basedOn, Revision, request, change.Hashed))
            .Then(_ =>
                request.Outcome is null ? Decision.AlreadySo : sent.RecordOutcome(by, basedOn, Revision, change.Points)
            )
            .Storing(change.Texts);
    }

    /// <summary>No date refuses this, because the letter has left already.</summary>
    /// <param name="sentFile">The hash of the file that was sent; null for the current one.</param>
    /// <param name="now">The current time, which becomes that of the submission.</param>
    public Decision<ConsultationEvent> ConfirmFileWasSent(Caller by, FileHash? sentFile, DateTimeOffset now)
    {
        if (CheckCanConfirmSending(by) is { } refusal)
        {
            return refusal;
        }

        if (sentFile is not null && sentFile != Response.FinalFile?.Hash)
        {
            return ConsultationRefusals.FileWasDiscarded;
        }

        if (Response.FixedFile is not { } file)
        {
            return Decision.AlreadySo;
        }

        var sentSubmission = file with { At = now, FixedAt = file.At, Facts = file.Facts with { IsUnsent = false } };
        return SubmissionEvents(sentSubmission).ToImmutableArray();
    }

    /// <summary>Completes any decision with what follows from it for a fixed file and a kept contact person.</summary>
    public Decision<ConsultationEvent> WithEffectsOnFixedFile(
        Decision<ConsultationEvent> decision,
        string stream,
        DateTimeOffset now
    )
    {
        if (decision.Preparation is not null)
        {
            return decision;
        }

        var completed = DiscardFileIfOutdated(DeleteContactIfDropped(decision, stream), stream, now);

        // A fixed file delays the conversion of an earlier release's timetable until it is discarded.
        return Response.FixedFile is null
            ? completed
            : completed.Then(events => TimetableConversion.EventsIfDue(With(events), now));
    }

    /// <summary>
    /// Some steps cannot wait for the lead, such as an erasure, or a withdrawal that a restore
    /// repeats. They discard the fixed file, and a discarded file is deleted in the same transaction.
    /// </summary>
    public Decision<ConsultationEvent> DiscardFileIfOutdated(
        Decision<ConsultationEvent> decision,
        string stream,
        DateTimeOffset now
    )
    {
        if (Response.FixedFile is not { } file || !decision.Events.Any(MakesFixedFileOutdated))
        {
            return decision;
        }

        var isDiscarded = decision.Events.Any(it => it is ResponseFileDiscarded);
        var discarding = isDiscarded
            ? decision
            : decision with
            {
                Events = [new ResponseFileDiscarded(now), .. decision.Events],
            };
        var keptContact = With(discarding.Events).Response.KeptContact;
        return AddDeletion(discarding, stream, file.FileAndTextHashes().Where(it => it != keptContact));
    }

    /// <summary>A kept contact person is deleted as soon as the response has no use for it.</summary>
    private Decision<ConsultationEvent> DeleteContactIfDropped(Decision<ConsultationEvent> decision, string stream) =>
        Response.KeptContact is { } contact && With(decision.Events).Response.CurrentContact != contact
            ? AddDeletion(decision, stream, [contact])
            : decision;

    /// <summary>As the last statements, so that a text which the decision redacts keeps its row as a trace.</summary>
    private static Decision<ConsultationEvent> AddDeletion(
        Decision<ConsultationEvent> decision,
        string stream,
        IEnumerable<string> hashes
    ) => decision.Writing(ErasedTexts.DeleteSideTextsStatements(stream, hashes));

    private bool IsSenderOfFixedFile(Caller by) =>
        Response.FixedFile is not null && by.MayEditFor(Response.Lead) && by.MaySubmitResponses();

    private Refusal? CheckCanConfirmSending(Caller by) =>
        Response.Submission is null ? Response.CheckIsLead(by) : Response.CheckCanChangeSubmission(by);

    private static bool MakesFixedFileOutdated(ConsultationEvent change) =>
        change
            is ResponseFileDiscarded
                or ResponseRedacted { IsOfDocuments: false }
                or ResponseAbandoned
                or VerdictGiven
                or PartyLeft
                or LeadChanged;
}
