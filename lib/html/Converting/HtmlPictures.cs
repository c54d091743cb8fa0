using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Html.Converting;

/// <summary>Collects the URLs and alternative texts of pictures. An emoji is replaced by its character.</summary>
internal sealed partial class HtmlPictures(Uri? baseUrl)
{
    private const int MaxEmojiLength = 32;
    private const int MaxDescriptionLength = 2_000;

    private readonly List<(string Text, string? Link)> _descriptions = [];

    public List<string> Urls { get; } = [];

    /// <summary>
    /// What people can know each picture by: its alternative text or its file; empty if it has neither.
    /// </summary>
    public List<string> DisplayNames { get; } = [];

    /// <summary>The number of alternative texts so far.</summary>
    public int Count => _descriptions.Count;

    /// <summary>The alternative texts, one block each, in order.</summary>
    public IReadOnlyList<TextBlock> AltTextBlocks =>
        [
            .. _descriptions.Select(picture => new TextBlock(
                picture.Link is null
                    ? ToMarkdown(picture.Text)
                    : MarkdownSyntax.FormatLink(MarkdownSyntax.Escape(picture.Text), picture.Text, picture.Link),
                picture.Text
            )),
        ];

    /// <summary>The <see cref="DisplayNames"/> of the pictures in some HTML. Nothing is fetched.</summary>
    public static IReadOnlyList<string> DisplayNamesIn(string html)
    {
        HtmlPictures pictures = new(baseUrl: null);
        foreach (var picture in new HtmlParser().ParseDocument(HtmlNestingDepth.IsTooDeep(html) ? "" : html).Images)
        {
            pictures.Add(picture);
        }

        return pictures.DisplayNames;
    }

    /// <summary>Adds a picture, and returns the character that it represents; otherwise an empty string.</summary>
    public string Add(IElement picture)
    {
        var text = WhiteSpacePattern().Replace(picture.GetAttribute("alt") ?? "", " ").Trim();
        var address = PictureAddress.FindDisplayedUrl(picture, baseUrl);
        if (IsEmoji(picture, text, address))
        {
            return text;
        }

        if (IsTrackingPixel(picture, address))
        {
            return "";
        }

        DisplayNames.Add(
            text.Length > 0 ? text : Uri.UnescapeDataString(Path.GetFileName(address?.AbsolutePath ?? ""))
        );
        if (address is not null)
        {
            Urls.Add(address.AbsoluteUri);
        }

        if (
            text.Length <= MaxDescriptionLength
            && TwoLettersPattern().IsMatch(text)
            && !MeaninglessDescriptionPattern().IsMatch(text)
        )
        {
            _descriptions.Add((text, null));
        }

        return "";
    }

    /// <summary>Links the alternative texts from an index on, unless the target is only a picture file.</summary>
    public void LinkAltTextsFromIndex(int first, string? address)
    {
        for (
            var i = first;
            i < _descriptions.Count && address is not null && !PictureFilePattern().IsMatch(address);
            i++
        )
        {
            _descriptions[i] = _descriptions[i] with { Link = address };
        }
    }

    private static string ToMarkdown(string text)
    {
        InlineText writtenText = new();
        writtenText.AddAndLinkUrls(text);
        return MarkdownSyntax.EscapeLineStart(writtenText.ToMarkdown());
    }

    private static bool IsEmoji(IElement picture, string text, Uri? address)
    {
        if (text.Length is 0 or > MaxEmojiLength)
        {
            return false;
        }

        var isMarkedAsEmoji =
            picture.ClassList.Any(it => it is "emoji" or "wp-smiley" or "emoticon" or "smiley")
            || (address is not null && EmojiUrlPattern().IsMatch(address.AbsolutePath));
        return isMarkedAsEmoji
            || (!text.Any(char.IsLetterOrDigit) && text.Any(it => char.IsSurrogate(it) || char.IsSymbol(it)));
    }

    private static bool IsTrackingPixel(IElement picture, Uri? address) =>
        IsAtMostOnePixel(picture.GetAttribute("width"))
        || IsAtMostOnePixel(picture.GetAttribute("height"))
        || address?.Host
            is "pixel.wp.com"
                or "stats.wordpress.com"
                or "feeds.feedburner.com"
                or "feedburner.google.com"
                or "www.facebook.com"
                or "b.scorecardresearch.com"
        || (address is not null && EmojiUrlPattern().IsMatch(address.AbsolutePath));

    private static bool IsAtMostOnePixel(string? size) => size?.Trim().TrimEnd('p', 'x') is "0" or "1";

    [GeneratedRegex(@"/emoji\.php$|/images/(?:core/)?emoji", RegexOptions.IgnoreCase)]
    private static partial Regex EmojiUrlPattern();

    [GeneratedRegex(@"\p{L}{2}")]
    private static partial Regex TwoLettersPattern();

    /// <summary>File names, generic words, and the automatic descriptions of Facebook.</summary>
    [GeneratedRegex(
        """
            ^(?:\S+\.(?:jpe?g|png|gif|webp|heic|avif|svg|bmp|tiff?)|(?:IMG|DSCN?|PXL|DCIM|Screenshot|Skjermbilde)[-_ ]?[\d_ .-]+.*|(?:image|bilde|bilete|photo|foto|picture|logo|thumbnail)[-_ ]?\d*
            | (?:May\ be|Might\ be)\ .+|(?:Kan\ være|Det\ kan\ være|Kan\ vere)\ .+|Image\ may\ contain.+|Bildet\ kan\ inneholde.+|No\ (?:photo|alt).+available\.?|Ingen\ bildebeskrivelse.*)$
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace,
        1000
    )]
    private static partial Regex MeaninglessDescriptionPattern();

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp|heic|avif|svg)(?:\?|$)", RegexOptions.IgnoreCase)]
    private static partial Regex PictureFilePattern();

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpacePattern();
}
