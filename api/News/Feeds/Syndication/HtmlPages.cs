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
internal static class HtmlPages
{
    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    /// <summary>The page of a list.</summary>
    public static byte[] Of(FeedOutput output)
    {
        var words = SiteWords.In(output.Words.Language);
        StringBuilder main = new($"<h1>{HtmlEncode(output.Title)}</h1>\n");
        foreach (var entry in output.Entries)
        {
            main.Append(entry.Listed is { } item ? Card(item, words) : Article(entry, output.Words));
        }

        main.Append(
            output switch
            {
                { IsNews: true, Next: { } next } => NextLink(next, output.Words.Older),
                { NextPath: { } next } => NextLink(next, words.MoreOfTheList),
                { IsNews: false, Entries: [] } => $"<p>{words.NothingSelected}</p>\n",
                _ => "",
            }
        );
        main.Append(OtherFormats(output.Request.FirstPage));
        return Page(words.Language, output.Title, Alternates(output.Title, output.Request.FirstPage), main.ToString());
    }

    /// <summary>The page that explains how to follow the news: everything in one address first, and the many other lists last.</summary>
    public static byte[] Of(IReadOnlyList<NamedFeed> feeds, FeedAddresses addresses, FeedWords words)
    {
        var followingWords = FollowingWords.In(words.Language);
        var alternates = Alternates(words.All, format => addresses.Of(NetworkBackend.Feeds.FeedId.All, format));
        var site = SiteWords.In(words.Language);
        SiteLinks links = new(site.Prefix);
        var calendar = $"/calendars/all.ics{links.LanguageQuery}";
        var subscription = HtmlEncode($"webcal://{addresses.Site.Split("://")[^1]}{calendar}");
        var address = HtmlEncode(addresses.Of(NetworkBackend.Feeds.FeedId.All, FeedFormat.Rss) + links.LanguageQuery);
        var opml = $"{HtmlEncode(addresses.Site)}/feeds.opml";
        var centres = List(followingWords.Centres, feeds.Where(it => it.Feed.Centre is not null), addresses, words);
        var networks = List(followingWords.Networks, feeds.Where(it => it.Feed.Network is not null), addresses, words);
        var topics = List(
            followingWords.Topics,
            feeds.Where(it => it.Feed.Centre is null && it.Feed.Network is null),
            addresses,
            words
        );
        return Page(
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
            <p><a class="button quiet" href="{subscription}">{site.Subscribe}</a></p>
            <p class="small">{site.SubscriptionMeans}
            <a type="text/calendar" href="{calendar}">{site.DownloadCalendarFile}</a>. {site.FileIsNotUpdated}</p>
            <p class="small">{site.SubscribeOnComputer} <code>{HtmlEncode(addresses.Site + calendar)}</code></p>
            <h2>{followingWords.Email}</h2>
            <p>{followingWords.EmailText} <a href="{links.Centres}">{followingWords.EmailLink}</a></p>
            <details><summary>{followingWords.Less}</summary>
            {centres}{topics}{networks}<p><a type="text/x-opml" href="{opml}">{followingWords.AllInOneFile}</a></p>
            </details>

            """
        );
    }

    /// <summary>Links to the pages of feeds, below a heading.</summary>
    private static string List(string title, IEnumerable<NamedFeed> feeds, FeedAddresses addresses, FeedWords words)
    {
        var query = new SiteLinks(SiteWords.In(words.Language).Prefix).LanguageQuery;
        var items = string.Concat(
            feeds.Select(it =>
                $"<li><a href=\"{HtmlEncode(addresses.Of(it.Feed, FeedFormat.Html))}{query}\">{HtmlEncode(NameOf(it, words))}</a></li>\n"
            )
        );
        return items.Length == 0 ? "" : $"<h3>{title}</h3>\n<ul>\n{items}</ul>\n";
    }

    /// <summary>The name of a feed as the site says it. In feed readers it has its own, shorter title.</summary>
    private static string NameOf(NamedFeed feed, FeedWords words) =>
        feed.Feed == NetworkBackend.Feeds.FeedId.Joint
            ? SiteWords.In(words.Language).JointNews
            : NorwegianDates.Capital(words.TitleOf(feed));

    private static string NameOf(FeedFormat format)
    {
        if (format == FeedFormat.Rss)
        {
            return "RSS";
        }

        return format == FeedFormat.Atom ? "Atom" : "JSON Feed";
    }

    private static StringBuilder OtherFormats(Func<FeedFormat, string> self) =>
        new StringBuilder("<p>")
            .AppendJoin(
                " · ",
                FeedFormat.Subscribable.Select(it =>
                    $"<a type=\"{it.Type}\" href=\"{HtmlEncode(self(it))}\">{NameOf(it)}</a>"
                )
            )
            .Append("</p>\n");

    private static string Alternates(string title, Func<FeedFormat, string> self) =>
        string.Concat(
            FeedFormat.Subscribable.Select(it =>
                $"<link rel=\"alternate\" type=\"{it.Type}\" title=\"{HtmlEncode(title)} ({NameOf(it)})\" href=\"{HtmlEncode(self(it))}\">\n"
            )
        );

    private static string NextLink(string address, string text) =>
        $"<p><a rel=\"next\" href=\"{HtmlEncode(address)}\">{text}</a></p>\n";

    private static string Card(ListedItem item, SiteWords words)
    {
        var date = item.Published is { } published ? $" {Time(published, words.Language)}" : "";
        return $"""
            <article class="card">
            <h2><a href="{HtmlEncode(item.Address)}">{item.MarkedTitle}</a></h2>
            <p>{item.MarkedText(words)}{date}</p>
            </article>

            """;
    }

    private static string Article(FeedOutputEntry entry, FeedWords words) =>
        $"""
            <article>
            <h2 lang="{entry.Language}"><a href="{HtmlEncode(entry.Url)}">{HtmlEncode(entry.Title)}</a></h2>
            {Byline(entry.News!, words)}<p lang="{entry.Language}">{HtmlEncode(entry.Summary)}</p>
            {Gallery(entry, words)}</article>

            """;

    private static string Gallery(FeedOutputEntry entry, FeedWords words) =>
        entry.Figures.IsEmpty
            ? ""
            : $"<div class=\"gallery\" lang=\"no\">{EntryHtml.Of(entry.Figures, site: "", SiteWords.In(words.Language))}</div>\n";

    private static string Byline(SyndicatedEntry entry, FeedWords words)
    {
        var changed = entry.Revised is { } revised ? $" · {words.Changed} {Time(revised, words.Language)}" : "";
        var centres = string.Join(", ", entry.Centres.Select(it => it.Name));
        return $"<p>{HtmlEncode(centres)} · {Time(entry.Published, words.Language)}{changed}{Origin(entry, words)}</p>\n";
    }

    /// <summary>Marks an imported update, with a link to the original.</summary>
    private static string Origin(SyndicatedEntry entry, FeedWords words)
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
    private static string Time(DateTimeOffset at, string language)
    {
        var format = language == "en" ? "d MMMM yyyy, HH:mm" : "dd.MM.yyyy HH.mm";
        return $"<time datetime=\"{FeedXmlWriter.Time(at)}\">{TimeZoneInfo.ConvertTime(at, oslo).ToString(format, CultureInfo.InvariantCulture)}</time>";
    }

    private static string IndexIn(SiteWords words) => $"/feeds.html?lang={words.Language}";

    /// <summary>A complete page, with the site's menu and the help numbers.</summary>
    /// <param name="language">The language of the content.</param>
    /// <param name="title">The title, as plain text.</param>
    /// <param name="head">Additional HTML for the head.</param>
    /// <param name="main">The HTML of the main content.</param>
    private static byte[] Page(string language, string title, string head, string main)
    {
        var words = SiteWords.In(language);
        return Encoding.UTF8.GetBytes(
            $"<!doctype html>\n<html lang=\"{words.Language}\">\n<head>\n<meta charset=\"utf-8\">\n"
                + $"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{HtmlEncode(title)}</title>\n"
                + $"<link rel=\"icon\" type=\"image/svg+xml\" href=\"/site/icon.svg\">\n<link rel=\"stylesheet\" href=\"{SiteFiles.Style}\">\n{head}</head>\n<body>\n"
                + PageFrame.Top(words, words.SiteName, "", IndexIn)
                + $"<main id=\"innhold\" lang=\"{language}\"><div class=\"plain wrap text\">\n{main}</div></main>\n"
                + PageFrame.Bottom(words, IndexIn)
                + "</body>\n</html>\n"
        );
    }
}
