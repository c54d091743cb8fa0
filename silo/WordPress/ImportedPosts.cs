using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Intake;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the posts of a site as updates, and also documents that only pages link to, because pages have no files. Thread-safe.</summary>
internal sealed class ImportedPosts(
    IGrainFactory grains,
    WrittenHere written,
    WordPressPictures pictures,
    WordPressDocuments documents,
    SiteRedirects redirects,
    ImportedSite site,
    Uploads uploads,
    WrongPictures wrongPictures,
    LeftBehind left
)
{
    private int added,
        known;

    /// <summary>The number of posts that were not here before.</summary>
    public int Added => added;

    /// <summary>The number of posts that an earlier import had brought.</summary>
    public int Known => known;

    /// <summary>Returns where the content of a post is now; null if it could not be taken.</summary>
    public async Task<string?> Take(ImportedText text, CancellationToken cancellation)
    {
        if (site.OwnerOf(text.Item) is not { } centre)
        {
            left.Add(text, "none of its categories is a centre; name the owner with --import-owner");
            return null;
        }

        var (tags, others) = site.TagsOf(text.Item);
        if (others.Length > 0)
        {
            left.Add(text, $"these tags are too long or too many: {string.Join(", ", others)}");
        }

        var id = await IdOf(text.Item, cancellation);
        OriginalPost original = new(id, text.Item.Link, text.Title, text.Item.Published)
        {
            Texts = [new(text.Language, text.Title, text.Clean.Markdown)],
        };
        var kept = await grains.Intake(centre).ReconcileExport(original, cancellation);
        var updates = await written.UpdatesOf(centre, id, cancellation);
        var update = updates.LastOrDefault();
        if (update is null && await written.IsLostAndRemoved(original, cancellation))
        {
            left.Add(text, "it was withdrawn or erased here after the backup that was restored");
            return null;
        }

        var wrong = await wrongPictures.FindAndRemember(text, updates.FirstOrDefault(), cancellation);
        var isOurs = update is null || update.History.CanBeOverwrittenByExport;
        if (kept != id && !isOurs)
        {
            left.Add(
                text,
                $"it was written, changed or removed here, and its URL leads to that update: {PathOf(kept)}"
            );
            return PathOf(kept);
        }

        var takesLead = update?.Writer != PostWriter.Mirror;
        var (gallery, figures) = await pictures.Take(
            text,
            centre,
            site,
            uploads,
            left,
            mayStore: isOurs,
            takesLead,
            cancellation
        );
        var files = await documents.Take(text, centre, site, uploads, left, mayStore: isOurs, cancellation);
        if (text.Item.Upload is not null && files.IsEmpty)
        {
            return null;
        }

        gallery =
            gallery.Count > 0
                ? gallery
                : [.. (update?.View.Content.Pictures ?? []).ExceptBy(wrong, picture => picture.Id)];
        var body = gallery.Count == 0 ? text.Clean.WithPictureDescriptions(text.Title) : text.Without(figures);
        var content = new UpdateContent([new(text.Language, text.Title, body)], Topics: [], tags, Networks: [])
        {
            Files = files,
        }.WithPictures(gallery);
        if (update is not null)
        {
            Interlocked.Add(ref known, text.Item.Upload is null ? 1 : 0);
            return isOurs && !await Renew(update.View, text, content, cancellation) ? null : PathOf(kept);
        }

        UpdateDraft draft = new(centre, content, [], text.Item.Published)
        {
            Files = [.. content.Files.Select(file => file.Id)],
        };
        if (
            !left.Check(await grains.Update(id).Draft(site.CommandFor("draft", text.Item), draft, cancellation), text)
            || !left.Check(await grains.Update(id).Publish(site.CommandFor("publish", text.Item), cancellation), text)
        )
        {
            return null;
        }

        await grains.Intake(centre).ReconcileExport(original, cancellation);
        Interlocked.Add(ref added, text.Item.Upload is null ? 1 : 0);
        return PathOf(id);
    }

    /// <summary>Returns where an earlier import published a post; null if it is not there.</summary>
    public async Task<string?> Find(WordPressItem post, CancellationToken cancellation)
    {
        var id = await IdOf(post, cancellation);
        if (site.OwnerOf(post) is { } owner && await written.UpdatesOf(owner, id, cancellation) is [.., var update])
        {
            id = update.Id;
        }

        return (await grains.Update(id).Get(Caller.Public, cancellation)).Succeeded ? PathOf(id) : null;
    }

    private static string PathOf(UpdateId id) => $"/nyheter/{id}";

    /// <summary>Brings along what the update lacks of the post, and publishes a draft.</summary>
    private async Task<bool> Renew(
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
        return left.Check(await grains.Update(update.Id).FollowExport(command, change, cancellation), text);
    }

    /// <summary>The id of a post here: as release 0.3.0 derived it, if that has imported this post.</summary>
    private async Task<UpdateId> IdOf(WordPressItem post, CancellationToken cancellation)
    {
        UpdateId old = new($"upd-{site.DigestOf(post, isOld: true)}");
        return site.Folder.Length == 0 || await redirects.LedTo(post, PathOf(old), cancellation)
            ? old
            : new($"upd-{site.DigestOf(post)}");
    }
}
