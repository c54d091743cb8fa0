using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Imports;
using NetworkBackend.Members;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Imports the posts of a site as updates, and also documents that only pages link to, because pages have no files.
/// Thread-safe.
/// </summary>
internal sealed class PostImporter(
    IGrainFactory grains,
    ImportHistory history,
    PictureImporter pictures,
    DocumentImporter documents,
    SiteRedirects redirects,
    ImportedSite site,
    Uploads uploads,
    WrongPictures wrongPictures,
    SkippedItems skipped
)
{
    private int _added,
        _known;

    /// <summary>The number of posts that were not here before.</summary>
    public int AddedCount => _added;

    /// <summary>The number of posts that an earlier import had brought.</summary>
    public int AlreadyImportedCount => _known;

    /// <summary>Returns where the content of a post is now; null if it could not be taken.</summary>
    public async Task<string?> ImportAndReturnPath(ImportedText text, CancellationToken cancellation)
    {
        if (site.OwnerOf(text.Item) is not { } centre)
        {
            skipped.Add(text, "none of its categories is a centre; name the owner with --import-owner");
            return null;
        }

        var (tags, others) = site.SplitTakenAndSkippedTags(text.Item);
        if (others.Length > 0)
        {
            skipped.Add(text, $"these tags are too long or too many: {string.Join(", ", others)}");
        }

        var id = await ResolveUpdateId(text.Item, cancellation);
        var original = OriginalOf(text, id);
        var keptUpdate = await grains.NewsImport(centre).ReconcileExportedPost(original, cancellation);
        var updates = await history.FindCopiesOfPost(centre, id, cancellation);
        var update = updates.LastOrDefault();
        if (update is null && await history.WasRemovedAfterBackup(original, cancellation))
        {
            skipped.AddByNumber(text.Item, "it was withdrawn or erased here after the backup that was restored");
            return null;
        }

        var wrong = await wrongPictures.FindAndRememberForReport(text, updates.FirstOrDefault(), cancellation);
        var isOurs = update is null || update.History.CanBeOverwrittenByExport;
        if (!isOurs)
        {
            await CompareWithEditedUpdate(update!.Id, text, tags, centre, cancellation);
        }

        if (keptUpdate != id && !isOurs)
        {
            skipped.AddByNumber(
                text.Item,
                $"it was written, changed or removed here, and its URL leads to that update: {PublicPathOf(keptUpdate)}"
            );
            return PublicPathOf(keptUpdate);
        }

        var takesLead = update?.TextWrittenBy != PostWriter.Mirror;
        var (gallery, figures) = await pictures.ImportForPost(
            text,
            centre,
            site,
            uploads,
            skipped,
            update?.View,
            mayStore: isOurs,
            takesLead,
            cancellation
        );
        var files = await documents.ImportLinkedDocuments(
            text,
            centre,
            site,
            uploads,
            skipped,
            update?.View,
            mayStore: isOurs,
            cancellation
        );
        if (text.Item.Upload is not null && files.IsEmpty)
        {
            return null;
        }

        gallery =
            gallery.Count > 0
                ? gallery
                : [.. (update?.View.Content.Pictures ?? []).ExceptBy(wrong, picture => picture.Id)];
        var body =
            gallery.Count == 0
                ? text.CleanedText.MarkdownWithAltTexts(text.Title)
                : text.MarkdownWithoutCaptions(figures);
        var content = new UpdateContent([new(text.Language, text.Title, body)], Topics: [], tags, Networks: [])
        {
            Files = files,
        }.WithPictures(gallery);
        if (update is not null)
        {
            Interlocked.Add(ref _known, text.Item.Upload is null ? 1 : 0);
            return isOurs && !await SyncFromWordPressAndPublish(update.View, text, content, cancellation)
                ? null
                : PublicPathOf(keptUpdate);
        }

        UpdateDraft draft = new(centre, content, [], text.Item.PublishedAt)
        {
            Files = [.. content.Files.Select(file => file.Id)],
        };
        if (
            !skipped.SucceededOrRecordRefusal(
                await grains.Update(id).CreateDraft(site.CommandFor("draft", text.Item), draft, cancellation),
                text
            )
            || !skipped.SucceededOrRecordRefusal(
                await grains.Update(id).Publish(site.CommandFor("publish", text.Item), cancellation),
                text
            )
        )
        {
            return null;
        }

        await grains.NewsImport(centre).ReconcileExportedPost(original, cancellation);
        Interlocked.Add(ref _added, text.Item.Upload is null ? 1 : 0);
        return PublicPathOf(id);
    }

    /// <summary>Withdraws the update of a post that is no longer public. True if this import has done so.</summary>
    public async Task<bool> Withdraw(ImportedText post, CancellationToken cancellation)
    {
        var id = await FindUpdateId(post, cancellation);
        if (await history.FindOwner(id, cancellation) is not { } owner)
        {
            return false;
        }

        return await grains.NewsImport(owner).WithdrawExportedPost(id, cancellation);
    }

    /// <summary>Returns where a post is published here; null if it is not there.</summary>
    public async Task<string?> FindPublishedPath(ImportedText post, CancellationToken cancellation)
    {
        var id = await FindUpdateId(post, cancellation);
        return (await grains.Update(id).Get(Caller.Public, cancellation)).Succeeded ? PublicPathOf(id) : null;
    }

    private static string PublicPathOf(UpdateId id) => $"/nyheter/{id}";

    private static OriginalPost OriginalOf(ImportedText text, UpdateId id) =>
        new(id, text.Item.Url, text.Title, text.Item.PublishedAt)
        {
            Texts = [new(text.Language, text.Title, text.CleanedText.Markdown)],
        };

    private async Task<UpdateId> FindUpdateId(ImportedText post, CancellationToken cancellation)
    {
        var id = await ResolveUpdateId(post.Item, cancellation);
        if (site.OwnerOf(post.Item) is not { } owner)
        {
            return id;
        }

        if (await history.FindCopiesOfPost(owner, id, cancellation) is [.., var imported])
        {
            return imported.Id;
        }

        // An old file has drafts that were published since, and that a source or a mirror has then brought.
        var isUnfinished = post.Item.Status is "draft" or "auto-draft" or "pending" or "future";
        return isUnfinished ? id : await history.FindUpdateOfPost(owner, OriginalOf(post, id), cancellation) ?? id;
    }

    /// <summary>
    /// Gives the post with all its words and pictures, so that it makes no difference which files this import has.
    /// </summary>
    private Task CompareWithEditedUpdate(
        UpdateId update,
        ImportedText text,
        ImmutableArray<string> tags,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var shown = PostPicture.AllShownInPost(text, uploads);
        var content = new UpdateContent(
            [new(text.Language, text.Title, text.CleanedText.MarkdownWithAltTexts(text.Title))],
            Topics: [],
            tags,
            Networks: []
        ).WithPictures(shown.Select(it => new UpdatePicture(site.PictureIdOf(it.Upload, centre), it.Caption)));
        return grains.Update(update).HideIfCutInWordPressExport(content, HasPicturesOf(text), cancellation);
    }

    /// <summary>False if the export lacks the uploads of the post, as one of posts only can.</summary>
    private bool HasPicturesOf(ImportedText text)
    {
        if (text.Item.FeaturedPictureId is { } featured && uploads.Find(featured) is null)
        {
            return false;
        }

        var hasGallery = text.RenderedText.ShowsAllPictures || !text.RenderedText.PictureIds.IsEmpty;
        return uploads.All.Count > 0 || (!hasGallery && text.CleanedText.PictureUrls.IsEmpty);
    }

    /// <summary>Brings along what the update lacks of the post, and publishes a draft.</summary>
    private async Task<bool> SyncFromWordPressAndPublish(
        UpdateView update,
        ImportedText text,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        var command = site.CommandFor(
            string.Create(CultureInfo.InvariantCulture, $"revise-{update.Version}"),
            text.Item
        );
        UpdateChange change = new(content.Texts, Topics: null, content.Tags, Networks: null, Invite: null)
        {
            Kind = UpdateChangeKind.Automatic,
            Pictures = content.Pictures,
            Files = [.. content.Files.Select(file => file.Id)],
            Then = Publication.Now,
        };
        return skipped.SucceededOrRecordRefusal(
            await grains.Update(update.Id).ReviseFromWordPressExport(command, change, cancellation),
            text
        );
    }

    /// <summary>The id of a post here: as release 0.3.0 derived it, if that has imported this post.</summary>
    private async Task<UpdateId> ResolveUpdateId(WordPressItem post, CancellationToken cancellation)
    {
        UpdateId old = new($"upd-{site.UniqueHashOf(post, isOld: true)}");
        return site.BasePath.Length == 0 || await redirects.WasRedirectedTo(post, PublicPathOf(old), cancellation)
            ? old
            : new($"upd-{site.UniqueHashOf(post)}");
    }
}
