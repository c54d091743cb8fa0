using System.Globalization;
using System.Text;
using System.Xml.Linq;

namespace NetworkBackend.Tests.Changes.Copies;

/// <summary>A program that keeps a feed's or a calendar's entries by id, and takes only newer versions.</summary>
internal sealed class Subscription(Client client, string address)
{
    private static readonly XNamespace atom = "http://www.w3.org/2005/Atom";
    private static readonly XNamespace tombstones = "http://purl.org/atompub/tombstones/1.0";

    private readonly Dictionary<string, Entry> _kept = [];

    private string Format => Path.GetExtension(address.Split('?')[0]);

    /// <summary>RSS and JSON Feed cannot say that an entry is withdrawn, so their readers keep it.</summary>
    private bool KeepsWithdrawnEntries => Format is ".rss" or ".json";

    /// <param name="titles">The title of each item that is public now.</param>
    /// <param name="withdrawn">The number of items that are no longer public.</param>
    public async Task RefreshAndCompare(IReadOnlyCollection<string> titles, int withdrawn)
    {
        var current = Parse(await client.Get(address).IsStatus(200)).ToList();
        foreach (var entry in current)
        {
            if (!_kept.TryGetValue(entry.Id, out var known) || entry.Version is null || entry.Version > known.Version)
            {
                _kept[entry.Id] = entry;
            }
        }

        Assert.All(current, it => Assert.Equal(it.Content, _kept[it.Id].Content));
        var shown = _kept.Values.Select(it => it.Content).OfType<string>().ToList();
        var expectedCount = titles.Count + (KeepsWithdrawnEntries ? withdrawn : 0);
        Assert.Equal((address, expectedCount), (address, shown.Count));
        Assert.All(titles, title => Assert.Single(shown, it => it.Contains(title, StringComparison.Ordinal)));
    }

    private IEnumerable<Entry> Parse(Reply reply)
    {
        var text = Encoding.UTF8.GetString(reply.Body);
        return Format switch
        {
            ".rss" => ParseRss(XDocument.Parse(text)),
            ".atom" => ParseAtom(XDocument.Parse(text)),
            ".json" => ParseJsonFeed(reply),
            _ => ParseCalendar(text),
        };
    }

    private static IEnumerable<Entry> ParseRss(XDocument feed) =>
        feed.Descendants("item").Select(it => new Entry(it.Element("guid")!.Value, Version: null, it.ToString()));

    private static IEnumerable<Entry> ParseAtom(XDocument feed)
    {
        foreach (var entry in feed.Descendants(atom + "entry"))
        {
            var updated = (DateTimeOffset)entry.Element(atom + "updated")!;
            yield return new(entry.Element(atom + "id")!.Value, updated.UtcTicks, entry.ToString());
        }

        foreach (var tombstone in feed.Descendants(tombstones + "deleted-entry"))
        {
            var deleted = (DateTimeOffset)tombstone.Attribute("when")!;
            yield return new(tombstone.Attribute("ref")!.Value, deleted.UtcTicks, Content: null);
        }
    }

    private static IEnumerable<Entry> ParseJsonFeed(Reply feed)
    {
        foreach (var item in feed.Items)
        {
            var date = item.TryGetProperty("date_modified", out var modified)
                ? modified
                : item.GetProperty("date_published");
            yield return new(item.GetProperty("id").GetString()!, date.GetDateTimeOffset().UtcTicks, item.GetRawText());
        }
    }

    private static IEnumerable<Entry> ParseCalendar(string file) =>
        from part in file.Replace("\r\n ", "", StringComparison.Ordinal).Split("BEGIN:VEVENT").Skip(1)
        let entry = part.Split("END:VEVENT")[0]
        let sequence = long.Parse(PropertyOf(entry, "SEQUENCE"), CultureInfo.InvariantCulture)
        select new Entry(PropertyOf(entry, "UID"), sequence, entry);

    private static string PropertyOf(string entry, string name) => entry.Split($"\r\n{name}:")[1].Split("\r\n")[0];

    /// <param name="Version">Null in RSS, which has no date of change.</param>
    /// <param name="Content">Null for a withdrawn entry.</param>
    private sealed record Entry(string Id, long? Version, string? Content);
}
