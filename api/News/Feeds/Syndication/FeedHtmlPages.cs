using System.Globalization;
using System.Text;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;
using NetworkBackend.Web.Words;
using static System.Net.WebUtility;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The pages of feeds, for people who choose what to follow. They support autodiscovery.</summary>
internal static class FeedHtmlPages
{
    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    /// <summary>The page of a list.</summary>
    public static byte[] Render(FeedOutput output)
    {
        var words = SiteWords.ForLanguage(output.Words.Language);
        StringBuilder main = new($"<h1>{HtmlEncode(output.Title)}</h1>\n");
        foreach (var entry in output.Entries)
        {
            main.Append(
                entry.Listed is { } item ? RenderListItemCard(item, words) : RenderNewsArticle(entry, output.Words)
            );
        }

        main.Append(
            output switch
            {
                { IsNews: true, Next: { } next } => RenderNextLink(next, output.Words.Older),
                { NextPath: { } next } => RenderNextLink(next, words.MoreOfTheList),
                { IsNews: false, Entries: [] } => $"<p>{words.NothingSelected}</p>\n",
                _ => "",
            }
        );
        main.Append(RenderOtherFormatLinks(output.Request.FirstPageUrl));
        return RenderPage(
            words.Language,
            output.Title,
            RenderAutodiscoveryLinks(output.Title, output.Request.FirstPageUrl),
            main.ToString()
        );
    }

    /// <summary>
    /// The page that explains how to follow the news: everything in one address first, and the many other lists last.
    /// </summary>
    public static byte[] Render(IReadOnlyList<NamedFeed> feeds, FeedAddresses addresses, FeedWords words)
    {
        var followingWords = FollowingWords.ForLanguage(words.Language);
        var alternates = RenderAutodiscoveryLinks(words.All, format =>
            addresses.UrlOf(NetworkBackend.Feeds.FeedId.All, format)
        );
        var siteWords = SiteWords.ForLanguage(words.Language);
        SiteLinks links = new(siteWords.Prefix);
        var calendarPath = $"/calendars/all.ics{links.LanguageQueryString}";
        var subscription = HtmlEncode($"webcal://{addresses.Site.Split("://")[^1]}{calendarPath}");
        var address = HtmlEncode(
            addresses.UrlOf(NetworkBackend.Feeds.FeedId.All, FeedFormat.Rss) + links.LanguageQueryString
        );
        var opml = $"{HtmlEncode(addresses.Site)}/feeds.opml";
        var centres = RenderFeedList(
            followingWords.Centres,
            feeds.Where(it => it.Feed.Centre is not null),
            addresses,
            words
        );
        var networks = RenderFeedList(
            followingWords.Networks,
            feeds.Where(it => it.Feed.Network is not null),
            addresses,
            words
        );
        var topics = RenderFeedList(
            followingWords.Topics,
            feeds.Where(it => it.Feed.Centre is null && it.Feed.Network is null),
            addresses,
            words
        );
        return RenderPage(
            words.Language,
            followingWords.Title,
            alternates,
            $"""
            <h1>{followingWords.Title}</h1>
            <p>{followingWords.Lead}</p>
            <h2>{followingWords.Reader}</h2>
            <p>{followingWords.WhatIsAReader}</p>
            <ol class="steps">
            <li>{followingWords.GetOne}</li>
            <li><label for="adresse">{followingWords.CopyThis}</label><input id="adresse" readonly value="{address}"></li>
            <li>{followingWords.PasteIt}</li>
            </ol>
            <h2>{followingWords.Calendar}</h2>
            <p>{followingWords.CalendarText}</p>
            <p><a class="button quiet" href="{subscription}">{siteWords.Subscribe}</a></p>
            <p class="small">{siteWords.SubscriptionMeans}
            <a type="text/calendar" href="{calendarPath}">{siteWords.DownloadCalendarFile}</a>. {siteWords.FileIsNotUpdated}</p>
            <p class="small">{siteWords.SubscribeOnComputer} <code>{HtmlEncode(
                addresses.Site + calendarPath
            )}</code></p>
            <h2>{followingWords.Email}</h2>
            <p>{followingWords.EmailText} <a href="{links.Centres}">{followingWords.EmailLink}</a></p>
            <details><summary>{followingWords.Less}</summary>
            {centres}{topics}{networks}<p><a type="text/x-opml" href="{opml}">{followingWords.AllInOneFile}</a></p>
            </details>

            """
        );
    }

    /// <summary>Links to the pages of feeds, below a heading.</summary>
    private static string RenderFeedList(
        string title,
        IEnumerable<NamedFeed> feeds,
        FeedAddresses addresses,
        FeedWords words
    )
    {
        var query = new SiteLinks(SiteWords.ForLanguage(words.Language).Prefix).LanguageQueryString;
        var items = string.Concat(
            feeds.Select(it =>
                $"<li><a href=\"{HtmlEncode(addresses.UrlOf(it.Feed, FeedFormat.Html))}{query}\">{HtmlEncode(DisplayNameOf(it, words))}</a></li>\n"
            )
        );
        return items.Length == 0 ? "" : $"<h3>{title}</h3>\n<ul>\n{items}</ul>\n";
    }

    /// <summary>The name of a feed as the site says it. In feed readers it has its own, shorter title.</summary>
    private static string DisplayNameOf(NamedFeed feed, FeedWords words) =>
        feed.Feed == NetworkBackend.Feeds.FeedId.Joint
            ? SiteWords.ForLanguage(words.Language).JointNews
            : NorwegianDates.Capitalise(words.TitleOf(feed));

    private static string DisplayNameOf(FeedFormat format)
    {
        if (format == FeedFormat.Rss)
        {
            return "RSS";
        }

        return format == FeedFormat.Atom ? "Atom" : "JSON Feed";
    }

    private static StringBuilder RenderOtherFormatLinks(Func<FeedFormat, string> self) =>
        new StringBuilder("<p>")
            .AppendJoin(
                " · ",
                FeedFormat.Subscribable.Select(it =>
                    $"<a type=\"{it.Type}\" href=\"{HtmlEncode(self(it))}\">{DisplayNameOf(it)}</a>"
                )
            )
            .Append("</p>\n");

    private static string RenderAutodiscoveryLinks(string title, Func<FeedFormat, string> self) =>
        string.Concat(
            FeedFormat.Subscribable.Select(it =>
                $"<link rel=\"alternate\" type=\"{it.Type}\" title=\"{HtmlEncode(title)} ({DisplayNameOf(it)})\" href=\"{HtmlEncode(self(it))}\">\n"
            )
        );

    private static string RenderNextLink(string address, string text) =>
        $"<p><a rel=\"next\" href=\"{HtmlEncode(address)}\">{text}</a></p>\n";

    private static string RenderListItemCard(ListedItem item, SiteWords words)
    {
        var date = item.Published is { } published ? $" {RenderTime(published, words.Language)}" : "";
        return $"""
            <article class="card">
            <h2><a href="{HtmlEncode(item.Address)}">{item.MarkedTitle}</a></h2>
            <p>{item.TextWithLanguageMarks(words)}{date}</p>
            </article>

            """;
    }

    private static string RenderNewsArticle(FeedOutputEntry entry, FeedWords words) =>
        $"""
            <article>
            <h2 lang="{entry.Language}"><a href="{HtmlEncode(entry.Url)}">{HtmlEncode(entry.Title)}</a></h2>
            {RenderByline(entry.News!, words)}<p lang="{entry.Language}">{HtmlEncode(entry.Summary)}</p>
            {RenderGallery(entry, words)}{RenderFileLinks(entry, words)}</article>

            """;

    private static string RenderGallery(FeedOutputEntry entry, FeedWords words) =>
        entry.Figures.IsEmpty
            ? ""
            : $"<div class=\"gallery\" lang=\"no\">{EntryHtml.RenderFigures(entry.Figures, site: "", SiteWords.ForLanguage(words.Language))}</div>\n";

    private static string RenderFileLinks(FeedOutputEntry entry, FeedWords words) =>
        EntryHtml.RenderFileLinks(entry.News!, site: "", SiteWords.ForLanguage(words.Language));

    private static string RenderByline(SyndicatedEntry entry, FeedWords words)
    {
        var changed = entry.Revised is { } revised ? $" · {words.Changed} {RenderTime(revised, words.Language)}" : "";
        var centres = string.Join(", ", entry.Centres.Select(it => it.Name));
        return $"<p>{HtmlEncode(centres)} · {RenderTime(entry.Published, words.Language)}{changed}{RenderImportNotice(entry, words)}</p>\n";
    }

    /// <summary>Marks an imported update, with a link to the original.</summary>
    private static string RenderImportNotice(SyndicatedEntry entry, FeedWords words)
    {
        if (!entry.IsImported)
        {
            return "";
        }

        if (Uri.TryCreate(entry.Via, UriKind.Absolute, out var via) && via.Scheme is "http" or "https")
        {
            return $" · {words.Imported}: <a rel=\"external\" href=\"{HtmlEncode(entry.Via)}\">{HtmlEncode(via.IdnHost)}</a>";
        }

        return $" · {words.Imported}";
    }

    /// <summary>A time in Norwegian local time.</summary>
    private static string RenderTime(DateTimeOffset at, string language)
    {
        var format = language == "en" ? "d MMMM yyyy, HH:mm" : "dd.MM.yyyy HH.mm";
        return $"<time datetime=\"{FeedXmlWriter.FormatRfc3339(at)}\">{TimeZoneInfo.ConvertTime(at, oslo).ToString(format, CultureInfo.InvariantCulture)}</time>";
    }

    private static string FeedDirectoryPathInLanguage(SiteWords words) => $"/feeds.html?lang={words.Language}";

    /// <summary>A complete page, with the site's menu and the help numbers.</summary>
    /// <param name="language">The language of the content.</param>
    /// <param name="title">The title, as plain text.</param>
    /// <param name="head">Additional HTML for the head.</param>
    /// <param name="main">The HTML of the main content.</param>
    private static byte[] RenderPage(string language, string title, string head, string main)
    {
        var words = SiteWords.ForLanguage(language);
        return Encoding.UTF8.GetBytes(
            $"<!doctype html>\n<html lang=\"{words.Language}\">\n<head>\n<meta charset=\"utf-8\">\n"
                + $"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{HtmlEncode(title)}</title>\n"
                + $"<link rel=\"icon\" type=\"image/svg+xml\" href=\"/site/icon.svg\">\n<link rel=\"stylesheet\" href=\"{SiteFiles.StyleSheetUrl}\">\n{head}</head>\n<body>\n"
                + PageFrame.HeaderHtml(words, words.SiteName, "", FeedDirectoryPathInLanguage)
                + $"<main id=\"innhold\" lang=\"{language}\"><div class=\"plain wrap text\">\n{main}</div></main>\n"
                + PageFrame.FooterHtml(words, FeedDirectoryPathInLanguage)
                + "</body>\n</html>\n"
        );
    }
}
