namespace NetworkBackend.Consultations;

/// <summary>
/// Erases a link to a document when it is removed or changed. It can hold an e-mail address or a password, and no page
/// shows a consultation's earlier versions, so nobody is asked first.
/// </summary>
internal static class DocumentErasure
{
    /// <summary>Null if the change cannot remove a document.</summary>
    public static ErasureSearch<Consultation, ConsultationEvent>? SearchFor(
        ConsultationChange change,
        Caller by,
        IJournal<Consultation, ConsultationEvent> journal,
        CancellationToken cancellation
    )
    {
        var mayRemoveDocuments = change.Documents is not null && !journal.LastCommit.State.IsHiddenFrom(by);
        return mayRemoveDocuments ? new(Plan, BasisOf: it => it.Revision) : null;

        async Task<Decision<ConsultationEvent>> Plan(Consultation before, ImmutableArray<ConsultationEvent> events)
        {
            var losesDocument = before.Profile.Documents.Except(before.With(events).Profile.Documents).Any();
            var hashes = losesDocument ? await FindStoredLists(journal, cancellation) : [];
            return hashes.IsEmpty
                ? Decision.AlreadySo
                : Decision.Of<ConsultationEvent>(ResponseRedacted.ForDocuments(hashes)).Erasing(hashes);
        }
    }

    /// <summary>True if a restore has erased the current documents, whose correction came after the backup.</summary>
    public static bool HasErasedDocuments(Consultation consultation) =>
        consultation.Profile.Documents.Any(it => it.Url.Length == 0);

    /// <summary>Each event that describes the consultation has its own copy of all documents.</summary>
    private static async Task<ImmutableArray<string>> FindStoredLists(
        IJournal<Consultation, ConsultationEvent> journal,
        CancellationToken cancellation
    )
    {
        List<string> hashes = [];
        await foreach (var (recorded, _) in journal.ReadHistory(cancellation))
        {
            var change = EventJson<ConsultationEvent>.Read(recorded.Type, recorded.Payload);
            var isDescription = change is ConsultationDiscovered or ConsultationChanged;
            if (isDescription && EventTexts.TextsHashOf(recorded.Payload) is { } hash)
            {
                hashes.Add(hash);
            }
        }

        return [.. hashes];
    }
}
