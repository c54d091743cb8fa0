using NetworkBackend.Centres;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Changes of an update's content, and its revisions.</summary>
internal sealed partial class UpdateGrain : IUpdateRevising
{
    /// <summary>The recorded reason, for readers and staff.</summary>
    private static readonly StoredText fileReplaced = StoredTextFactory.FromBody("Fila er erstattet av en ny versjon.");

    public Task<Outcome<UpdateView>> Revise(Command command, UpdateChange change, CancellationToken cancellation) =>
        OptimisticWrite.RetryWhileOutdated(() => TryRevise(command, change, post: null, cancellation));

    public async Task<Outcome<ImmutableArray<RevisionSummary>>> ListRevisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        if (CheckVisible(await LoadViewer(by, cancellation)) is { } refusal)
        {
            return refusal;
        }

        var lastHidden = Committed.OldestRevisionReadableBy(by) - 1;
        return Committed.HidesTextsFrom(by)
            ? ImmutableArray<RevisionSummary>.Empty
            : await history.ListRevisions(by, Math.Max(after, lastHidden), limit, cancellation);
    }

    public async Task<Outcome<UpdateRevision>> GetRevision(Caller by, int number, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        if (CheckVisible(await LoadViewer(by, cancellation)) is { } refusal)
        {
            return refusal;
        }

        if (!Committed.IsRevisionVisibleTo(by, number))
        {
            return UpdateRefusals.NoRevision;
        }

        return await history.FindRevision(by, number, cancellation) is { } revision
            ? revision
            : UpdateRefusals.NoRevision;
    }

    private async Task<WriteAttempt<UpdateView>> TryRevise(
        Command command,
        UpdateChange change,
        PostRevision? post,
        CancellationToken cancellation
    )
    {
        var revision = await PrepareRevision(command.By, change, post, cancellation);
        var outcome = change.ErasesEarlier
            ? await EraseEarlier(command, revision, number: null, cancellation)
            : await RecordAndView(command, Decide, AppendExtrasFor(revision), cancellation);
        await revision.Context.AltTextChanges.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome.ToAttemptOutdatedOnConflict(UpdateRefusals.WrittenMeanwhile);

        Decision<UpdateEvent> Decide(Update update, UpdateViewer viewer) =>
            revision.Decide(update, viewer, Clock.Now());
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

        var erasesOnlyFiles = change is { ErasesOldFiles: true, ErasesEarlier: false };
        var invited = change.AskAgain.AddRange(change.Invite ?? []);
        var mayPublish = change.Then is not null || change.ComparedOriginal is not null || post is not null;
        var altTexts = change.AltTexts.AddRange(
            AltTextChange.RequestedAltTexts(content.After.Picture, change.PictureAlt)
        );
        var centres = mayPublish ? invited.Add(before.Owner) : invited;
        var replaced = erasesOnlyFiles
            ? await history.FilesReplacedBy(content.ApplyChangeToHashes(before.Hashes), fileReplaced.Hash, cancellation)
            : null;
        context = context with
        {
            ClosedCentres = await GrainFactory.ClosedAmong(centres, by, cancellation),
            AltTextChanges = await AltTextChange.Prepare(GrainFactory, by, altTexts, cancellation),
        };
        return new(before, content, context) { MirrorOrImportRevision = post, FilesToErase = replaced };
    }

    private AppendExtras AppendExtrasFor(RevisionDecision revision)
    {
        var texts = revision.Content.TextsToStore;
        if (revision.FilesToErase?.Attachments is not { } replaced)
        {
            return AppendExtras.None with
            {
                Texts = texts,
                SkipsEmptyCommand = revision.MirrorOrImportRevision is not null,
            };
        }

        return new(
            texts.Add(fileReplaced),
            [
                ErasedTexts.EraseStatement(Journal.Stream, replaced.AttachmentHashes),
                .. FileTables.EraseUnusedFilesStatements(replaced.Files, Id),
            ]
        );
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
