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
        if (await LoadForEditor(by, cancellation) is not { } update)
        {
            return [];
        }

        var staying = erasure switch
        {
            { IsWhole: true } => Update.None.Hashes,
            { Correction: { } corrected } => UpdateTexts.ToHashesAndTexts(corrected).Said,
            _ => update.Hashes,
        };
        var remainder = update with { Hashes = staying };
        var redactions = await RedactionsOfEarlierContent(remainder, erasure.Revision, reasonHash: "", cancellation);
        return await FindSimilar(update.Owner, redactions, cancellation);
    }

    public async Task<ImmutableArray<SimilarUpdate>> ListSimilarToReview(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var update = Committed;
        var mayRead = Exists && by.MayReadFor(update.Owner) && by.MayReadUpdates();
        return mayRead ? await similar.Describe(update.Owner, update.SimilarToReview, cancellation) : [];
    }

    public async Task<Outcome<UpdateView>> ReviewSimilarUpdates(
        Command command,
        SimilarUpdatesReview review,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var viewer = await LoadViewer(command.By, cancellation);
        var ofOwner = Exists ? await similar.FilterByOwner(Committed.Owner, review.Erase.Remove(Id), cancellation) : [];
        if (Committed.CheckReview(viewer, review, ofOwner) is { } refusal)
        {
            DeactivateSoonIfUnknown();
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

        return await RecordAndView(command, (it, _) => it.RecordReview(review), AppendExtras.None, cancellation);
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
        return outcome.Succeeded ? await grain.ReviewSimilarUpdates(command.Step("review"), decided, cancellation) : outcome;
    }

    private async Task<Update?> LoadForEditor(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var viewer = await LoadViewer(by, cancellation);
        return Committed.CheckCanListSimilar(viewer) is null ? Committed : null;
    }

    private Task<ImmutableArray<SimilarUpdate>> FindSimilar(
        OrganisationId owner,
        IReadOnlyCollection<TextsRedacted> redactions,
        CancellationToken cancellation
    ) =>
        similar.Find(
            Id,
            owner,
            redactions.SelectMany(it => it.Hashes),
            redactions.SelectMany(it => it.Pictures ?? []),
            cancellation
        );

    /// <summary>Adds to a plan what follows from its redactions: for the original, and for similar updates.</summary>
    /// <param name="isRequested">False if the server erases by itself, so that nobody has asked to be removed.</param>
    private async Task<ErasurePlan<UpdateEvent>> WithFollowUp(
        ErasurePlan<UpdateEvent> plan,
        PendingErasure erasure,
        IReadOnlyCollection<TextsRedacted> redactions,
        bool isRequested,
        CancellationToken cancellation
    )
    {
        var ofOriginal = await originalErasure.Plan(erasure, cancellation);
        var found = isRequested ? await FindSimilar(erasure.After.Owner, redactions, cancellation) : [];
        var decision = plan
            .Decision.Then(_ => ofOriginal.Decision)
            .Then(_ => erasure.After.RecordSimilar(found.Select(it => it.Id)));
        var extras = plan.Extras with
        {
            Texts = plan.Extras.Texts.AddRange(ofOriginal.Extras.Texts),
            ExtraStatements = plan.Extras.ExtraStatements.AddRange(ofOriginal.Extras.ExtraStatements),
        };
        return new(decision, extras);
    }
}
