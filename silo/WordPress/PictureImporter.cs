using System.Collections.Concurrent;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the pictures of posts. Thread-safe.</summary>
/// <remarks>
/// <para>An imported post gets its featured image first, then the pictures in its text, and then the pictures from its
/// gallery shortcodes. The import reads the picture files from the uploads folder, and downloads nothing.</para>
/// <para>The import includes a picture only if the export proves that the post displayed it. It reads WordPress's own
/// <c>[gallery]</c> with <c>ids</c>, <c>include</c> and <c>exclude</c>, and the galleries of WPBakery, Divi and Enfold.
/// It leaves out hidden galleries, galleries made with other plugins, galleries that belong to other posts, and
/// pictures from other websites.</para>
/// <para>The import removes each caption from the post's text, and stores it with its picture. A caption stays in the
/// text if it has a link, if it belongs to a whole gallery, or if its picture is not imported. A caption from
/// WordPress's media library is imported only if a gallery in the post displayed that caption. A picture in the text
/// that has no caption and is narrower than 300 pixels counts as an icon, and is not imported.</para>
/// </remarks>
internal sealed class PictureImporter(IGrainFactory grains, PictureEncoding encode)
{
    /// <summary>In pixels. Narrower pictures within a text are icons and logos.</summary>
    private const int MinWidth = 300;

    private readonly ConcurrentDictionary<PictureId, Lazy<Task<Outcome<PictureView>?>>> _stored = [];

    private int _added;

    /// <summary>The number of pictures that were not here before.</summary>
    public int AddedCount => _added;

    /// <summary>Takes the pictures of a post with their captions, and reports those that cannot be taken.</summary>
    /// <param name="owner">Its centre.</param>
    /// <param name="uploads">Its files.</param>
    /// <param name="skipped">What stays behind.</param>
    /// <param name="current">Its update; null if it has none yet.</param>
    /// <param name="mayStore">False to find only what an earlier import has stored.</param>
    /// <param name="takesLead">False if a mirror decides on the lead picture.</param>
    /// <returns>The pictures, and the places in the text whose captions they have taken along.</returns>
    public async Task<(List<UpdatePicture> Pictures, List<HtmlFigure> Figures)> ImportForPost(
        ImportedText post,
        OrganisationId owner,
        ImportedSite site,
        Uploads uploads,
        SkippedItems skipped,
        UpdateView? current,
        bool mayStore,
        bool takesLead,
        CancellationToken cancellation
    )
    {
        List<UpdatePicture> taken = [];
        List<HtmlFigure> figures = [];
        var skipsNext = !takesLead;
        foreach (var picture in PostPicture.AllShownInPost(post, uploads))
        {
            if (skipsNext && await CanBeLeadPicture(picture, uploads, cancellation))
            {
                skipsNext = false;
                skipped.AddSkippedUpload(picture.Upload, post.Item, post.Title, "the mirror chooses the main picture");
                continue;
            }

            var id = site.PictureIdOf(picture.Upload, owner);
            var isInUpdate = current?.Content.Pictures.Any(it => it.Id == id) == true;
            var why =
                taken.Count == UpdatePicture.Most
                    ? "a post can have 30 pictures here"
                    : uploads.RestrictionReason(picture.Upload, isInUpdate);
            var stored = why is null ? await FindOrStore(id, picture, owner, uploads, mayStore, cancellation) : null;
            if (stored is not { Succeeded: true })
            {
                // The caption of an erased photo can name the people in it, so it must not stay in the text.
                if (stored?.Refusal?.Kind == RefusalKind.Gone)
                {
                    figures.AddRange(picture.FiguresWithSameCaption);
                }

                skipped.AddSkippedUpload(
                    picture.Upload,
                    post.Item,
                    post.Title,
                    why ?? SkipReason(stored?.Refusal, uploads, mayStore)
                );
                continue;
            }

            var caption = UpdatePictureFields.Caption.Truncate(picture.Caption ?? "");
            if (caption.Length < picture.Caption?.Length)
            {
                skipped.Add(post, $"the end of this long caption is not taken: {picture.Caption}");
            }

            taken.Add(new UpdatePicture(id, caption));
            figures.AddRange(picture.FiguresWithSameCaption);
            uploads.MarkImported(
                picture.Upload,
                string.Create(CultureInfo.InvariantCulture, $"/pictures/{id}-{stored.Value.Picture.Width}.jpg")
            );
        }

        return (taken, figures);
    }

    private static string? SkipReason(Refusal? refusal, Uploads uploads, bool mayStore) =>
        refusal switch
        {
            _ when !mayStore => "staff have changed the post here, or erased from it",
            { Kind: RefusalKind.NotFound or RefusalKind.Gone } => "it was deleted here",
            not null => refusal.Detail,
            _ => uploads.HasLocalFolder
                ? "the file is missing in the uploads folder, is no picture, or is too small"
                : null,
        };

    /// <summary>False for a picture that can never have been the lead: a restricted one, an icon or a logo.</summary>
    private async Task<bool> CanBeLeadPicture(PostPicture picture, Uploads uploads, CancellationToken cancellation)
    {
        if (uploads.RestrictionReason(picture.Upload) is not null)
        {
            return false;
        }

        if (uploads.FindLocalFile(picture.Upload.Upload!) is not { } file)
        {
            return !uploads.HasLocalFolder;
        }

        var sizes = await encode(await File.ReadAllBytesAsync(file, cancellation), cancellation);
        return !sizes.IsEmpty && (!picture.MayBeIcon || sizes[^1].Width >= MinWidth);
    }

    /// <summary>The picture; null if there is no such file, or if it is an icon.</summary>
    private async Task<Outcome<PictureView>?> FindOrStore(
        PictureId id,
        PostPicture picture,
        OrganisationId owner,
        Uploads uploads,
        bool mayStore,
        CancellationToken cancellation
    )
    {
        var minWidth = picture.MayBeIcon ? MinWidth : 1;
        var known = await grains.Picture(id).Get(cancellation);
        if (known.Succeeded || !mayStore)
        {
            return known.Value?.Picture.Width < minWidth ? null : known;
        }

        var file = uploads.FindLocalFile(picture.Upload.Upload!);
        var sizes = file is null ? [] : await encode(await File.ReadAllBytesAsync(file, cancellation), cancellation);
        if (sizes.IsEmpty || sizes[^1].Width < minWidth)
        {
            return null;
        }

        // Several posts can have the same picture, and are imported at the same time.
        return await _stored.GetOrAdd(id, _ => new(Store)).Value;

        async Task<Outcome<PictureView>?> Store()
        {
            Command command = new(Caller.System, $"{ImportHistory.Prefix}picture:{id}", "");
            PictureCaption caption = new(PictureCaptionFields.Alt.Truncate(picture.AltText));
            var stored = await grains.Picture(id).Store(command, owner, caption, sizes, cancellation);
            Interlocked.Add(ref _added, stored.Succeeded ? 1 : 0);
            return stored;
        }
    }
}
