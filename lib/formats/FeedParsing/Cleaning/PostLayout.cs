using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Formats.FeedParsing.Recognising;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>Arranges the HTML of a post for a page that shows its title above the text, and its photos below.</summary>
/// <param name="Title">The title that its author gave it; null if it has none.</param>
/// <param name="BaseUrl">The base URL of relative links.</param>
internal sealed partial record PostLayout(string? Title, string? Url, Uri? BaseUrl)
{
    /// <summary>
    /// True for a post from WordPress's API. All its photos arrive, and it has no advertisements that a feed has added.
    /// </summary>
    public bool IsWholePost { get; init; }

    /// <summary>The sound and films that the update plays itself, so that they need no link.</summary>
    public ImmutableArray<string> PlayedUrls { get; init; } = [];

    /// <summary>False if <see cref="ApplyTo"/> would change nothing, which saves a second conversion.</summary>
    public bool MayChange(string html, CleanText text) =>
        ArrangedMarkupPattern().IsMatch(html)
        || IsTitle(text.Plain.Split('\n', 2)[0])
        || UnavailableContentNotice.IsIn(text.Plain);

    public void ApplyTo(IElement body)
    {
        UnavailableContentNotice.RemoveFrom(body);
        HtmlFigures.RemoveCaptions(body, keepsGalleryCaptions: IsWholePost);
        UnlinkAttachmentPages(body);
        RemoveDownloadButtons(body);
        ReplacePlayersWithLinks(body);
        RemoveRepeatedTitle(body);
    }

    /// <summary>WordPress can link each photo to a page that shows only that photo.</summary>
    private static void UnlinkAttachmentPages(IElement body)
    {
        const string Links =
            ".gallery-icon > a, .wp-block-gallery figure > a, a[rel~=attachment], a[href*='attachment_id=']";
        foreach (var link in body.QuerySelectorAll(Links).Where(it => string.IsNullOrWhiteSpace(it.TextContent)))
        {
            link.RemoveAttribute("href");
        }
    }

    /// <summary>WordPress's block for a file has its name and a button, which link to the same address.</summary>
    private static void RemoveDownloadButtons(IElement body)
    {
        foreach (var button in body.QuerySelectorAll("a.wp-block-file__button"))
        {
            var name = button.PreviousElementSibling;
            if (name?.GetAttribute("href") == button.GetAttribute("href") && name?.TextContent.Trim().Length > 0)
            {
                button.Remove();
            }
        }
    }

    private void ReplacePlayersWithLinks(IElement body)
    {
        var players = Enclosures.FindPlayers(body, BaseUrl, includesAllFrames: IsWholePost);
        foreach (var (player, address) in players.Where(it => !PlayedUrls.Contains(it.Url)))
        {
            ReplaceWithLink(player, address);
        }

        // A form works only on its own page.
        if (IsWholePost && Url is not null && body.QuerySelector("form:not([role=search])") is { } form)
        {
            ReplaceWithLink(form, Url);
        }
    }

    private static void ReplaceWithLink(IElement element, string address)
    {
        var link = element.Owner!.CreateElement("a");
        link.SetAttribute("href", address);
        link.TextContent = Enclosures.FileNameOf(address);
        var paragraph = element.Owner.CreateElement("p");
        paragraph.AppendChild(link);
        element.Replace(paragraph);
    }

    /// <summary>Page builders begin a post with its title. A paragraph that is the whole text stays.</summary>
    private void RemoveRepeatedTitle(IElement body)
    {
        var firstText = body.Descendants<IText>().FirstOrDefault(IsReadable);
        var block = firstText?.ParentElement?.Closest("h1, h2, h3, h4, h5, h6, p");
        if (block is null || !IsTitle(block.TextContent) || block.QuerySelector("a[href], img") is not null)
        {
            return;
        }

        if (block.LocalName != "p" || !IsTitle(body.TextContent))
        {
            block.Remove();
        }

        static bool IsReadable(IText text) =>
            !string.IsNullOrWhiteSpace(text.Data) && text.ParentElement?.LocalName is not ("style" or "script");
    }

    private bool IsTitle(string text)
    {
        var title = Fingerprint.Normalise(Title ?? "");
        var hasAddress = text.Contains("://", StringComparison.Ordinal);
        return title.Length > 0 && !hasAddress && Fingerprint.Normalise(text) == title;
    }

    [GeneratedRegex("<(?:img|iframe|audio|video|form)|wp-block-", RegexOptions.IgnoreCase)]
    private static partial Regex ArrangedMarkupPattern();
}
