using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>
/// Prepares a mix of readers for wrk: a network that is made through the API, the paths that its readers ask for, and a
/// writer beside them.
/// </summary>
internal sealed partial class ReaderMix : IDisposable
{
    private const int WritesASecond = 5;
    private const int Rounds = 3000;
    private const int Selections = 200;
    private const int Tags = 20;

    private static readonly int centres = Scale.Of(65, tiny: 2);
    private static readonly int offerings = Scale.Of(300, tiny: 2);
    private static readonly int activities = Scale.Of(200, tiny: 1);
    private static readonly int updates = Scale.Of(3000, tiny: 2);
    private static readonly int updatesAYear = Scale.Of(5400, tiny: 1);
    private static readonly int activitiesAYear = Scale.Of(360, tiny: 1);

    private static readonly string[] popular = ["/", "/sentre", "/tilbud", "/nyheter", "/aktiviteter"];
    private static readonly string[] regions =
    [
        "Innlandet",
        "Vestland",
        "Nordland",
        "Agder",
        "Troms",
        "Rogaland",
        "Telemark",
    ];
    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri"];
    private static readonly string[] words = (
        "håp mestring fellesskap tur kaffe samtale erfaring kurs gruppe ungdom arbeid bolig musikk maling trening middag frivillig kommune møte dugnad "
        + "hage verksted søvn økonomi identitet mening likeperson høring sommer vinter sykkel fiske kino bibliotek"
    ).Split(' ');

    private static readonly string[] towns = (
        "Oslo Bergen Trondheim Stavanger Drammen Hamar Tromsø Kristiansand Bodø Ålesund Skien Fredrikstad Elverum Gjøvik Molde Alta Narvik Harstad Førde "
        + "Voss Arendal Larvik Moss Halden Steinkjer Namsos Mosjøen Røros Lillehammer Kongsberg"
    ).Split(' ');

    private readonly DateOnly _today = Oslo.DayOf(ProcessClock.Current.GetUtcNow());
    private readonly HttpClient _client;

    private ReaderMix(string address, string keyFile)
    {
        _client = new(new SocketsHttpHandler()) { BaseAddress = new(address) };
        _client.DefaultRequestHeaders.Authorization = new("Bearer", File.ReadAllText(keyFile).Trim());
    }

    /// <summary>Grows the network to a multiple of the usual size, and prints the paths.</summary>
    /// <param name="years">The number of years whose news and held activities it gets in addition.</param>
    public static async Task<int> Prepare(string address, string keyFile, string multiple, string years)
    {
        using ReaderMix mix = new(address, keyFile);
        var size = int.Parse(multiple, CultureInfo.InvariantCulture);
        var age = int.Parse(years, CultureInfo.InvariantCulture);
        Task Each(int usual, Func<int, Task> make) =>
            Parallel.ForAsync(0, size * usual, new ParallelOptions { MaxDegreeOfParallelism = 128 }, (number, _) =>
                new(make(number))
            );
        await Each(centres, mix.Centre);
        await Each(age * activitiesAYear, it => mix.HeldActivity(it, it % (size * centres), age));
        await Each(age * updatesAYear, it => mix.Update((size * updates) + it, it % (size * centres)));
        await Each(offerings, it => mix.Offering(it, it % (size * centres)));
        await Each(activities, it => mix.Activity(it, it % (size * centres)));
        await Each(updates, it => mix.Update(it, it % (size * centres)));
        await Console.Out.WriteLineAsync(string.Join('\n', await mix.Paths()));
        return 0;
    }

    /// <summary>Prints the paths of different selections of news.</summary>
    public static async Task<int> PrintSelections()
    {
        var places = regions
            .Take(centres)
            .Select(it => $"region={it}")
            .Concat(towns.Select(it => $"place={Uri.EscapeDataString(it)}"));
        var paths = places.SelectMany(
            _ => words[..Tags],
            (place, tag) => $"/feeds/all.rss?tag={Uri.EscapeDataString(tag)}&{place}"
        );
        await Console.Out.WriteLineAsync(string.Join('\n', paths.Take(Selections)));
        return 0;
    }

    /// <summary>
    /// Publishes updates where the last line of its input says: an address and a key file, or nothing for a pause. One
    /// process serves all turns, because its start would take processor time from each.
    /// </summary>
    public static async Task<int> Write()
    {
        var number = 0;
        var next = Task.Run(Console.ReadLine);
        while (await next is { } line)
        {
            next = Task.Run(Console.ReadLine);
            if (line.Split(' ', 2) is not [var address, var keyFile])
            {
                continue;
            }

            using ReaderMix mix = new(address, keyFile);
            using PeriodicTimer timer = new(TimeSpan.FromSeconds(1.0 / WritesASecond));
            List<Task> writes = [];
            while (!next.IsCompleted)
            {
                // Not awaited: a slow server would get fewer writes, and keep its cache longer.
                writes.Add(mix.UpdateUnlessUnavailable(number));
                number++;
                await Task.WhenAny(next, timer.WaitForNextTickAsync().AsTask());
            }

            await Task.WhenAll(writes);
        }

        return 0;
    }

    public void Dispose() => _client.Dispose();

    /// <summary>
    /// Half are five popular pages, a quarter a crawler's, an eighth searches, and an eighth ask for a place by its
    /// postcode.
    /// </summary>
    private async Task<IEnumerable<string>> Paths()
    {
        List<string> all = [];
        foreach (var sitemap in PathsIn(await _client.GetStringAsync("/sitemap.xml")))
        {
            all.AddRange(PathsIn(await _client.GetStringAsync(sitemap)));
        }

        Random random = new(1);
        string[] crawled = [.. all.Shuffle()];
        string One(string[] of) => of[random.Next(of.Length)];
        return Enumerable
            .Range(0, Rounds)
            .SelectMany(round =>
                new[]
                {
                    One(popular),
                    crawled[2 * round % crawled.Length],
                    One(popular),
                    $"/sok?q={Uri.EscapeDataString($"{One(words)} {One(words)}")}",
                    One(popular),
                    crawled[((2 * round) + 1) % crawled.Length],
                    One(popular),
                    FormattableString.Invariant($"{One(popular[1..3])}?sted={random.Next(1000, 9990)}"),
                }
            );
    }

    /// <summary>One in five has no telephone.</summary>
    private async Task Centre(int number)
    {
        var contact = new
        {
            address = $"Storgata 1, {TownOf(number)}",
            telephone = number % 5 == 4 ? null : "62 50 00 11",
        };
        var profile = new
        {
            kind = "local",
            name = IdOf(number),
            place = TownOf(number),
            region = regions[number % regions.Length],
            contact,
        };
        await Send(HttpMethod.Put, $"/v1/centres/{IdOf(number)}", profile, "If-None-Match");
        var times = new[]
        {
            new
            {
                days = weekdays,
                starts = "09:00",
                ends = number % 3 == 0 ? "22:00" : "15:30",
            },
        };
        await Send(
            HttpMethod.Put,
            $"/v1/centres/{IdOf(number)}/hours",
            new
            {
                times,
                visits = "walk-in",
                @checked = _today,
            },
            "If-None-Match"
        );
    }

    private Task<JsonElement> Offering(int number, int centre) =>
        Send(
            HttpMethod.Post,
            "/v1/offerings",
            new
            {
                owner = IdOf(centre),
                kind = "drop-in",
                access = "walk-in",
                town = TownOf(centre),
                publish = true,
                texts = Texts(number, 60),
                times = new[]
                {
                    new
                    {
                        days = new[] { weekdays[number % weekdays.Length] },
                        starts = "17:00",
                        ends = "19:00",
                    },
                },
            }
        );

    private async Task Activity(int number, int centre)
    {
        var path = await ConfirmedActivity(number, centre, _today.AddDays(2 + (number % 180)));
        await Send(HttpMethod.Post, $"{path}/open", new { }, "If-Match");
    }

    private async Task HeldActivity(int number, int centre, int years)
    {
        var daysAgo = 1 + (number % (years * 365));
        var path = await ConfirmedActivity(number, centre, _today.AddDays(-daysAgo));
        await Send(HttpMethod.Post, $"{path}/hold", new { }, "If-Match");
    }

    /// <returns>Its path.</returns>
    private async Task<string> ConfirmedActivity(int number, int centre, DateOnly date)
    {
        var day = date.ToString("O", CultureInfo.InvariantCulture);
        var made = await Send(
            HttpMethod.Post,
            "/v1/activities",
            new
            {
                owner = IdOf(centre),
                kind = "seminar",
                title = Text(number, 3),
                summary = Text(number, 40),
                format = "physical",
                starts = $"{day}T10:00",
                ends = $"{day}T15:00",
                place = TownOf(centre),
                pools = new { physical = new { capacity = 40 } },
            }
        );
        var path = $"/v1/activities/{made.GetProperty("id")}";
        await Send(HttpMethod.Post, $"{path}/confirm", new { }, "If-Match");
        return path;
    }

    private Task<JsonElement> Update(int number, int centre) =>
        Send(
            HttpMethod.Post,
            "/v1/updates",
            new
            {
                owner = IdOf(centre),
                publish = true,
                texts = Texts(number, 130),
                tags = new[] { words[number / centres % Tags] },
            }
        );

    /// <summary>A cold cluster can be too slow for its gateway, and a server stops right after its last turn.</summary>
    private async Task UpdateUnlessUnavailable(int number)
    {
        try
        {
            await Update(number, number % centres);
        }
        catch (HttpRequestException failure) when (failure.StatusCode is null or HttpStatusCode.ServiceUnavailable)
        {
            await Console.Error.WriteLineAsync($"A write beside the mix failed. {failure.Message}");
        }
    }

    private async Task<JsonElement> Send(HttpMethod method, string path, object body, string? condition = null)
    {
        using HttpRequestMessage request = new(method, path) { Content = JsonContent.Create(body) };
        request.Headers.Add("Idempotency-Key", Guid.NewGuid().ToString());
        if (condition is not null)
        {
            request.Headers.Add(condition, "*");
        }

        using var response = await _client.SendAsync(request);
        return response.IsSuccessStatusCode
            ? await response.Content.ReadFromJsonAsync<JsonElement>()
            : throw new HttpRequestException(
                $"{method} {path}: {await response.Content.ReadAsStringAsync()}",
                inner: null,
                response.StatusCode
            );
    }

    private static string IdOf(int centre) => FormattableString.Invariant($"senter-{centre}");

    private static string TownOf(int centre) => towns[centre % towns.Length];

    private static object[] Texts(int seed, int length) =>
        [
            new
            {
                language = "nb",
                title = Text(seed, 3),
                body = Text(seed, length),
            },
        ];

    /// <summary>Two words in three are ones that the search ignores.</summary>
    private static string Text(int seed, int length)
    {
        Random random = new(seed);
        return string.Join(
            ' ',
            Enumerable.Range(0, length).Select(it => it % 3 == 0 ? words[random.Next(words.Length)] : "og")
        );
    }

    private static IEnumerable<string> PathsIn(string sitemap) =>
        Location().Matches(sitemap).Select(it => it.Groups[1].Value);

    [GeneratedRegex("<loc>https?://[^/]+([^<]+)")]
    private static partial Regex Location();
}
