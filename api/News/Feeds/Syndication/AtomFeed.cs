using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Writes a feed as Atom 1.0 (RFC 4287), with archives (RFC 5005) and tombstones (RFC 6721).</summary>
internal static class AtomFeed
{
    private static readonly (string, string) history = ("fh", "http://purl.org/syndication/history/1.0");
    private static readonly (string, string) tombstones = ("at", "http://purl.org/atompub/tombstones/1.0");

    /// <summary>The time of an empty feed. RFC 4287 requires one, and nothing is older than the network.</summary>
    private static readonly DateTimeOffset never = new(2018, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static byte[] Write(FeedOutput output)
    {
        using FeedXmlWriter xml = new();
        var request = output.Request;
        (string, string)[] spaces =
        [
            .. output.Archive is null ? [] : new[] { history },
            .. output.Gone.IsEmpty ? [] : new[] { tombstones },
        ];
        xml.StartRootElement("feed", "http://www.w3.org/2005/Atom", spaces, ("xml:lang", output.Words.Language));
        xml.Add("id", FeedAddresses.IdOf($"feeds/{request.List.Name}{request.Page.Query}"));
        WriteText("title", output.Title, xml);
        WriteDate("updated", output.Changed ?? never, xml);
        if (output.Author is { } author)
        {
            WriteAuthor(new(author, Url: null), xml);
        }

        WriteSelfAndAlternateLinks(output, xml);
        WritePagingLinks(output, xml);
        xml.AddElementIfNotBlank("generator", output.IsNews ? "Network backend" : null);
        foreach (var tombstone in output.Gone)
        {
            Write(tombstone, request, xml);
        }

        foreach (var entry in output.Entries)
        {
            Write(entry, request, xml);
        }

        return xml.EndElement().FinishAndGetBytes();
    }

    private static void WriteSelfAndAlternateLinks(FeedOutput output, FeedXmlWriter xml)
    {
        var self = output.Archive is { } archive ? ArchiveUrlOf(archive, output.Request) : output.Request.Url;
        if (output.IsNews)
        {
            WriteLink("self", self, FeedFormat.Atom, xml);
            WriteLink("alternate", output.Home, FeedFormat.Html, xml);
        }
        else
        {
            WriteLink("alternate", output.Home, FeedFormat.Html, xml);
            WriteLink("self", self, FeedFormat.Atom, xml);
        }

        if (output is { Archive: null, Request.Hub: { } hub })
        {
            xml.Add("link", null, ("rel", "hub"), ("href", hub));
        }
    }

    private static void WritePagingLinks(FeedOutput output, FeedXmlWriter xml)
    {
        var request = output.Request;
        var first = request.FirstPageUrl(FeedFormat.Atom);
        if (output.Archive is { } archive)
        {
            var following = request.Addresses.StableArchiveUrlOf(
                request.List.Feed!.Value,
                archive.Number + 1,
                request.Page.Query
            );
            xml.Add("fh:archive", null);
            WriteLink("current", first, FeedFormat.Atom, xml);
            WriteLink("next-archive", following, FeedFormat.Atom, xml);
        }
        else if (request.IsLater)
        {
            // A paged feed needs at least one of these links on each page (RFC 5005, section 3).
            WriteLink("first", first, FeedFormat.Atom, xml);
        }

        if (output.Previous is { } previous)
        {
            WriteLink("prev-archive", ArchiveUrlOf(previous, request), FeedFormat.Atom, xml);
        }
        else if (output.Next is { } next)
        {
            WriteLink("next", next, FeedFormat.Atom, xml);
        }
    }

    private static string ArchiveUrlOf(ArchiveLink archive, FeedRequest request) =>
        request.Addresses.UrlOf(request.List.Feed!.Value, archive, request.Page.Query);

    private static void Write(Tombstone tombstone, FeedRequest request, FeedXmlWriter xml)
    {
        xml.StartElement(
            "at:deleted-entry",
            ("ref", FeedAddresses.IdOf(tombstone.Update)),
            ("when", FeedXmlWriter.FormatRfc3339(tombstone.When))
        );
        if (tombstone.Owner is { } owner)
        {
            WriteSourceIfOtherFeed(owner, tombstone.When, request, xml);
        }

        xml.EndElement();
    }

    private static void Write(FeedOutputEntry entry, FeedRequest request, FeedXmlWriter xml)
    {
        xml.StartElement("entry", ("xml:lang", entry.Language)).Add("id", entry.Id);
        if (entry.News is { } syndicated)
        {
            WriteText("title", entry.Title, xml);
            WriteDate("published", entry.Published, xml);
            WriteDate("updated", entry.Updated, xml);
            WriteEntryLinks(entry, xml);
            WriteAuthorsAndCategories(entry, xml);
            WriteContent(entry, xml);
            WriteSourceIfOtherFeed(syndicated.Centres[0], entry.Updated, request, xml);
        }
        else
        {
            WriteDate("updated", entry.Updated, xml);
            WriteDate("published", entry.Published, xml);
            WriteEntryLinks(entry, xml);
            WriteText("title", entry.Title, xml);
            WriteContent(entry, xml);
            WriteAuthorsAndCategories(entry, xml);
        }

        // Pictures come last, or Python's feedparser takes a description for the entry's text.
        foreach (var figure in entry.Figures)
        {
            xml.AddPicture(figure, request.Site);
        }

        xml.EndElement();
    }

    private static void WriteEntryLinks(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        // Only one link, in the entry's language, because readers use the first or the last of several. The page links
        // to the other languages.
        xml.Add(
            "link",
            null,
            ("rel", "alternate"),
            ("type", FeedFormat.Html.Type),
            ("hreflang", entry.Language),
            ("href", entry.Url)
        );
        if (entry.News?.Via is { } via)
        {
            xml.Add("link", null, ("rel", "via"), ("href", via));
        }

        if (entry.Related is { } related)
        {
            xml.Add("link", null, ("rel", "related"), ("href", related));
        }

        foreach (var file in entry.Enclosures)
        {
            var length = file.Length is null ? null : file.LengthOrZero;
            xml.Add(
                "link",
                null,
                ("rel", "enclosure"),
                ("type", file.MediaType),
                ("length", length),
                ("href", file.Url)
            );
        }
    }

    private static void WriteAuthorsAndCategories(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        foreach (var author in entry.Authors)
        {
            WriteAuthor(author, xml);
        }

        foreach (var term in entry.Categories)
        {
            xml.Add("category", null, ("term", term));
        }
    }

    private static void WriteContent(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        if (entry.Html is null)
        {
            WriteText("content", entry.Summary, xml);
            return;
        }

        if (!string.IsNullOrWhiteSpace(entry.Summary))
        {
            WriteText("summary", entry.Summary, xml);
        }

        xml.Add("content", entry.Html, ("type", "html"));
    }

    private static void WriteAuthor(FeedAuthor author, FeedXmlWriter xml) =>
        xml.StartElement("author").Add("name", author.Name).AddElementIfNotBlank("uri", author.Url).EndElement();

    private static void WriteDate(string name, DateTimeOffset? time, FeedXmlWriter xml) =>
        xml.AddElementIfNotBlank(name, time is { } at ? FeedXmlWriter.FormatRfc3339(at) : null);

    /// <summary>
    /// Names the feed from which an entry or tombstone originates, if it is another one (RFC 4287, section 4.2.11; RFC
    /// 6721, section 3).
    /// </summary>
    private static void WriteSourceIfOtherFeed(
        SyndicatedParty owner,
        DateTimeOffset updated,
        FeedRequest request,
        FeedXmlWriter xml
    )
    {
        var origin = owner.Feed;
        if (origin != request.List.Feed)
        {
            WriteText("title", owner.Name, xml.StartElement("source").Add("id", FeedAddresses.IdOf(origin)))
                .Add("updated", FeedXmlWriter.FormatRfc3339(updated));
            WriteLink("self", request.Addresses.UrlOf(origin, FeedFormat.Atom), FeedFormat.Atom, xml);
            xml.EndElement();
        }
    }

    /// <summary>
    /// Plain text. If it contains characters of HTML, it is written as escaped HTML, because many readers ignore the
    /// declared type.
    /// </summary>
    private static FeedXmlWriter WriteText(string name, string text, FeedXmlWriter xml) =>
        text.AsSpan().ContainsAny('<', '&')
            ? xml.Add(name, FeedXmlWriter.EscapeHtml(text), ("type", "html"))
            : xml.Add(name, text);

    private static void WriteLink(string relation, string address, FeedFormat format, FeedXmlWriter xml) =>
        xml.Add("link", null, ("rel", relation), ("type", format.Type), ("href", address));
}
