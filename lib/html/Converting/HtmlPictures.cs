using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Html.Converting;

/// <summary>Collects the URLs and alternative texts of pictures. An emoji is replaced by its character.</summary>
/// <param name="at">The base URL.</param>
internal sealed partial class HtmlPictures(Uri? at)
{
    private const int LongestEmoji = 32;
    private const int LongestDescription = 2_000;

    private readonly List<(string Text, string? Link)> _descriptions = [];

    public List<string> Addresses { get; } = [];

    /// <summary>What people can know each picture by: its alternative text or its file; empty if it has neither.</summary>
    public List<string> Names { get; } = [];

    /// <summary>The number of alternative texts so far.</summary>
    public int Count => _descriptions.Count;

    /// <summary>The alternative texts, one block each, in order.</summary>
    public IReadOnlyList<TextBlock> Descriptions =>
        [
            .. _descriptions.Select(picture => new TextBlock(
                picture.Link is null
                    ? Written(picture.Text)
                    : MarkdownSyntax.Link(MarkdownSyntax.Of(picture.Text), picture.Text, picture.Link),
                picture.Text
            )),
        ];

    /// <summary>The <see cref="Names"/> of the pictures in some HTML. Nothing is fetched.</summary>
    public static IReadOnlyList<string> NamesIn(string html)
    {
        HtmlPictures pictures = new(at: null);
        foreach (var picture in new HtmlParser().ParseDocument(Nesting.IsDeep(html) ? "" : html).Images)
        {
            pictures.Add(picture);
        }

        return pictures.Names;
    }

    /// <summary>Adds a picture, and returns the character that it represents; otherwise an empty string.</summary>
    public string Add(IElement picture)
    {
        var text = White().Replace(picture.GetAttribute("alt") ?? "", " ").Trim();
        var address = PictureAddress.Of(picture, at);
        if (IsEmoji(picture, text, address))
        {
            return text;
        }

        if (IsPixel(picture, address))
        {
            return "";
        }

        Names.Add(text.Length > 0 ? text : Uri.UnescapeDataString(Path.GetFileName(address?.AbsolutePath ?? "")));
        if (address is not null)
        {
            Addresses.Add(address.AbsoluteUri);
        }

        if (text.Length <= LongestDescription && Says().IsMatch(text) && !SaysNothing().IsMatch(text))
        {
            _descriptions.Add((text, null));
        }

        return "";
    }

    /// <summary>Links the alternative texts from an index on, unless the target is only a picture file.</summary>
    public void Link(int first, string? address)
    {
        for (var i = first; i < _descriptions.Count && address is not null && !File().IsMatch(address); i++)
        {
            _descriptions[i] = _descriptions[i] with { Link = address };
        }
    }

    private static string Written(string text)
    {
        InlineText written = new();
        written.AddWithAddresses(text);
        return MarkdownSyntax.Line(written.Markdown());
    }

    private static bool IsEmoji(IElement picture, string text, Uri? address)
    {
        if (text.Length is 0 or > LongestEmoji)
        {
            return false;
        }

        var isMarkedAsEmoji =
            picture.ClassList.Any(it => it is "emoji" or "wp-smiley" or "emoticon" or "smiley")
            || (address is not null && EmojiAddress().IsMatch(address.AbsolutePath));
        return isMarkedAsEmoji
            || (!text.Any(char.IsLetterOrDigit) && text.Any(it => char.IsSurrogate(it) || char.IsSymbol(it)));
    }

    private static bool IsPixel(IElement picture, Uri? address) =>
        IsTiny(picture.GetAttribute("width"))
        || IsTiny(picture.GetAttribute("height"))
        || address?.Host
            is "pixel.wp.com"
                or "stats.wordpress.com"
                or "feeds.feedburner.com"
                or "feedburner.google.com"
                or "www.facebook.com"
                or "b.scorecardresearch.com"
        || (address is not null && EmojiAddress().IsMatch(address.AbsolutePath));

    private static bool IsTiny(string? size) => size?.Trim().TrimEnd('p', 'x') is "0" or "1";

    [GeneratedRegex(@"/emoji\.php$|/images/(?:core/)?emoji", RegexOptions.IgnoreCase)]
    private static partial Regex EmojiAddress();

    [GeneratedRegex(@"\p{L}{2}")]
    private static partial Regex Says();

    /// <summary>File names, generic words, and the automatic descriptions of Facebook.</summary>
    [GeneratedRegex(
        """
            ^(?:\S+\.(?:jpe?g|png|gif|webp|heic|avif|svg|bmp|tiff?)|(?:IMG|DSCN?|PXL|DCIM|Screenshot|Skjermbilde)[-_ ]?[\d_ .-]+.*|(?:image|bilde|bilete|photo|foto|picture|logo|thumbnail)[-_ ]?\d*
            | (?:May\ be|Might\ be)\ .+|(?:Kan\ være|Det\ kan\ være|Kan\ vere)\ .+|Image\ may\ contain.+|Bildet\ kan\ inneholde.+|No\ (?:photo|alt).+available\.?|Ingen\ bildebeskrivelse.*)$
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace,
        1000
    )]
    private static partial Regex SaysNothing();

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp|heic|avif|svg)(?:\?|$)", RegexOptions.IgnoreCase)]
    private static partial Regex File();

    [GeneratedRegex(@"\s+")]
    private static partial Regex White();
}
