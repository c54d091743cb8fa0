using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Agendas;

/// <summary>An item of <c>/v1/agenda</c>.</summary>
internal sealed record Listed(
    string Id,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    bool WholeDays,
    string State,
    string[] Centres,
    string Page,
    string? Offering,
    string? Activity
)
{
    public string Join { get; init; } = "";

    public string Path => new Uri(Page).AbsolutePath;

    public DateOnly Day => DateOnly.FromDateTime(NorwegianDates.ToLocal(Starts));

    /// <summary>As a list by day shows it.</summary>
    public string Row => $"{(WholeDays ? "" : NorwegianDates.FormatRfc3339(Starts))} {Path} {State}";

    public bool Touches(DateOnly from, DateOnly until) =>
        Day <= until && Ends > NorwegianDates.StartOfDay(from.ToDateTime(default));

    public string Entry(string? owner) => AgendaOutputs.Entry(owner!, Starts, Ends, State);
}

/// <summary>Reads what each output says is on, the way its readers do.</summary>
internal sealed class AgendaOutputs(RunningGateway gateway)
{
    public static string Entry(string owner, DateTimeOffset starts, DateTimeOffset ends, string state) =>
        $"{NorwegianDates.FormatRfc3339(starts)} {NorwegianDates.FormatRfc3339(ends)} {owner} {state}";

    public async Task<Listed[]> ReadApi(string address)
    {
        List<Listed> all = [];
        for (var next = address; next is not null; )
        {
            var page = await gateway.Public.Get(next).IsStatus(200);
            all.AddRange(page.Items.Select(it => it.Deserialize<Listed>(JsonSerializerOptions.Web)!));
            next = page.Json.GetProperty("next").GetString();
        }

        return [.. all];
    }

    public async Task<IHtmlDocument> ReadPage(string address) =>
        new HtmlParser().ParseDocument(
            Encoding.UTF8.GetString((await gateway.Public.Get(address, ("Accept", "text/html"))).IsStatus(200).Body)
        );

    /// <summary>The rows of a list by day, over all its pages.</summary>
    public async Task<string[]> ReadRows(string address)
    {
        List<string> rows = [];
        for (var next = address; next is not null; )
        {
            var page = await ReadPage(next);
            rows.AddRange(page.QuerySelectorAll(".days li").SelectMany(DatesOf));
            next = page.QuerySelector("a[rel=next]")?.GetAttribute("href");
        }

        return [.. rows];
    }

    /// <summary>The rows of a centre's week that start in it. Asserts that its shared text has the same, in order.</summary>
    public async Task<string[]> ReadWeek(string address, DateOnly monday)
    {
        var page = await ReadPage(address);
        var rows = page.QuerySelectorAll(".week li");
        var lines = page.QuerySelector(".sharing textarea")!.TextContent.Split('\n').AsEnumerable();
        foreach (var row in rows)
        {
            var state = row.QuerySelector("b") is { } cancellation
                ? $"{cancellation.TextContent.ToUpperInvariant()}: "
                : "";
            var start =
                state + $"{row.QuerySelector("time")!.TextContent} {row.QuerySelector("a")!.TextContent}".Trim();
            var rest = lines.SkipWhile(it => !it.StartsWith(start, StringComparison.Ordinal)).ToArray();
            Assert.True(rest.Length > 0, $"The shared text of {address} lacks {start}");
            lines = rest[1..];
        }

        var begins = NorwegianDates.FormatRfc3339(NorwegianDates.StartOfDay(monday.ToDateTime(default)));
        var listed =
            from row in rows
            let starts = row.QuerySelector("time")!.GetAttribute("datetime")
            where string.CompareOrdinal(starts, begins) >= 0
            let said = row.QuerySelector("b")?.TextContent
                ?? row.QuerySelector("p:last-of-type")?.TextContent.Split(". ")[^1]
            select $"{starts} {row.QuerySelector("a")!.GetAttribute("href")} {StateOf(said)}";

        // What lasts several days stands under each of them.
        return [.. listed.Distinct()];
    }

    /// <summary>The start and the status that a page gives search engines; null if it gives them no event.</summary>
    public async Task<string?> ReadEvent(string address) =>
        (await ReadPage(address)).QuerySelector("script[type='application/ld+json']") is { } script
        && JsonSerializer.Deserialize<JsonElement>(script.TextContent) is var data
            ? $"{data.GetProperty("startDate")} {(data.GetProperty("eventStatus").GetString() == "https://schema.org/EventScheduled" ? "on" : "cancelled")}"
            : null;

    /// <summary>The items of the feed, which the snippet shows too.</summary>
    public async Task<string[]> ReadFeed(string address) =>
        [
            .. from item in XDocument
                .Parse(Encoding.UTF8.GetString((await gateway.Public.Get(address)).IsStatus(200).Body))
                .Descendants("item")
            select $"{item.Element("guid")!.Value} {StateOf(item.Element("title")!.Value.Split(':')[0])}",
        ];

    /// <summary>
    /// The entries of a calendar that start during some days, as Ical.Net expands its rules and exceptions.
    /// </summary>
    public async Task<string[]> ReadCalendar(string address, DateOnly from, DateOnly until) =>
        EntriesIn((await gateway.Public.Get(address)).IsStatus(200).Body, from, until);

    public static string[] EntriesIn(byte[] file, DateOnly from, DateOnly until)
    {
        var calendar = Ical.Net.Calendar.Load(Encoding.UTF8.GetString(file))!;
        var (begins, ends) = (
            NorwegianDates.StartOfDay(from.ToDateTime(default)),
            NorwegianDates.StartOfDay(until.AddDays(1).ToDateTime(default))
        );
        return
        [
            .. from found in calendar
                .GetOccurrences(new CalDateTime(begins.AddDays(-1).UtcDateTime))
                .TakeWhile(it => Instant(it.Period.StartTime) < ends.AddDays(1))
            let entry = (CalendarEvent)found.Source
            let starts = Instant(found.Period.StartTime)
            where starts >= begins && starts < ends
            let state = entry.Status switch
            {
                "CONFIRMED" => "on",
                "TENTATIVE" => "ring-first",
                _ => "cancelled",
            }
            select Entry(
                System.Text.RegularExpressions.Regex.Match(entry.Uid!, "(off|act)-[a-z0-9]+").Value,
                starts,
                Instant(found.Period.EffectiveEndTime!),
                state
            ),
        ];
    }

    private static DateTimeOffset Instant(CalDateTime time) =>
        time.HasTime ? new(time.AsUtc, TimeSpan.Zero) : NorwegianDates.StartOfDay(time.Date.ToDateTime(default));

    /// <summary>The row of a daily offering names its later dates too.</summary>
    private static IEnumerable<string> DatesOf(IElement row)
    {
        var dates = row.QuerySelectorAll("time").Select(it => it.GetAttribute("datetime")).DefaultIfEmpty();
        var address = row.QuerySelector("a")!.GetAttribute("href");
        var state = StateOf(row.QuerySelector("b")?.TextContent);
        return dates.Select(starts => $"{starts} {address} {state}");
    }

    /// <summary>No offering of the random network asks people to ring first by itself.</summary>
    public static string StateOf(string? said) =>
        said switch
        {
            "Avlyst" or "Utsatt" => "cancelled",
            "Ring først" => "ring-first",
            _ => "on",
        };
}
