using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Feeds.Syndication;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Tests.Selections;

/// <summary>Every format has the items that a plain filter finds, for random content and random selections.</summary>
[Trait("Size", "long")]
public sealed partial class SelectingInEveryFormat
{
    private static readonly DateOnly firstDay = new(2027, 2, 1);
    private static readonly string[] formats = ["rss", "atom", "json", "html"];
    private static readonly string[] separated = ["county", "forWhom", "join", "centre", "network", "topic", "kind"];

    private readonly Random _random = new(Trials.Seed);
    private readonly SetClock _clock = new(new(firstDay, new(9, 0), TimeSpan.Zero));
    private Client _partner = null!;
    private RandomContent _content = null!;

    [Theory, OnDatabases]
    public async Task every_format_returns_the_same_public_items_in_the_same_order(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        GatewayWithClock gateway = new(database, _clock);
        await gateway.InitializeAsync();
        try
        {
            (_partner, _content) = (gateway.Public, new(gateway, _clock, _random));
            await _content.Begin();

            // News comes first, because activities and responses announce themselves there.
            await WriteAndCompareNews();
            await WriteAgendaAndResponses();
            await CompareNewsWithoutActivities();
            await Compare(PublicList.Agenda, ["drop-in", "course", "seminar"], _content.Today.AddDays(1));
            await Compare(PublicList.Responses, ["response", "oral-hearing"], _content.Today.AddDays(-3));
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private async Task WriteAndCompareNews()
    {
        List<Func<Task>> later = [];
        foreach (var day in Enumerable.Range(0, Trials.Size(15, 60, 150)).Chunk(Trials.Size(5, 20, 50)))
        {
            foreach (var number in day)
            {
                later.Insert(_random.Next(later.Count + 1), await _content.CreateUpdate(number));
            }

            _clock.Now = _clock.Now.AddDays(1);
        }

        // From here on the index exists, and has to follow the changes.
        await _partner.Get("/v1/tags").IsStatus(200);
        foreach (var change in later)
        {
            await change();
        }

        await CompareDates();
        await Compare(PublicList.Of(FeedId.All), ["report", "film"], firstDay);
        await Compare(PublicList.Of(FeedId.Joint), ["report", "film"], firstDay);
        var tags = _content
            .Items.SelectMany(it => it.Values.Keys)
            .Where(it => it.Parameter == "tag")
            .CountBy(it => it.Value);
        Assert.Equal(
            tags.ToDictionary(),
            (await _partner.Get("/v1/tags")).Items.ToDictionary(
                it => it.GetProperty("tag").GetString()!,
                it => it.GetProperty("updates").GetInt32()
            )
        );
    }

    /// <summary>
    /// All were accepted today, days after their publication. Readers that go by dates would skip them with that date.
    /// </summary>
    private async Task CompareDates()
    {
        foreach (var query in new[] { "", $"?from={firstDay:O}" })
        {
            var rss = FeedRules
                .Parse((await _partner.Get($"/feeds/joint.rss{query}")).Body)
                .Descendants("item")
                .First();
            var atom = FeedRules
                .Parse((await _partner.Get($"/feeds/joint.atom{query}")).Body)
                .Descendants(FeedRules.Atom + "entry")
                .First();
            var json = (await _partner.Get($"/feeds/joint.json{query}")).Items.First();
            var published = _content.Items.Single(it => it.Id == Id().Match(json.GetRawText()).Value).Day;
            string[] times =
            [
                rss.Element("pubDate")!.Value,
                atom.Element(FeedRules.Atom + "updated")!.Value,
                $"{json.GetProperty("date_modified")}",
                atom.Element(FeedRules.Atom + "published")!.Value,
                $"{json.GetProperty("date_published")}",
            ];
            Assert.Equal(
                [_content.Today, _content.Today, _content.Today, published, published],
                times.Select(it =>
                    DateOnly.FromDateTime(DateTimeOffset.Parse(it, CultureInfo.InvariantCulture).UtcDateTime)
                )
            );
        }
    }

    private async Task WriteAgendaAndResponses()
    {
        for (var i = 0; i < Trials.Size(3, 8, 8); i++)
        {
            await _content.CreateResponse(isSubmitted: i > 0);
            _clock.Now = _clock.Now.AddDays(i % 2);
        }

        for (var i = 0; i < Trials.Size(6, 25, 60); i++)
        {
            await _content.CreateOffering(_content.Today.AddDays(_random.Next(1, 5)), isPublic: i > 0);
            await _content.CreateOffering(DateOnly.MaxValue, isPublic: i % 2 == 0);
            await _content.CreateActivity(
                _content.Today.AddDays(_random.Next(1, 5)),
                listed: i != 0,
                isConfirmed: i != 1
            );
        }
    }

    /// <summary>
    /// Announcements of responses stay, and so do those of activities at the address without the parameter.
    /// </summary>
    private async Task CompareNewsWithoutActivities()
    {
        var all = await Read($"/v1/feeds/all?from={firstDay:O}");
        var newest = (await _partner.Get("/v1/feeds/all?limit=100")).Items;
        var announcements = newest
            .Where(it => it.TryGetProperty("activity", out _))
            .Select(it => $"{it.GetProperty("update")}")
            .ToArray();

        Assert.NotEmpty(announcements);
        await CompareFormats(PublicList.Of(FeedId.All), "withActivities=false&", [.. all.Except(announcements)]);
        Same(all.Except(announcements).Take(ShareChoice.Shown), await Read("/del"), "/del");
        Same(await Read("/v1/feeds/all"), await Read("/v1/feeds/all?withActivities=true"), "withActivities=true");
    }

    /// <summary>No selection, then each parameter alone, then several at once.</summary>
    private async Task Compare(PublicList list, string[] kinds, DateOnly since)
    {
        // These two hold only with or without another parameter. SharingTheWeek tests them.
        var names = list.Rules.Parameters.RemoveAll(it => it is "radius" or "days");
        var mixed = Enumerable
            .Range(0, Trials.Size(4, 60, 300))
            .Select(_ => names.Where(_ => _random.Next(6) == 0).ToArray());
        foreach (var parameters in names.Select(it => new[] { it }).Prepend([]).Concat(mixed))
        {
            (string Name, string Value)[] chosen =
            [
                .. parameters.SelectMany(name => ValuesOf(name, kinds, since).Select(it => (name, it))),
            ];
            var query = string.Concat(
                chosen
                    .GroupBy(it => it.Name, it => Uri.EscapeDataString(it.Value))
                    .Select(it => $"{it.Key}={string.Join(separated.Contains(it.Key) ? "," : $"&{it.Key}=", it)}&")
            );
            var selection = (
                list.Feed == FeedId.Joint ? chosen.Append((Name: "joint", Value: "yes")) : chosen
            ).ToLookup(it => it.Name, it => it.Value);
            var found = _content.Items.Where(it =>
                it.List == (list.Feed is null ? list.Name : "news") && it.Entered(selection) is not null
            );
            var sorted =
                list == PublicList.Agenda
                    ? found.OrderBy(it => it.Day).ThenBy(it => it.Id, StringComparer.Ordinal)
                    : found.OrderByDescending(it => it.Entered(selection));
            await CompareFormats(list, query, [.. sorted.Select(it => it.Id)]);
            await CompareOtherLists(list, parameters, query, [.. found.Select(it => it.Id).Order()]);
        }
    }

    private async Task CompareFormats(PublicList list, string query, string[] expected)
    {
        // The Atom document of a whole feed has archives instead of pages.
        var isWhole =
            list.Feed is not null && SelectionReader.Split(query).All(it => it.Key is "lang" or "placeholder");
        var isOnlyForFeeds =
            list == PublicList.Agenda && SelectionReader.Split(query).Any(it => it.Key is "anyTime" or "placeholder");
        var json = list.Feed is null
            ? $"/v1/{list.Name.Replace("activities", "agenda", StringComparison.Ordinal)}"
            : $"/v1/feeds/{list.Name}";
        foreach (
            var path in formats
                .Where(it => !isWhole || it != "atom")
                .Select(it => $"/feeds/{list.Name}.{it}")
                .Concat(isOnlyForFeeds ? [] : [json])
        )
        {
            Same(expected, await Read($"{path}?{query}limit={Trials.Size(6, 9, 9)}"), $"{path}?{query}");
        }

        Same(expected.Take(ShareChoice.Shown), await Read($"/del?{query}list={list.Name}"), $"/del?{query}");
        if (list == PublicList.Agenda && !isOnlyForFeeds)
        {
            Same(expected, await Read($"/calendars/agenda.ics?{query}"), $"agenda.ics?{query}");
        }
    }

    /// <summary>The lists of single resources have orders of their own.</summary>
    private async Task CompareOtherLists(PublicList list, string[] parameters, string query, string[] expected)
    {
        if (list.Feed == FeedId.All && !parameters.Any(it => it is "q" or "placeholder" or "withActivities"))
        {
            Same(expected, (await Read($"/v1/updates?{query}limit=6")).Order(), $"/v1/updates?{query}");
        }

        if (list == PublicList.Agenda && !parameters.Except(["centre", "region", "topic", "tag", "lang"]).Any())
        {
            string[] both =
            [
                .. await Read($"/v1/activities?{query}limit=3"),
                .. await Read($"/v1/offerings?{query}limit=3"),
            ];
            Same(
                expected,
                both.Except(_content.Items.Where(it => it.IsAnyTime).Select(it => it.Id)).Order(),
                $"activities and offerings, {query}"
            );
        }
    }

    private IEnumerable<string> ValuesOf(string name, string[] kinds, DateOnly since)
    {
        if (name is "from" or "to")
        {
            return [$"{since.AddDays(_random.Next(2) + (name == "to" ? 1 : 0)):O}"];
        }

        var count = name is "place" or "q" or "lang" or "online" or "anyTime" or "placeholder" or "withActivities"
            ? 1
            : _random.Next(1, 3);
        var values = _random.GetItems(name == "kind" ? kinds : RandomContent.Choices[name], count);
        return values.Select(it => _content.One(it, it.ToUpperInvariant()));
    }

    /// <summary>The ids on all pages of a list.</summary>
    private async Task<List<string>> Read(string? address)
    {
        List<string> ids = [];
        while (address is not null)
        {
            (var items, address) = ItemsOf(await _partner.Get(address).IsStatus(200));
            ids.AddRange(items.Select(it => Id().Match(it).Value).Where(it => it.Length > 0));
        }

        return ids;
    }

    private static (IEnumerable<string> Items, string? Next) ItemsOf(Reply reply)
    {
        var text = Encoding.UTF8.GetString(reply.Body);
        if (text[0] == '{')
        {
            var link = reply
                .Json.EnumerateObject()
                .Where(it => it.Name is "next" or "next_url")
                .Select(it => it.Value.GetString());
            return (reply.Items.Select(it => it.GetRawText()), link.SingleOrDefault());
        }

        var next = NextLink().Match(text);
        return (StartOfItem().Split(text).Skip(1), next.Success ? WebUtility.HtmlDecode(next.Groups[1].Value) : null);
    }

    private static void Same(IEnumerable<string> expected, IEnumerable<string> found, string where) =>
        Assert.True(
            expected.SequenceEqual(found),
            $"Seed {Trials.Seed}, {where}\nexpected {string.Join(' ', expected)}\nfound    {string.Join(' ', found)}"
        );

    [GeneratedRegex(@"\b(upd|act|off|con)-[a-z0-9]{8,}")]
    private static partial Regex Id();

    [GeneratedRegex("<item>|<entry|<article|<li class=\"card\"|BEGIN:VEVENT")]
    private static partial Regex StartOfItem();

    [GeneratedRegex("rel=\"next\"[^>]* href=\"([^\"]+)")]
    private static partial Regex NextLink();
}
