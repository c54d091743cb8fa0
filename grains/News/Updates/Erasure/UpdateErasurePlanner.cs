using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Updates;

/// <summary>Searches an update's history for what an erasure has to cover. One instance for each activation.</summary>
/// <remarks>Each plan takes the state before the command, and the events that the command has decided on.</remarks>
internal sealed class UpdateErasurePlanner(
    IJournal<Update, UpdateEvent> journal,
    UpdateHistory history,
    UpdateLookup lookup,
    OriginalErasure originals,
    TagErasurePlanner tags,
    SimilarUpdates similar,
    TimeProvider clock
) : IScoped
{
    private static readonly StoredText correctionReason = StoredTextFactory.FromBody(ErasedTexts.AfterCorrection);
    private static readonly StoredText deletedPictureReason = StoredTextFactory.FromBody("Et bilde er slettet.");

    private UpdateId Id => new(GrainAccess.IdOfStream(journal.Stream));

    /// <summary>What goes with the texts of a redacted revision.</summary>
    public ErasureSearch<Update, UpdateEvent> ForRedaction(
        Command command,
        RedactionRequest redaction,
        RedactionContext context,
        CancellationToken cancellation
    )
    {
        return new(Plan, it => it.PlanningBasis, Contended: UpdateRefusals.WrittenMeanwhile);

        async Task<Decision<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var plan = Decision.Of<UpdateEvent>().Writing(MediaErasures(context.PicturesToErase, context.FilesToErase));
            if (before.State == UpdateState.Withdrawn)
            {
                plan = plan.Writing(UnsavedCopies.DeleteFormsStatement(journal.Stream));
            }

            var reason = StoredTextFactory.FromBody(redaction.Reason);
            PendingErasure erasure = new(Id, before, before.With(events), reason.Hash);
            var ofTags = await tags.Plan(erasure, redaction.Revision, cancellation);
            plan = plan.Then(_ => ofTags);
            if (events.IsEmpty)
            {
                return plan;
            }

            // Where the server erases by itself, nobody has asked to be removed from similar updates.
            var isOfCopy = before.State == UpdateState.Merged || WithdrawalReasons.IsAutomatic(redaction.Reason);
            TextsRedacted[] requested = command.IsExpiry || isOfCopy ? [] : [.. events.OfType<TextsRedacted>()];
            return await AddFollowUp(plan, erasure, requested, cancellation);
        }
    }

    /// <summary>What earlier revisions have and the update lacks.</summary>
    /// <param name="correction">The change that is saved with the erasure; null for none.</param>
    /// <param name="revision">The only revision to erase; null for all.</param>
    public ErasureSearch<Update, UpdateEvent> ForEarlierRevisions(
        RevisionDecision? correction,
        int? revision,
        CancellationToken cancellation
    )
    {
        return new(Plan, it => it.PlanningBasis);

        async Task<Decision<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var corrected = before.With(events);
            var redactions = await FindEarlierContent(corrected, revision, cancellation);
            var published = await history.ListPublishedContents(cancellation);
            var plan = Erase([.. redactions.Select(it => before.MarkAsNewsIfShared(it, published))], correctionReason);

            PendingErasure erasure = new(Id, before, corrected.With(plan.Events), correctionReason.Hash)
            {
                NewTexts = correction?.Content.TextsToStore ?? [],
                IsFromWebsite = correction?.MirrorOrImportRevision is not null,
            };
            var ofTags = await tags.Plan(erasure, revision, cancellation);
            plan = plan.Then(_ => ofTags);

            // A mirror may ask for an erasure with every post, also if there is nothing to erase.
            if (erasure.IsFromWebsite && redactions.All(it => it.Languages.IsEmpty && it.Pictures is null))
            {
                return plan;
            }

            return await AddFollowUp(plan, erasure, redactions, cancellation);
        }
    }

    /// <summary>The captions and credits of a deleted picture, in all revisions.</summary>
    public ErasureSearch<Update, UpdateEvent> ForDeletedPicture(PictureId picture, CancellationToken cancellation)
    {
        return new(Plan, it => it.WriteCount);

        async Task<Decision<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var ownWritings = await history.ListWritings(cancellation);
            var writings = ownWritings.Select(it => it.Said).Concat(before.Originals.Select(it => it.Said));
            var isNews = await lookup.WasPictureDeletedByStaff(picture, cancellation);
            var published = isNews ? await history.ListPublishedContents(cancellation) : [];
            var reason = deletedPictureReason;
            var redaction = before.RedactionEventForDeletedPicture(
                picture,
                writings,
                published,
                reason.Hash,
                clock.Now()
            );
            return redaction is null ? Decision.AlreadySo : Erase([redaction], reason);
        }
    }

    /// <summary>What an announced item has erased; null if it asks for no erasure.</summary>
    public ErasureSearch<Update, UpdateEvent>? ForAnnouncement(
        Announcement announcement,
        CancellationToken cancellation
    )
    {
        return announcement.ErasesEarlier ? new(Plan, BasisOf) : null;

        static object BasisOf(Update update) =>
            (
                update.WriteCount,
                update.State,
                update.Redactions.Length,
                update.Hashes.Networks.Length,
                update.AnswerComments.LastOrDefault()
            );

        async Task<Decision<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            // A withdrawn announcement cannot be corrected, so nothing of it is kept.
            var after = before.With(events);
            var redactions =
                after.State == UpdateState.Withdrawn
                    ? await FindAllContent(after, cancellation)
                    : await FindEarlierContent(after, revision: null, cancellation);
            if (announcement.ErasedBy is { } eraser)
            {
                var published = await history.ListPublishedContents(cancellation);
                var attributed = redactions.Select(it => it with { ErasedBy = eraser });
                redactions = [.. attributed.Select(it => after.MarkAsNewsIfShared(it, published))];
            }

            var plan = Erase(redactions, correctionReason);
            PendingErasure erasure = new(Id, before, after.With(plan.Events), correctionReason.Hash);
            var ofTags = await tags.Plan(erasure, revision: null, cancellation);
            return plan.Then(_ => ofTags);
        }
    }

    /// <summary>The owner's other updates that have something which an erasure would cover.</summary>
    public async Task<ImmutableArray<SimilarUpdate>> FindSimilarBefore(
        Update update,
        PlannedErasure erasure,
        CancellationToken cancellation
    )
    {
        var redactions = await FindEarlierContent(update.RemainderAfter(erasure), erasure.Revision, cancellation);
        return await FindSimilar(update.Owner, redactions, cancellation);
    }

    /// <summary>The events that erase what a revision, or any, has and the update lacks.</summary>
    private async Task<TextsRedacted[]> FindEarlierContent(Update update, int? revision, CancellationToken cancellation)
    {
        var all = await history.ListWritings(cancellation);
        var writings = all.RemoveAll(it => revision is not null && it.Revision != revision);
        var pictures = await lookup.FindStoredPictures(writings.SelectMany(it => it.Said.PictureIds()), cancellation);
        return [.. update.RedactionsOfEarlierContent(writings, pictures, correctionReason.Hash, clock.Now())];
    }

    /// <summary>The events that erase all revisions and all comments.</summary>
    private async Task<TextsRedacted[]> FindAllContent(Update update, CancellationToken cancellation)
    {
        var emptied = update with { Hashes = Update.None.Hashes };
        var earlier = await FindEarlierContent(emptied, revision: null, cancellation);
        var redactions = Array.ConvertAll(earlier, it => it with { OfDrafts = null });
        var comments = await history.CommentHashesOf(centre: null, cancellation);
        return comments.IsEmpty ? redactions : [.. redactions, TextsRedacted.ForComments(comments, clock.Now())];
    }

    /// <summary>Adds what follows for the original, and for similar updates.</summary>
    /// <param name="requested">The redactions that somebody has asked for.</param>
    private async Task<Decision<UpdateEvent>> AddFollowUp(
        Decision<UpdateEvent> plan,
        PendingErasure erasure,
        TextsRedacted[] requested,
        CancellationToken cancellation
    )
    {
        var ofOriginal = await originals.Plan(erasure, cancellation);
        var found = requested.Length == 0 ? [] : await FindSimilar(erasure.After.Owner, requested, cancellation);
        return plan.Then(_ => ofOriginal).Then(_ => erasure.After.AddSimilarToReview(found.Select(it => it.Id)));
    }

    private Task<ImmutableArray<SimilarUpdate>> FindSimilar(
        OrganisationId owner,
        TextsRedacted[] redactions,
        CancellationToken cancellation
    )
    {
        var hashes = redactions.SelectMany(it => it.Hashes);
        var pictures = redactions.SelectMany(it => it.Pictures ?? []);
        return similar.Find(Id, owner, hashes, pictures, cancellation);
    }

    /// <summary>Records the events, and erases the texts, pictures and files that they list.</summary>
    private Decision<UpdateEvent> Erase(TextsRedacted[] redactions, StoredText reason)
    {
        var decision = Decision.Of<UpdateEvent>([.. redactions]).Storing(reason);
        foreach (var redaction in redactions)
        {
            var media = MediaErasures(redaction.Pictures ?? [], redaction.Files ?? []);
            decision = decision.Erasing(redaction.Hashes).Writing(media);
        }

        return decision;
    }

    private IEnumerable<Statement> MediaErasures(ImmutableArray<PictureId> pictures, ImmutableArray<FileId> files) =>
        [
            .. pictures.SelectMany(it => StoredPictures.EraseIfUnusedStatements(it, Id, clock.Now())),
            .. FileTables.EraseUnusedFilesStatements(files, Id),
        ];
}
