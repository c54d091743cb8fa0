namespace NetworkBackend.Consultations;

/// <summary>A change of a submission, ready to be stored.</summary>
/// <param name="Hashed">The request with hashes in place of its channel, receipt and reference.</param>
/// <param name="Points">The request's outcome, with hashes; empty if it has none.</param>
internal sealed record PreparedSubmissionChange(
    SubmissionChange Request,
    SubmissionChange Hashed,
    ImmutableArray<StoredOutcomePoint> Points,
    ImmutableArray<StoredText> Texts
)
{
    /// <summary>Also returns the refusal of an invalid outcome, which comes before all others.</summary>
    public static (PreparedSubmissionChange Change, Refusal? Refusal) Prepare(SubmissionChange request)
    {
        var (hashed, detailTexts) = ResponseTexts.PrepareSubmissionDetails(request);
        var (points, outcomeTexts, refusal) = ResponseTexts.PrepareOutcomePoints(request.Outcome ?? []);
        var texts = detailTexts.Concat(outcomeTexts).DistinctBy(it => it.Hash);
        return (new(request, hashed, points, [.. texts]), refusal);
    }
}
