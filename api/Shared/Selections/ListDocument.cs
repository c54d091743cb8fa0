using System.Text.Json;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Selections;

/// <summary>A page of the agenda or of the responses as a feed. Unlike news, their items have no bodies, files or archives.</summary>
/// <param name="List">The list.</param>
/// <param name="Title">The title, which names the selection.</param>
/// <param name="Home">The path of the whole list on the site. Visitors follow it, so it does not name the selection.</param>
/// <param name="At">The host and the language.</param>
/// <param name="Page">The requested page.</param>
/// <param name="Content">The items, and the path of the next page.</param>
internal sealed record ListDocument(PublicList List, string Title, string Home, SiteContext At, Page Page, ListResponse<ListedItem> Content)
{
    private const string AtomNamespace = "http://www.w3.org/2005/Atom";

    private string Hub => new FeedAddresses(At.Host).Hub;

    private string? Next => Content.Next is null ? null : At.Host + Content.Next;

    public string Self(FeedFormat format) => $"{At.Host}/feeds/{List.Name}.{format.Extension}{Page.Query}";

    public FeedFile In(FeedFormat format)
    {
        var content = format.Extension switch
        {
            "atom" => Atom(),
            "rss" => Rss(),
            "json" => Json(),
            _ => HtmlPages.Of(this),
        };
        var isSubscribable = format != FeedFormat.Html && Page.After is null;
        return FeedFile.Of(content, format.MediaType) with { Links = isSubscribable ? $"<{Hub}>; rel=\"hub\", <{Self(format)}>; rel=\"self\"" : null };
    }

    private byte[] Rss()
    {
        using FeedXmlWriter xml = new();
        xml.OpenRoot("rss", null, [("atom", AtomNamespace), ("dc", "http://purl.org/dc/elements/1.1/")], ("version", "2.0")).Open("channel");
        xml.Add("title", Title).Add("link", At.Host + Home).Add("description", FeedXmlWriter.AsHtml(Title));
        xml.Add("language", FeedWords.In(At.Words.Language).Region).Add("ttl", "60");
        AddLinks("atom:link", FeedFormat.Rss, xml);
        foreach (var item in Content.Items)
        {
            xml.Open("item").Add("title", item.Title).Add("link", At.Host + item.Address).AddIfAny("description", FeedXmlWriter.AsHtml(item.Text));
            xml.Add("guid", item.RssKey is { } key ? At.Host + key : FeedAddresses.IdOf(item.Id), ("isPermaLink", "false"));
            xml.AddIfAny("pubDate", item.Published is { } published ? FeedXmlWriter.OldTime(published) : null);
            foreach (var author in item.Authors)
            {
                xml.Add("dc:creator", author);
            }

            xml.Close();
        }

        return xml.Close().Close().ToArray();
    }

    private byte[] Atom()
    {
        using FeedXmlWriter xml = new();
        xml.OpenRoot("feed", AtomNamespace, [], ("xml:lang", At.Words.Language)).Add("id", FeedAddresses.IdOf($"feeds/{List.Name}{Page.Query}"));
        AtomFeed.Text("title", Title, xml).Add("updated", FeedXmlWriter.Time(Content.Items.Select(it => it.Changed).Append(AtomFeed.Never).Max()));
        xml.Open("author").Add("name", At.SiteName).Close();
        xml.Add("link", null, ("rel", "alternate"), ("type", FeedFormat.Html.Type), ("href", At.Host + Home));
        AddLinks("link", FeedFormat.Atom, xml);
        foreach (var item in Content.Items)
        {
            xml.Open("entry").Add("id", FeedAddresses.IdOf(item.Id)).Add("updated", FeedXmlWriter.Time(item.Changed));
            xml.AddIfAny("published", item.Published is { } published ? FeedXmlWriter.Time(published) : null);
            xml.Add("link", null, ("rel", "alternate"), ("type", FeedFormat.Html.Type), ("href", At.Host + item.Address));
            AtomFeed.Text("title", item.Title, xml);
            AtomFeed.Text("content", item.Text, xml);
            foreach (var author in item.Authors)
            {
                xml.Open("author").Add("name", author).Close();
            }

            xml.Close();
        }

        return xml.Close().ToArray();
    }

    private byte[] Json() => JsonSerializer.SerializeToUtf8Bytes(
        new
        {
            JsonFeed.Version,
            Title,
            HomePageUrl = At.Host + Home,
            FeedUrl = Self(FeedFormat.Json),
            NextUrl = Next,
            At.Words.Language,
            Hubs = new[] { new { Type = "WebSub", Url = Hub } },
            Items = Content.Items.Select(item => new
            {
                Id = FeedAddresses.IdOf(item.Id),
                Url = At.Host + item.Address,
                item.Title,
                ContentText = item.Text,
                DatePublished = item.Published,
                DateModified = item.Changed,
                Authors = item.Authors.Select(it => new { Name = it }),
            }),
        },
        JsonFeed.Options);

    private void AddLinks(string element, FeedFormat format, FeedXmlWriter xml)
    {
        var self = Page.After is { } after ? At.Host + Page.Next(after) : Self(format);
        xml.Add(element, null, ("rel", "self"), ("type", format.Type), ("href", self)).Add(element, null, ("rel", "hub"), ("href", Hub));
        foreach (var (relation, address) in new[] { ("first", Page.After is null ? null : Self(format)), ("next", Next) })
        {
            if (address is not null)
            {
                xml.Add(element, null, ("rel", relation), ("type", format.Type), ("href", address));
            }
        }
    }
}
