using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources.WordPress;

/// <summary>A photo that a WordPress post shows.</summary>
/// <param name="UrlDigest">Identifies it, in whichever size it is shown.</param>
/// <param name="Urls">Where to download it, the best first; empty to keep an earlier copy only.</param>
/// <param name="Figure">Its caption and alternative text; null if these are not known.</param>
internal sealed partial record WantedPhoto(string UrlDigest, ImmutableArray<string> Urls, HtmlFigure? Figure)
{
    /// <summary>In pixels. A narrower size would be blurred here, so the uploaded file is tried first.</summary>
    private const int MinSharpWidth = 600;

    /// <summary>The featured image, then the photos in the text, each once.</summary>
    public static ImmutableArray<WantedPhoto> AllOf(HtmlFigure? featured, ImmutableArray<HtmlFigure> inText)
    {
        var all = featured is null ? inText : inText.Insert(0, featured);
        return
        [
            .. from figure in all
            group figure by DigestOf(figure.Url) into same
            let uses = same.OrderBy(it => ReferenceEquals(it, featured)).ToList()
            let described = uses[0] with
            {
                Caption = uses.Select(it => it.Caption).FirstOrDefault(it => !string.IsNullOrEmpty(it)),
                Alt = uses.Select(it => it.Alt).FirstOrDefault(it => !string.IsNullOrEmpty(it)),
            }
            select new WantedPhoto(same.Key, [.. uses.SelectMany(UrlsOf).Distinct()], described),
        ];
    }

    /// <summary>While only the feed can be read: the photos that its item still has, and the featured image.</summary>
    public static ImmutableArray<WantedPhoto> RemainingOf(FollowedPost post, ImmutableArray<HtmlFigure> inText)
    {
        var inFeed = AllOf(featured: null, inText).Select(it => it with { Urls = [] }).ToImmutableArray();
        if (post.FeaturedDigest is not { } digest)
        {
            return inFeed;
        }

        var featured = inFeed.FirstOrDefault(it => it.UrlDigest == digest) ?? new(digest, Urls: [], Figure: null);
        return [featured, .. inFeed.Where(it => it.UrlDigest != digest)];
    }

    public static string DigestOf(string url) => PictureUrlDigest.Compute(SizePattern().Replace(url, ""));

    /// <summary>A small picture without a caption is an icon or a logo, however large its file is.</summary>
    private static string[] UrlsOf(HtmlFigure figure)
    {
        var inQuery = SizeParameterPattern().Match(figure.Url);
        var size = (inQuery.Success ? inQuery : SizePattern().Match(figure.Url)).Groups;
        if (!size["width"].Success)
        {
            return [figure.Url];
        }

        var width = int.Parse(size["width"].ValueSpan, CultureInfo.InvariantCulture);
        var height = size["height"].Success ? int.Parse(size["height"].ValueSpan, CultureInfo.InvariantCulture) : 0;
        var isPhoto =
            figure.IsInGallery || figure.Caption is not null || Math.Max(width, height) >= PictureCopier.MinWidth;
        return isPhoto && width < MinSharpWidth ? [RemoveSize(figure.Url), figure.Url] : [figure.Url];
    }

    private static string RemoveSize(string url) =>
        SizePattern().Replace(SizeParameterPattern().Replace(url, "").TrimEnd('?', '&'), "");

    /// <summary>How Jetpack's CDN is asked for a size: by <c>resize</c>, <c>fit</c> or <c>w</c>.</summary>
    [GeneratedRegex(
        "(?<=[?&])(?:(?:resize|fit)=(?<width>[0-9]{1,5})(?:,|%2[cC])(?<height>[0-9]{1,5})"
            + "|w=(?<width>[0-9]{1,5})(?:&h=(?<height>[0-9]{1,5}))?)(?:&|$)"
    )]
    private static partial Regex SizeParameterPattern();

    /// <summary>What WordPress adds to a file's name for each of its sizes.</summary>
    [GeneratedRegex(@"-(?:(?<width>[0-9]{1,5})x(?<height>[0-9]{1,5})|scaled)(?=\.[a-zA-Z]{3,4}(?:\?|$))")]
    private static partial Regex SizePattern();
}
