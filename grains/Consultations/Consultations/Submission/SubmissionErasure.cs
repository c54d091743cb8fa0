namespace NetworkBackend.Consultations;

/// <summary>Deletes the channels, receipts, references and outcomes that a submission has had, and has no longer.</summary>
internal static class SubmissionErasure
{
    /// <summary>Null if the change keeps them.</summary>
    public static ErasureSearch<Consultation, ConsultationEvent>? SearchFor(
        SubmissionChange change,
        IJournal<Consultation, ConsultationEvent> journal,
        CancellationToken cancellation
    )
    {
        return change.ErasesEarlier ? new(Plan, BasisOf: it => it.Revision) : null;

        async Task<Decision<ConsultationEvent>> Plan(Consultation before, ImmutableArray<ConsultationEvent> events)
        {
            var everStored = await journal
                .ReadHistory(cancellation)
                .SelectMany(it => it.After.Response.FinalFile?.ChangeableTextHashes() ?? [])
                .ToListAsync(cancellation);
            var kept = before.With(events).Response.Submission!.ChangeableTextHashes();
            return Decision.Of<ConsultationEvent>().Deleting([.. everStored.Except(kept)]);
        }
    }
}
