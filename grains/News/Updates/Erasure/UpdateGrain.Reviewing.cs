namespace NetworkBackend.Updates;

/// <summary>The owner's other updates that have what is erased from this one.</summary>
internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason, which is public.</summary>
    private const string ErasedWithSimilar = "Saken er ikke lenger tilgjengelig.";

    public async Task<ImmutableArray<SimilarUpdate>> ListSimilarBeforeErasure(
        Caller by,
        PlannedErasure erasure,
        CancellationToken cancellation
    )
    {
        await Read(cancellation);
        var viewer = await LoadViewer(by, cancellation);
        var update = Committed;
        var mayErase = update.CheckCanListSimilar(viewer) is null;
        return mayErase ? await erasures.FindSimilarBefore(update, erasure, cancellation) : [];
    }

    public async Task<ImmutableArray<SimilarUpdate>> ListSimilarToReview(Caller by, CancellationToken cancellation)
    {
        var (update, _) = await Read(cancellation);
        return update.ShowsSimilarToReview(by)
            ? await similar.Describe(update.Owner, update.SimilarToReview, cancellation)
            : [];
    }

    public async Task<Outcome<UpdateView>> ReviewSimilarUpdates(
        Command command,
        SimilarUpdatesReview review,
        CancellationToken cancellation
    )
    {
        await Read(cancellation);
        var viewer = await LoadViewer(command.By, cancellation);
        var ofOwner = Exists ? await similar.FilterByOwner(Committed.Owner, review.Erase.Remove(Id), cancellation) : [];
        if (Committed.CheckReview(viewer, review, ofOwner) is { } refusal)
        {
            return refusal;
        }

        // The task ends last, so that it outlives a crash.
        foreach (var other in review.Erase)
        {
            var erased = await EraseSimilar(command.Step($"similar:{other}"), other, review, cancellation);
            if (!erased.Succeeded)
            {
                return erased.Refusal;
            }
        }

        return await Execute(command, (it, _) => it.ReviewSimilarUpdates(review), cancellation);
    }

    private async Task<Outcome<UpdateView>> EraseSimilar(
        Command command,
        UpdateId other,
        SimilarUpdatesReview review,
        CancellationToken cancellation
    )
    {
        var grain = GrainFactory.Update(other);
        var outcome = await grain.Erase(command, ErasedWithSimilar, cancellation);

        // Its own erasure finds the updates about which staff have just decided.
        SimilarUpdatesReview decided = new(Erase: [], Keep: [Id, .. review.Keep, .. review.Erase]);
        return outcome.Succeeded
            ? await grain.ReviewSimilarUpdates(command.Step("review"), decided, cancellation)
            : outcome;
    }
}
