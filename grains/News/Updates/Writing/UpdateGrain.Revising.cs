using NetworkBackend.Centres;
using NetworkBackend.Files;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Changes of an update's content, and its revisions.</summary>
internal sealed partial class UpdateGrain : IUpdateRevising
{
    public Task<Outcome<UpdateView>> Revise(Command command, UpdateChange change, CancellationToken cancellation) =>
        OptimisticWrite.RetryWhileOutdated(() => TryRevise(command, change, post: null, cancellation));

    public async Task<Outcome<ImmutableArray<RevisionSummary>>> ListRevisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var visible = await ReadIfVisible(by, cancellation);
        if (!visible.Succeeded)
        {
            return visible.Refusal;
        }

        var update = visible.Value.State;
        var lastHidden = update.OldestRevisionReadableBy(by) - 1;
        return update.HidesTextsFrom(by)
            ? ImmutableArray<RevisionSummary>.Empty
            : await history.ListRevisions(by, Math.Max(after, lastHidden), limit, cancellation);
    }

    public async Task<Outcome<UpdateRevision>> GetRevision(Caller by, int number, CancellationToken cancellation)
    {
        var visible = await ReadIfVisible(by, cancellation);
        if (!visible.Succeeded)
        {
            return visible.Refusal;
        }

        var mayRead = visible.Value.State.IsRevisionVisibleTo(by, number);
        var revision = mayRead ? await history.FindRevision(by, number, cancellation) : null;
        return revision is null ? UpdateRefusals.NoRevision : revision;
    }

    private async Task<WriteAttempt<UpdateView>> TryRevise(
        Command command,
        UpdateChange change,
        PostRevision? post,
        CancellationToken cancellation
    )
    {
        var revision = await PrepareRevision(command.By, change, post, cancellation);
        var review = await ReviewRevision(command, revision, cancellation);
        revision = revision with { Review = review, IsFromDesk = command.IsFromDesk };
        var outcome = change.ErasesEarlier
            ? await CorrectAndEraseEarlierRevisions(command, revision, number: null, cancellation)
            : await Execute(
                command,
                (it, viewer) => revision.Decide(it, viewer, Clock.Now()),
                cancellation,
                revision.Options
            );
        await revision.Context.AltTextChanges.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome.ToAttemptOutdatedOnConflict(UpdateRefusals.WrittenMeanwhile);
    }

    private async Task<RevisionDecision> PrepareRevision(
        Caller by,
        UpdateChange change,
        PostRevision? post,
        CancellationToken cancellation
    )
    {
        var before = Committed;
        change = await ResolveConflictingPictures(change, before, cancellation);
        var erasedPictures = await lookup.FindErasedPictures(Id, before.Owner, change, cancellation);
        change = erasedPictures.ApplyTo(change, before.Hashes);
        change = post?.MergeWithOtherWritersParts(change) ?? change;
        ImmutableArray<AttachedFile>? files = change.Files is { } ids
            ? await lookup.FindFiles(before.Owner, ids, cancellation)
            : null;
        var context = await lookup.LoadContext(change, before, files, cancellation);
        MergedContent content = new(await history.CurrentContent(cancellation), before.Hashes, change, files);

        RevisionNeeds needs = new(change, IsFromPost: post is not null);
        var altTexts = needs.AltTextsToSave(content.After);
        var centres = needs.CentresToCheckForClosing(before.Owner);
        var replaced = needs.SearchesReplacedFiles
            ? await history.FilesReplacedBy(Id, content.ApplyChangeToHashes(before.Hashes), cancellation)
            : null;
        context = context with
        {
            ClosedCentres = await GrainFactory.ClosedAmong(centres, by, cancellation),
            AltTextChanges = await AltTextChange.Prepare(GrainFactory, by, altTexts, cancellation),
        };
        return new(before, content, context) { MirrorOrImportRevision = post, FilesToErase = replaced };
    }

    private async Task<PublicationReview?> ReviewRevision(
        Command command,
        RevisionDecision revision,
        CancellationToken cancellation
    )
    {
        var before = revision.UpdateWhenPrepared;
        var content = revision.Content;
        RevisionNeeds needs = new(content.Change, IsFromPost: revision.MirrorOrImportRevision is not null);
        if (needs.IsPublicElsewhere || !IdentityNumberCheck.AppliesTo(command, before.Owner))
        {
            return null;
        }

        var published = before.WasPublishedOrIsScheduled ? content.Before : null;
        var becomesPublic = before.WasPublishedOrIsScheduled || needs.PublishesOrSchedules;
        var finding = becomesPublic
            ? await GrainFactory.CheckIdentityNumbers(content.After, published, cancellation)
            : null;
        return new(before, finding);
    }

    /// <summary>A conflict that is ambiguous stays in the change, to be refused once the caller is checked.</summary>
    private async Task<UpdateChange> ResolveConflictingPictures(
        UpdateChange change,
        Update before,
        CancellationToken cancellation
    )
    {
        if (change.Conflicting is not { } sentPictures)
        {
            return change;
        }

        // A draft keeps its revision when it is edited, and is published with it.
        var hasReadCurrent = before.Revision > 1 && sentPictures.Revision == before.Revision;
        var earlier = hasReadCurrent ? [] : await history.ListWritings(cancellation);
        var storedContent = await history.CurrentContent(cancellation);
        var pictures = PictureConflicts.ResolveWantedPictures(
            sentPictures,
            storedContent,
            [.. earlier.Select(it => it.Said)]
        );
        change = change with { Pictures = pictures, Picture = null, HasNoPicture = false };
        return pictures is null ? change : change with { Conflicting = null };
    }
}
