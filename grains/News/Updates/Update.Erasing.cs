using System.Collections.Immutable;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>The erasure of what an update no longer says or shows.</summary>
internal sealed partial record Update
{
    /// <summary>The hashes of erased texts that no reader ever saw.</summary>
    public ImmutableArray<string> ErasedDrafts { get; init; } = [];

    /// <summary>Refuses a caller who may not erase, and a revision that does not exist.</summary>
    public Decision<UpdateEvent> CheckErasure(UpdateViewer who, int? revision) =>
        ForOwner(who) is { } refusal ? refusal
        : Published is not null && !who.By.MayPublishUpdates() ? UpdateRefusals.PublishOutOfScope
        : revision < 1 || revision > Revision ? UpdateRefusals.NoRevision
        : Decision.AlreadySo;

    /// <summary>One event for each revision that has something which the current content lacks, newest first.</summary>
    /// <param name="writings">The contents to erase, each with its revision.</param>
    /// <param name="storedPictures">Those of their pictures that can still be erased.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    /// <param name="now">The current time.</param>
    public IEnumerable<TextsRedacted> RedactionsOf(
        IEnumerable<(int Revision, ContentHashes Said)> writings, IEnumerable<PictureId> storedPictures, string reasonHash, DateTimeOffset now)
    {
        HashSet<string?> handled = [Said.Attached, .. Said.Texts.Select(it => it.Hash), .. ErasedDrafts, .. Redactions.SelectMany(it => it.Hashes)];
        var oldPictures = storedPictures.Where(it => it != Said.Picture).Except(Redactions.SelectMany(it => it.Pictures ?? [])).ToHashSet();
        foreach (var revision in writings.GroupBy(it => it.Revision, it => it.Said).OrderByDescending(it => it.Key))
        {
            var texts = revision.SelectMany(it => it.Texts).Where(it => !handled.Contains(it.Hash)).ToArray();
            var attached = revision.Where(it => it.Attached is not null && !handled.Contains(it.Attached)).ToArray();
            ImmutableArray<string> hashes = [.. texts.Select(it => it.Hash).Union(attached.Select(it => it.Attached!))];
            ImmutableArray<FileId> files = [.. attached.SelectMany(it => it.AllFiles).Except(Said.AllFiles)];
            ImmutableArray<PictureId> pictures = [.. revision.Select(it => it.Picture).OfType<PictureId>().Intersect(oldPictures)];
            handled.UnionWith(hashes);
            oldPictures.ExceptWith(pictures);
            if (!hashes.IsEmpty || !pictures.IsEmpty)
            {
                yield return new(
                    revision.Key, [.. texts.Select(it => it.Language).Distinct()], hashes, reasonHash, now,
                    Pictures: pictures.IsEmpty ? null : pictures, Files: files.IsEmpty ? null : files, OfDrafts: revision.Key == Revision ? true : null);
            }
        }
    }
}
