using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Html.Converting;
using NetworkBackend.Updates;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>A picture in HTML.</summary>
/// <param name="Alt">Its alternative text; null if that says nothing.</param>
/// <param name="Caption">Its caption as plain text; null for none.</param>
internal sealed record HtmlFigure(string Url, string? Alt, string? Caption)
{
    /// <summary>True in a gallery, where also a small picture is a photo.</summary>
    public bool IsInGallery { get; init; }

    /// <summary>True if the HTML gives it the size of an icon.</summary>
    public bool IsIcon { get; init; }
}

/// <summary>Finds the captions of pictures, and takes them out of the text.</summary>
internal static class HtmlFigures
{
    /// <summary>In pixels.</summary>
    private const int MaxIconWidth = 64;

    private const string Frames = "figure, .wp-caption, .gallery-item";
    private const string Captions = "figcaption, .wp-caption-text, .gallery-caption";
    private const string Galleries = ".gallery, .wp-block-gallery";

    public static ImmutableArray<HtmlFigure> FindAllIn(string html, Uri? baseUrl, int maxCount = int.MaxValue) =>
        HtmlNestingDepth.IsTooDeep(html)
            ? []
            : [.. FindWithCaptions(Parse(html), baseUrl).Take(maxCount).Select(it => it.Figure)];

    /// <summary>
    /// Removes the captions of all pictures, so that none stands without its own. One that is too long for a caption
    /// is part of the text.
    /// </summary>
    /// <param name="keepsGalleryCaptions">True to keep what stands below a whole gallery.</param>
    public static void RemoveCaptions(IElement body, bool keepsGalleryCaptions)
    {
        var frames = body.QuerySelectorAll("img").Select(it => it.Closest(Frames)).OfType<IElement>();
        var galleries = body.QuerySelectorAll(Galleries);
        var captioned = keepsGalleryCaptions ? frames.Except(galleries) : frames.Union(galleries);
        foreach (var caption in captioned.SelectMany(it => it.Children).Where(it => it.Matches(Captions)).ToList())
        {
            if (ToSingleLinePlainText(caption) is not { Length: > UpdatePictureLimits.Caption })
            {
                caption.Remove();
            }
        }
    }

    /// <summary>
    /// The HTML without the captions of some figures. One with a link stays, because plain text would lose that.
    /// </summary>
    public static string WithoutCaptions(string html, Uri? baseUrl, IReadOnlyCollection<HtmlFigure> figures)
    {
        if (figures.Count == 0)
        {
            return html;
        }

        var body = Parse(html);
        foreach (var (figure, caption) in FindWithCaptions(body, baseUrl).ToArray())
        {
            if (figures.Contains(figure) && caption?.QuerySelector("a[href]") is null)
            {
                caption?.Remove();
            }
        }

        return body.InnerHtml;
    }

    /// <summary>The words that readers see; empty if the HTML is too deep to tell.</summary>
    public static string VisibleText(string html) =>
        HtmlNestingDepth.IsTooDeep(html) ? "" : ToSingleLinePlainText(Parse(html)) ?? "";

    private static IElement Parse(string html) =>
        new HtmlParser().ParseDocument($"<body>{html}").QuerySelector("body")!;

    private static IEnumerable<(HtmlFigure Figure, IElement? Caption)> FindWithCaptions(IElement body, Uri? baseUrl)
    {
        foreach (var image in body.QuerySelectorAll("img"))
        {
            HtmlPictures picture = new(baseUrl);
            picture.Add(image);
            if (picture.Urls is [var address])
            {
                var caption = FindCaptionElement(image, baseUrl);
                var alt = picture.AltTextBlocks is [var description] ? description.Plain : null;
                HtmlFigure figure = new(address, alt, caption is null ? null : ToSingleLinePlainText(caption))
                {
                    IsInGallery = image.Closest(Galleries) is not null,
                    IsIcon = int.TryParse(image.GetAttribute("width"), out var width) && width <= MaxIconWidth,
                };
                yield return (figure, caption);
            }
        }
    }

    /// <summary>The caption of a whole gallery belongs to none of its pictures.</summary>
    private static IElement? FindCaptionElement(IElement image, Uri? baseUrl)
    {
        var frame = image.Closest(Frames);
        var caption = frame?.Children.FirstOrDefault(it => it.Matches(Captions));
        var pictures = frame?.QuerySelectorAll("img").Where(it => caption?.Contains(it) != true);
        return pictures?.DistinctBy(it => PictureAddress.FindDisplayedUrl(it, baseUrl)).Take(2).Count() == 1
            ? caption
            : null;
    }

    private static string? ToSingleLinePlainText(IElement caption)
    {
        HtmlToMarkdownConverter converter = new(baseUrl: null);
        converter.AppendBlocksFrom(caption);
        var plain = string.Join(' ', converter.Blocks.Select(it => it.Plain)).ReplaceLineEndings(" ").Trim();
        return plain.Length > 0 ? plain : null;
    }
}
