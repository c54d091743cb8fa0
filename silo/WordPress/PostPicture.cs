using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>A picture that a post showed.</summary>
/// <param name="Upload">Its file.</param>
/// <param name="Caption">What readers saw below it; null for nothing.</param>
/// <param name="FiguresWithSameCaption">The places in the text that have this very caption.</param>
/// <param name="MayBeIcon">True unless it is featured, in a gallery or captioned.</param>
internal sealed record PostPicture(
    WordPressItem Upload,
    string AltText,
    string? Caption,
    ImmutableArray<HtmlFigure> FiguresWithSameCaption,
    bool MayBeIcon
)
{
    /// <summary>The featured picture, then those in the text, then those of shortcodes, each once.</summary>
    public static IEnumerable<PostPicture> AllShownInPost(ImportedText post, Uploads uploads)
    {
        var featured = post.Item.FeaturedPictureId is { } number ? uploads.Find(number) : null;
        var inGalleries = uploads.PicturesInShortcodes(post.Item, post.RenderedText).ToArray();
        var figures = HtmlFigures.FindAllIn(post.RenderedText.Html, post.BaseUrl);
        var byUpload = uploads
            .ResolveByUrl(post.RenderedText, figures.Select(it => it.Url))
            .Zip(figures)
            .ToLookup(it => it.First.Upload!.Url, it => it.Second);
        var shownItems = uploads.PicturesShownIn(post.Item, post.RenderedText, post.CleanedText.PictureUrls);
        foreach (var upload in shownItems.Prepend(featured).OfType<WordPressItem>().DistinctBy(it => it.Upload!.Url))
        {
            var ownFigures = byUpload[upload.Upload!.Url];
            var isInGallery = inGalleries.Contains(upload);

            // Only galleries show the caption from the media library. Elsewhere, it can be a note that nobody was meant
            // to see.
            var ofLibrary = isInGallery ? ImportedSite.ToPlainText(upload.Excerpt) : null;
            var fitting = ownFigures.Select(it => it.Caption).Where(it => it?.Length <= UpdatePictureLimits.Caption);
            var caption = FirstNonEmpty([ofLibrary, .. fitting]);
            var alt = FirstNonEmpty([
                ImportedSite.ToPlainText(upload.Upload.AltText ?? ""),
                .. ownFigures.Select(it => it.Alt),
            ]);
            yield return new(
                upload,
                alt ?? "",
                caption,
                [.. ownFigures.Where(it => caption is not null && it.Caption == caption)],
                MayBeIcon: upload != featured && !isInGallery && caption is null
            );
        }
    }

    private static string? FirstNonEmpty(IEnumerable<string?> texts) =>
        texts.FirstOrDefault(it => !string.IsNullOrEmpty(it));
}
