using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>
/// Removes text that programs add to items. People write about these programs, too, so it is only removed at the very
/// end and in its exact form.
/// </summary>
internal static partial class FeedBoilerplate
{
    /// <summary>The maximum number of additions that are removed from one text.</summary>
    private const int MaxEndings = 10;

    /// <summary>The maximum length of one addition, in characters.</summary>
    private const int MaxEndingLength = 700;

    /// <summary>Removes FetchRSS's footer: a text in brackets, in any language, with a link to FetchRSS.</summary>
    public static void RemoveFetchRssFooter(INode body)
    {
        var footer = body.Descendants<IElement>()
            .LastOrDefault(it => it.LocalName == "a" && IsFetchRssLink(it.GetAttribute("href")));
        if (footer is null)
        {
            return;
        }

        var after = TextAfter(footer, body).Trim();
        if (!FooterTailPattern().IsMatch(after) || footer.PreviousSibling is not IText before)
        {
            return;
        }

        var open = before.Data.LastIndexOf('(');
        if (open < 0 || before.Data.IndexOf(')', open) >= 0)
        {
            return;
        }

        before.Data = before.Data[..open];
        foreach (var text in NodesAfter(footer, body).OfType<IText>().ToArray())
        {
            text.Data = "";
        }

        footer.Remove();
    }

    /// <summary>Removes the ending of an excerpt, such as "Read more" and "appeared first on".</summary>
    /// <param name="body">The text.</param>
    /// <param name="item">The URL of the whole text. Links to other URLs were written by people and stay.</param>
    /// <returns>True if the ending said that the text goes on. Complete texts can end in "appeared first on".</returns>
    public static bool TryRemoveExcerptEnding(INode body, string? item)
    {
        var isExcerpt = false;
        for (var i = 0; i < MaxEndings; i++)
        {
            var last = body.Descendants<IText>().LastOrDefault(it => !string.IsNullOrWhiteSpace(it.Data));
            if (last is null)
            {
                break;
            }

            var link = last.Ancestors<IElement>().FirstOrDefault(it => it.LocalName == "a");
            if (FindSourceCreditParagraph(last, item) is { } whole)
            {
                whole.Remove();
            }
            else if (link is not null && LinksToItem(link, item) && IsReadMore(link, body))
            {
                link.Remove();
                isExcerpt = true;
            }
            else if (link is null && FindGeneratedEndingStart(last, body) is { } end)
            {
                var addition = last.Data[end..];
                isExcerpt |= BracketedEllipsisPattern().IsMatch(addition) || ReadMorePattern().IsMatch(addition);
                last.Data = last.Data[..end];
            }
            else
            {
                break;
            }
        }

        return isExcerpt;
    }

    private static bool IsFetchRssLink(string? href) =>
        Uri.TryCreate(href, UriKind.Absolute, out var uri)
        && (uri.Host == "fetchrss.com" || uri.Host.EndsWith(".fetchrss.com", StringComparison.Ordinal));

    private static string TextAfter(INode node, INode body) =>
        string.Concat(NodesAfter(node, body).OfType<IText>().Select(it => it.Data));

    /// <summary>All nodes after a node and outside of it.</summary>
    private static IEnumerable<INode> NodesAfter(INode node, INode body)
    {
        for (var current = node; current is not null && current != body; current = current.Parent)
        {
            for (var next = current.NextSibling; next is not null; next = next.NextSibling)
            {
                yield return next;
                foreach (var within in next.Descendants())
                {
                    yield return within;
                }
            }
        }
    }

    /// <summary>The paragraph that names the original site and links to the item.</summary>
    private static IElement? FindSourceCreditParagraph(IText last, string? item)
    {
        var paragraph = last.Ancestors<IElement>().FirstOrDefault(it => it.LocalName is "p" or "div");
        return
            paragraph is not null
            && SourceCreditPattern().IsMatch(paragraph.TextContent)
            && paragraph.QuerySelectorAll("a").Any(it => LinksToItem(it, item))
            ? paragraph
            : null;
    }

    /// <summary>Where the program's addition to a text begins; null if there is none.</summary>
    private static int? FindGeneratedEndingStart(IText last, INode body)
    {
        var from = Math.Max(0, last.Data.Length - MaxEndingLength); // avoids searching long texts
        var end = last.Data[from..];
        if (GeneratedPhrasePattern().Match(end) is { Success: true } alone)
        {
            return from + alone.Index;
        }

        if (ReadMorePattern().Match(end) is not { Success: true } words)
        {
            return null;
        }

        var isOwnSentence =
            SentenceEndPattern().IsMatch(end[..words.Index])
            || (words.Index == 0 && from == 0 && BeginsSentence(last, body));
        return isOwnSentence ? from + words.Index : null;
    }

    private static bool IsReadMore(IElement link, INode body) =>
        ContinueReadingPattern().IsMatch(link.TextContent)
        || (ReadMorePattern().IsMatch(link.TextContent) && BeginsSentence(link, body));

    /// <summary>True for a link to the item itself, or without a valid target.</summary>
    private static bool LinksToItem(IElement link, string? item)
    {
        if (item is null)
        {
            return false;
        }

        var target = LinkCleaner.ResolveWithoutTracking(link.GetAttribute("href"), new Uri(item));
        return target is null || NormalisePageUrl(target) == NormalisePageUrl(LinkCleaner.RemoveTracking(item));
    }

    private static string? NormalisePageUrl(string? address) =>
        address
            ?.Split('#')[0]
            .TrimEnd('/')
            .Replace("://www.", "://", StringComparison.OrdinalIgnoreCase)
            .Replace("http://", "https://", StringComparison.OrdinalIgnoreCase);

    private static bool IsLineEndingTag(string tag) =>
        tag is "br" or "hr" or "p" or "div" or "ul" or "ol" or "table" or "blockquote" or "figure"
        || tag is ['h', >= '1' and <= '6'];

    /// <summary>
    /// True at the beginning of a line or sentence. Within a sentence, the same words were written by a person.
    /// </summary>
    private static bool BeginsSentence(INode node, INode body)
    {
        for (var current = node; current is not null && current != body; current = current.Parent)
        {
            for (var before = current.PreviousSibling; before is not null; before = before.PreviousSibling)
            {
                if (before is IElement element && IsLineEndingTag(element.LocalName))
                {
                    return true;
                }

                if (!string.IsNullOrWhiteSpace(before.TextContent))
                {
                    return SentenceEndPattern().IsMatch(before.TextContent);
                }
            }

            if (current is IElement { LocalName: "p" or "div" or "li" or "td" })
            {
                return true;
            }
        }

        return true;
    }

    /// <summary>Allows for an inflected ending after the name.</summary>
    [GeneratedRegex(@"^[-\p{L}]{0,12}\s?\)\.?$")]
    private static partial Regex FooterTailPattern();

    /// <summary>Phrases that only programs write.</summary>
    [GeneratedRegex(
        """
            (?:^|(?<=\s))(?:\(\s*(?:Feed|RSS)\s+generated\s+with\s+FetchRSS\s*\)\.?|The\s+post\s[^\n]{1,300}\sappeared\s+first\s+on\s[^\n]{1,200})\s*$
            | \s*\[(?:…|\.\.\.)\]\s*$
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace,
        1000
    )]
    private static partial Regex GeneratedPhrasePattern();

    [GeneratedRegex(@"^\s*\[(?:…|\.\.\.)\]\s*$")]
    private static partial Regex BracketedEllipsisPattern();

    /// <summary>Phrases that lead to the whole text, but can also end a person's sentence.</summary>
    [GeneratedRegex(
        @"(?:^|(?<=\s))(?:Les\s+mer|Les\s+meir|Read\s+more|See\s+more|Se\s+mer|Sjå\s+meir|Continue\s+reading|Fortsett\s+å\s+lese|Hald\s+fram\s+å\s+lese)\s*(?:…|\.\.\.|»|>>|→)?\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        1000
    )]
    private static partial Regex ReadMorePattern();

    /// <summary>The text of a link that may contain the item's title.</summary>
    [GeneratedRegex(
        @"^\s*(?:Continue\s+reading|Fortsett\s+å\s+lese|Hald\s+fram\s+å\s+lese)\b[^\n]{0,300}$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        1000
    )]
    private static partial Regex ContinueReadingPattern();

    [GeneratedRegex(
        @"^\s*(?:The\s+post|Innlegget)\s.{1,400}\s(?:appeared\s+first\s+on|dukket\s+først\s+opp\s+på|ble\s+først\s+publisert\s+på|dukka\s+først\s+opp\s+på)\s.{1,200}$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline,
        1000
    )]
    private static partial Regex SourceCreditPattern();

    [GeneratedRegex(@"(?:^|[.!?…:;»""”)\]\uD800-\uDFFF]|\.\.\.)\s*$")]
    private static partial Regex SentenceEndPattern();
}
