namespace NetworkBackend.Updates;

/// <summary>Other updates of the owner have a text or photo that was erased from this one, or may be copies.</summary>
internal sealed record SimilarUpdatesFound(ImmutableArray<UpdateId> Updates) : UpdateEvent;

/// <summary>Staff have erased these similar updates, or chosen to keep them.</summary>
internal sealed record SimilarUpdatesReviewed(ImmutableArray<UpdateId> Updates) : UpdateEvent;

/// <summary>The other updates that may have what was erased from this one.</summary>
/// <remarks>
/// <para>Every erasure records them, and they are a task until staff or a program have decided. The desk asks
/// beforehand, and sends the answer right after the erasure, so a crash between the two leaves the task.</para>
/// <para>Rejected alternative: Erasing them unasked. One of them may be the corrected copy.</para>
/// </remarks>
internal sealed partial record Update
{
    /// <summary>The similar updates about which nobody has decided.</summary>
    public ImmutableArray<UpdateId> SimilarToReview { get; init; } = [];

    public Decision<UpdateEvent> AddSimilarToReview(IEnumerable<UpdateId> similar)
    {
        ImmutableArray<UpdateId> found = [.. similar.Except(SimilarToReview)];
        return found.IsEmpty ? Decision.AlreadySo : new SimilarUpdatesFound(found);
    }

    /// <inheritdoc cref="IUpdateMirroring.AskAboutPossibleCopy"/>
    public Decision<UpdateEvent> AskAboutPossibleCopy(UpdateId copy) =>
        IsPermanentlyWithdrawn || HasErasedWords ? AddSimilarToReview([copy]) : Decision.AlreadySo;

    /// <param name="ofOwner">Those of the updates to erase that have the same owner.</param>
    public Refusal? CheckReview(UpdateViewer viewer, SimilarUpdatesReview review, IEnumerable<UpdateId> ofOwner)
    {
        if (CheckCanListSimilar(viewer) is { } refusal)
        {
            return refusal;
        }

        var isUnclear = review.Erase.Except(ofOwner).Any() || review.Erase.Intersect(review.Keep).Any();
        return isUnclear ? UpdateRefusals.NotSimilar : null;
    }

    public Refusal? CheckCanListSimilar(UpdateViewer viewer) => BeforeDeletion.CheckEditorOfOwner(viewer);

    public bool ShowsSimilarToReview(Caller by) =>
        State != UpdateState.Unknown && by.MayReadFor(Owner) && by.MayReadUpdates();

    /// <summary>The update with only the content that stays after an erasure.</summary>
    public Update RemainderAfter(PlannedErasure erasure) =>
        erasure switch
        {
            { IsWhole: true } => this with { Hashes = None.Hashes },
            { Correction: { } corrected } => this with { Hashes = UpdateTexts.ToHashesAndTexts(corrected).Said },
            _ => this,
        };

    public Decision<UpdateEvent> ReviewSimilarUpdates(SimilarUpdatesReview review)
    {
        ImmutableArray<UpdateId> decided = [.. SimilarToReview.Intersect(review.Erase.Concat(review.Keep))];
        return decided.IsEmpty ? Decision.AlreadySo : new SimilarUpdatesReviewed(decided);
    }
}
