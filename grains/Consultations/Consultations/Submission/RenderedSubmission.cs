namespace NetworkBackend.Consultations;

/// <summary>A submission that is about to be recorded.</summary>
/// <param name="Texts">Its file, its sender and the details of its dispatch.</param>
internal sealed record RenderedSubmission(Submission Submission, ImmutableArray<StoredText> Texts)
{
    /// <summary>Renders the file. Returns null if the request will be refused.</summary>
    public static async Task<RenderedSubmission?> Render(
        ResponseFiles files,
        Consultation consultation,
        Caller by,
        NewSubmission request,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (consultation.CheckCanSubmit(by, request, now) is not null)
        {
            return null;
        }

        var submission = request with { IsUnsent = consultation.WaitsForSending(by, request) };
        var at = request.At?.ToUniversalTime() ?? now;
        var (file, names, sender) = await files.RenderFinal(consultation, submission, at, cancellation);
        var storedFile = ResponseFiles.EncodeForStorage(file);
        var (details, detailTexts) = PrepareDetails(submission, sender);
        Submission rendered = new(request.Format, file.Hash, file.Content.Length, storedFile.Hash, at, names, details);
        return new(rendered, [storedFile, sender, .. detailTexts]);
    }

    private static (SubmissionDetailHashes Details, ImmutableArray<StoredText> Texts) PrepareDetails(
        NewSubmission submission,
        StoredText sender
    )
    {
        SubmissionChange typed = new(
            submission.Channel,
            submission.Receipt,
            submission.Reference,
            submission.PublishedUrl
        );
        var (hashed, texts) = ResponseTexts.PrepareSubmissionDetails(typed, isSalted: submission.IsUnsent);
        SubmissionDetailHashes details = new(
            hashed.Channel!,
            hashed.Receipt,
            hashed.Reference,
            hashed.PublishedUrl,
            sender.Hash
        )
        {
            IsUnsent = submission.IsUnsent,
        };
        return (details, texts);
    }
}
