using System.Collections.Immutable;
using NetworkBackend.Sources.Cleaning;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>A picture that a post showed.</summary>
/// <param name="Upload">Its file.</param>
/// <param name="Alt">Its alternative text.</param>
/// <param name="Caption">What readers saw below it; null for nothing.</param>
/// <param name="Figures">The places in the text that have this very caption.</param>
/// <param name="MayBeIcon">True unless it is featured, in a gallery or captioned.</param>
internal sealed record PostPicture(
    WordPressItem Upload,
    string Alt,
    string? Caption,
    ImmutableArray<HtmlFigure> Figures,
    bool MayBeIcon
)
{
    /// <summary>The featured picture, then those in the text, then those of shortcodes, each once.</summary>
    public static IEnumerable<PostPicture> AllOf(ImportedText post, Uploads uploads)
    {
        var featured = post.Item.LeadPicture is { } number ? uploads.Find(number) : null;
        var inGalleries = uploads.InGalleries(post.Item, post.Text).ToArray();
        var figures = HtmlFigures.FindAllIn(post.Text.Html, post.At);
        var byUpload = uploads
            .At(post.Text, figures.Select(it => it.Url))
            .Zip(figures)
            .ToLookup(it => it.First.Upload!.Address, it => it.Second);
        var shown = uploads.ShownIn(post.Item, post.Text, post.Clean.PictureUrls);
        foreach (var upload in shown.Prepend(featured).OfType<WordPressItem>().DistinctBy(it => it.Upload!.Address))
        {
            var own = byUpload[upload.Upload!.Address];
            var isInGallery = inGalleries.Contains(upload);

            // Only galleries show the caption from the media library. Elsewhere, it can be a note that nobody was meant to see.
            var ofLibrary = isInGallery ? ImportedSite.Plain(upload.Excerpt) : null;
            var fitting = own.Select(it => it.Caption).Where(it => it?.Length <= UpdatePictureLimits.Caption);
            var caption = FirstOf([ofLibrary, .. fitting]);
            var alt = FirstOf([ImportedSite.Plain(upload.Upload.Alt ?? ""), .. own.Select(it => it.Alt)]);
            yield return new(
                upload,
                alt ?? "",
                caption,
                [.. own.Where(it => caption is not null && it.Caption == caption)],
                MayBeIcon: upload != featured && !isInGallery && caption is null
            );
        }
    }

    private static string? FirstOf(IEnumerable<string?> texts) => texts.FirstOrDefault(it => !string.IsNullOrEmpty(it));
}
