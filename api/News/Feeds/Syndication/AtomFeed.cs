using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Writes a feed as Atom 1.0 (RFC 4287), with archives (RFC 5005) and tombstones (RFC 6721).</summary>
internal static class AtomFeed
{
    private static readonly (string, string) history = ("fh", "http://purl.org/syndication/history/1.0");
    private static readonly (string, string) tombstones = ("at", "http://purl.org/atompub/tombstones/1.0");

    /// <summary>The time of an empty feed. RFC 4287 requires one, and nothing is older than the network.</summary>
    public static readonly DateTimeOffset Never = new(2018, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static byte[] Write(FeedOutput sheet)
    {
        using FeedXmlWriter xml = new();
        (string, string)[] spaces = [.. sheet.Archive is null ? [] : new[] { history }, .. sheet.Gone.IsEmpty ? [] : new[] { tombstones }];
        xml.OpenRoot("feed", "http://www.w3.org/2005/Atom", spaces, ("xml:lang", sheet.Words.Language));
        Text("title", sheet.Title, xml.Add("id", FeedAddresses.IdOf(sheet.Feed.Feed, sheet.Query))).Add("updated", FeedXmlWriter.Time(sheet.Changed ?? Never));
        Links(sheet, xml);
        xml.Add("generator", "Network backend");
        foreach (var gone in sheet.Gone)
        {
            xml.Open("at:deleted-entry", ("ref", FeedAddresses.IdOf(gone.Update)), ("when", FeedXmlWriter.Time(gone.When)));
            if (gone.Owner is { } owner)
            {
                Source(owner, gone.When, sheet, xml);
            }

            xml.Close();
        }

        foreach (var entry in sheet.Entries)
        {
            Write(entry, sheet, xml);
        }

        return xml.Close().ToArray();
    }

    private static void Links(FeedOutput sheet, FeedXmlWriter xml)
    {
        var current = sheet.Self(FeedFormat.Atom);
        var self = sheet.Archive is { } archive ? sheet.Addresses.Of(sheet.Feed.Feed, archive, sheet.Query) : sheet.PageOf(FeedFormat.Atom);
        Link("self", self, FeedFormat.Atom, xml);
        Link("alternate", sheet.Self(FeedFormat.Html), FeedFormat.Html, xml);
        if (sheet.Archive is not null)
        {
            xml.Add("fh:archive", null);
            Link("current", current, FeedFormat.Atom, xml);
            Link("next-archive", sheet.Addresses.OfArchive(sheet.Feed.Feed, sheet.Archive.Number + 1, sheet.Query), FeedFormat.Atom, xml);
        }
        else if (sheet.Hub is { } hub)
        {
            xml.Add("link", null, ("rel", "hub"), ("href", hub));
        }

        if (sheet.IsLater)
        {
            Link("first", current, FeedFormat.Atom, xml); // a paged feed needs at least one of these links on each page (RFC 5005, section 3)
        }

        if (sheet.Previous is { } previous)
        {
            Link("prev-archive", sheet.Addresses.Of(sheet.Feed.Feed, previous, sheet.Query), FeedFormat.Atom, xml);
        }
        else if (sheet.NextOf(FeedFormat.Atom) is { } next)
        {
            Link("next", next, FeedFormat.Atom, xml);
        }
    }

    private static void Write(FeedOutputEntry entry, FeedOutput sheet, FeedXmlWriter xml)
    {
        xml.Open("entry", ("xml:lang", entry.Text.Language));
        Text("title", entry.Text.Title, xml.Add("id", FeedAddresses.IdOf(entry.Update)));
        xml.Add("published", FeedXmlWriter.Time(entry.Of.Published)).Add("updated", FeedXmlWriter.Time(entry.Updated));

        // Only one link, in the entry's language, because readers use the first or the last of several. The page links to the other languages.
        xml.Add("link", null, ("rel", "alternate"), ("type", FeedFormat.Html.Type), ("hreflang", entry.Text.Language),
            ("href", sheet.Addresses.Of(entry.Update, entry.Text.Language)));
        if (entry.Of.Via is { } via)
        {
            xml.Add("link", null, ("rel", "via"), ("href", via));
        }

        if (entry.Of.Picture is { } picture)
        {
            xml.AddPicture(picture, sheet.Addresses.Site);
        }

        foreach (var it in Enclosure.Of(entry.Of, sheet.Addresses.Site))
        {
            xml.Add("link", null, ("rel", "enclosure"), ("type", it.MediaType), ("length", it.Length is null ? null : it.LengthOrZero), ("href", it.Url));
        }

        foreach (var centre in entry.Of.Centres)
        {
            xml.Open("author").Add("name", centre.Name).Add("uri", sheet.Addresses.Of(centre.Id)).Close();
        }

        foreach (var term in entry.Of.Topics.Concat(entry.Of.Tags))
        {
            xml.Add("category", null, ("term", term));
        }

        if (!string.IsNullOrWhiteSpace(entry.Text.Summary))
        {
            Text("summary", entry.Text.Summary, xml);
        }

        xml.Add("content", entry.Html, ("type", "html"));
        Source(entry.Owner, entry.Updated, sheet, xml);
        xml.Close();
    }

    /// <summary>Names the feed from which an entry or tombstone originates, if it is another one (RFC 4287, section 4.2.11; RFC 6721, section 3).</summary>
    private static void Source(SyndicatedParty owner, DateTimeOffset updated, FeedOutput sheet, FeedXmlWriter xml)
    {
        var origin = FeedId.OfCentre(owner.Id);
        if (origin != sheet.Feed.Feed)
        {
            Text("title", owner.Name, xml.Open("source").Add("id", FeedAddresses.IdOf(origin))).Add("updated", FeedXmlWriter.Time(updated));
            Link("self", sheet.Addresses.Of(origin, FeedFormat.Atom), FeedFormat.Atom, xml);
            xml.Close();
        }
    }

    /// <summary>Plain text. If it contains characters of HTML, it is written as escaped HTML, because many readers ignore the declared type.</summary>
    public static FeedXmlWriter Text(string name, string text, FeedXmlWriter xml) =>
        text.AsSpan().ContainsAny('<', '&') ? xml.Add(name, FeedXmlWriter.AsHtml(text), ("type", "html")) : xml.Add(name, text);

    private static void Link(string relation, string address, FeedFormat format, FeedXmlWriter xml) =>
        xml.Add("link", null, ("rel", relation), ("type", format.Type), ("href", address));
}
