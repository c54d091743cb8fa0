using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Intake;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the posts of a site as updates, and also documents that only pages link to, because pages have no files. Thread-safe.</summary>
internal sealed class ImportedPosts(
    IGrainFactory grains, WrittenHere written, WordPressPictures pictures, WordPressDocuments documents, SiteRedirects redirects, ImportedSite site,
    Uploads uploads, WrongPictures wrongPictures, LeftBehind left)
{
    private int added, known;

    /// <summary>The number of posts that were not here before.</summary>
    public int Added => added;

    /// <summary>The number of posts that an earlier import had brought.</summary>
    public int Known => known;

    /// <summary>Returns where the content of a post is now; null if it could not be taken.</summary>
    public async Task<string?> Take(ImportedText it, CancellationToken cancellation)
    {
        if (site.OwnerOf(it.Item) is not { } centre)
        {
            left.Add(it, "none of its categories is a centre; name the owner with --import-owner");
            return null;
        }

        var (tags, others) = site.TagsOf(it.Item);
        if (others.Length > 0)
        {
            left.Add(it, $"these tags are too long or too many: {string.Join(", ", others)}");
        }

        var id = await IdOf(it.Item, cancellation);
        OriginalPost original = new(id, it.Item.Link, it.Title, it.Item.Published);
        var kept = await grains.Intake(centre).ReconcileExport(original, cancellation);
        var update = await grains.Update(id).Get(Caller.System, cancellation);
        var wrong = await wrongPictures.Find(it, update.Value, cancellation);
        kept = update.Value?.MergedInto ?? kept;
        if (kept != id)
        {
            left.Add(it, $"a source or a mirror has brought it too, and its URL leads to that copy: {PathOf(kept)}");
            return PathOf(kept);
        }

        var isKnown = update is { Value.State: not UpdateState.Draft } or { Refusal.Kind: RefusalKind.Gone };
        var isOurs = !isKnown || (update.Value is { State: UpdateState.Published, Redactions.IsEmpty: true }
            && await written.IsAsImported("update", id.Value, cancellation) && await HasItsPicture(update.Value, cancellation));
        var (gallery, figures) = await pictures.Take(it, centre, site, uploads, left, mayStore: isOurs, cancellation);
        var files = await documents.Take(it, centre, site, uploads, left, mayStore: isOurs, cancellation);
        if (it.Item.Upload is not null && files.IsEmpty)
        {
            return null;
        }

        gallery =
            gallery.Count > 0 ? gallery : [.. (update.Value?.Content.Pictures ?? []).ExceptBy(wrong, picture => picture.Id)];
        var body = gallery.Count == 0 ? it.Clean.WithDescriptions(it.Title) : it.Without(figures);
        var content = new UpdateContent([new(it.Language, it.Title, body)], [], tags, []).WithPictures(gallery) with
            { Files = [.. (update.Value?.Content.Files ?? []).UnionBy(files, file => file.Id)] };
        if (isKnown)
        {
            Interlocked.Add(ref known, it.Item.Upload is null ? 1 : 0);
            return isOurs && !await Renew(update.Value!, it, content, cancellation) ? null : PathOf(id);
        }

        UpdateDraft draft = new(centre, content, [], it.Item.Published) { Files = [.. content.Files.Select(file => file.Id)] };
        if (!left.Check(await grains.Update(id).Draft(site.CommandFor("draft", it.Item), draft, cancellation), it)
            || !left.Check(await grains.Update(id).Publish(site.CommandFor("publish", it.Item), cancellation), it))
        {
            return null;
        }

        await grains.Intake(centre).ReconcileExport(original, cancellation);
        Interlocked.Add(ref added, it.Item.Upload is null ? 1 : 0);
        return PathOf(id);
    }

    /// <summary>Returns where an earlier import published a post; null if it is not there.</summary>
    public async Task<string?> Find(WordPressItem post, CancellationToken cancellation) =>
        await IdOf(post, cancellation) is var id && (await grains.Update(id).Get(Caller.Public, cancellation)).Succeeded ? PathOf(id) : null;

    private static string PathOf(UpdateId id) => $"/nyheter/{id}";

    /// <summary>False if staff have deleted its only picture. The post's other pictures may show the same person.</summary>
    private async Task<bool> HasItsPicture(UpdateView update, CancellationToken cancellation) =>
        update.Content.Picture is not { } picture || (await grains.Picture(picture).Get(cancellation)).Succeeded;

    /// <summary>Brings along what was changed in WordPress since the last import, or what that import read wrongly.</summary>
    private async Task<bool> Renew(UpdateView update, ImportedText it, UpdateContent content, CancellationToken cancellation)
    {
        var now = update.Content;
        if (content.Texts.SequenceEqual(now.Texts) && content.Pictures.SequenceEqual(now.Pictures) && content.Tags.ToHashSet().SetEquals(now.Tags)
            && content.Files.Length == now.Files.Length)
        {
            return true;
        }

        var command = site.CommandFor(string.Create(CultureInfo.InvariantCulture, $"revise-{update.Version}"), it.Item) with { Expected = update.Version };
        UpdateChange change = new(content.Texts, null, content.Tags, null, null, Kind: UpdateChangeKind.Automatic)
            { Pictures = content.Pictures, Files = [.. content.Files.Select(file => file.Id)] };
        return left.Check(await grains.Update(update.Id).Revise(command, change, cancellation), it);
    }

    /// <summary>The id of a post here: as release 0.3.0 derived it, if that has imported this post.</summary>
    private async Task<UpdateId> IdOf(WordPressItem post, CancellationToken cancellation)
    {
        UpdateId old = new($"upd-{site.DigestOf(post, isOld: true)}");
        return site.Folder.Length == 0 || await redirects.LedTo(post, PathOf(old), cancellation) ? old : new($"upd-{site.DigestOf(post)}");
    }
}
