using AngleSharp.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.SiteSearch;

/// <summary>A small network at noon on Tuesday 3 November 2026. Elverum is 27 km from Hamar.</summary>
internal sealed class SearchedSite(FreshDatabase database) : RunningGateway
{
    private static readonly Dictionary<string, string> townsByCentre = new()
    {
        ["solsiden"] = "Hamar",
        ["skogstua"] = "Elverum",
        ["regnbyen"] = "Bergen",
        ["kompasset"] = "Tønsberg",
    };

    internal override GatewayOptions Options => base.Options with { ReadsPerMinute = 0, WritesPerMinute = 0 };

    public async Task AddContent()
    {
        foreach (var (id, place) in townsByCentre)
        {
            var name = char.ToUpperInvariant(id[0]) + id[1..];
            await Operator
                .Put(
                    $"/v1/centres/{id}",
                    new
                    {
                        kind = "local",
                        name,
                        place,
                    },
                    ("If-None-Match", "*")
                )
                .IsStatus(201);
        }

        var hours = new
        {
            visits = "walk-in",
            @checked = "2026-11-02",
            times = Times("mon", 10),
        };
        await Operator.Put("/v1/centres/solsiden/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        await AddOffering("solsiden", "Yoga og pust", "tue");
        await AddOffering("skogstua", "Yoga i skogen", "wed");
        await AddOffering("regnbyen", "Rolig yoga", "mon");
        await AddOffering("solsiden", "Sosial angst", "tue", hour: 18, kind: "self-help-group");
        await AddOffering("solsiden", "Lesesirkel", "tue", hour: 13);
        await AddOffering("skogstua", "Svømming", "tue", hour: 17);
        await AddOffering("solsiden", "Tur på ski", "thu");
        await AddOffering("regnbyen", "Turgruppe", "thu");
        await AddOffering("regnbyen", "Når noen ruser seg", "mon", forWhom: "relatives");
        await AddOffering("regnbyen", "Waffles and a walk", "fri");
        await AddOffering("kompasset", "Bedre søvn", "mon", kind: "course");
        await AddOffering("solsiden", "Sorg og savn", "mon");
        await AddOffering("regnbyen", "Sorg på video", "fri", isOnline: true);
        await AddNews("regnbyen", "Nytt hefte om sorg");
        await AddNews("regnbyen", "Planen for 2030");
    }

    /// <returns>Its id.</returns>
    public async Task<string> AddOffering(
        string owner,
        string title,
        string day,
        int hour = 10,
        string kind = "open-group",
        string forWhom = "users",
        bool isOnline = false,
        string body = "Velkommen.",
        string[]? languages = null
    )
    {
        var offering = new
        {
            owner,
            kind,
            access = "walk-in",
            town = isOnline ? null : townsByCentre[owner],
            publish = true,
            forWhom = new[] { forWhom },
            texts = ExampleItems.InBokmal(title, body),
            languages = languages ?? [],
            times = Times(day, hour),
        };
        var created = await Operator.Post("/v1/offerings", offering).IsStatus(201);
        return created.Text("id");
    }

    /// <summary>For offerings that the questions of other tests would find.</summary>
    public async Task EndOfferings(params string[] ids)
    {
        foreach (var id in ids)
        {
            await Operator.Post($"/v1/offerings/{id}/end", null, IfMatch.Any).IsStatus(200);
        }
    }

    /// <returns>Its id.</returns>
    public async Task<string> AddNews(string owner, string title, string body = "Tekst.", bool publish = true)
    {
        var created = await Operator
            .Post("/v1/updates", ExampleItems.Update(owner, title, body, publish: publish))
            .IsStatus(201);
        return created.Text("id");
    }

    public Task<IElement> Ask(string question, string prefix = "") =>
        Open($"{prefix}/sok?q={Uri.EscapeDataString(question)}");

    public async Task<IElement> Open(string address)
    {
        var page = await new AgendaOutputs(this).ReadPage(address);
        return page.QuerySelector("main")!;
    }

    /// <summary>Asserts all hits of a question, in their order.</summary>
    public async Task Finds(string question, params string[] titles)
    {
        var page = await Ask(question);
        Assert.Equal($"{question}: {string.Join(" | ", titles)}", $"{question}: {string.Join(" | ", TitlesIn(page))}");
    }

    /// <summary>Asserts the hits under the first heading, which are there and then.</summary>
    public async Task FindsFirst(string question, params string[] titles)
    {
        var page = await Ask(question);
        Assert.Equal(titles, TextsIn(page.QuerySelector(".found")!, "h3"));
    }

    public async Task<int> CountIndexSearches(string question)
    {
        var index = (CountingIndex)Services.GetRequiredService<ISearchIndex>();
        var before = index.Count;
        await Ask(question);
        return index.Count - before;
    }

    public static string[] TitlesIn(IElement page) => TextsIn(page, ".found h3, .days li a");

    /// <summary>The headings between the form and the further help lines.</summary>
    public static string[] HeadingsIn(IElement page) => TextsIn(page, "section.results h2");

    public static string[] TextsIn(IElement page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(it => it.TextContent.Trim())];

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = database.Options.PostgresConnectionString,
        };

    protected override void Add(IServiceCollection services)
    {
        new SetClock(new(2026, 11, 3, 11, 0, 0, TimeSpan.Zero)).Set(services);
        services.AddSingleton<ISearchIndex, CountingIndex>();
    }

    private static object[] Times(string day, int hour) =>
        [
            new
            {
                days = new[] { day },
                starts = $"{hour}:00",
                ends = $"{hour + 1}:00",
            },
        ];

    private sealed class CountingIndex(IDatabase database) : ISearchIndex
    {
        private readonly SearchIndex _index = new(database);

        public int Count { get; private set; }

        public Task<ImmutableArray<T>> Find<T>(
            Clause match,
            SearchRange range,
            int limit,
            Func<IRow, T> view,
            CancellationToken cancellation
        )
        {
            Count++;
            return _index.Find(match, range, limit, view, cancellation);
        }

        public Task<ImmutableArray<string>> MatchingIdsAmong(
            Clause match,
            ThingKind kind,
            IReadOnlyCollection<string> ids,
            CancellationToken cancellation
        ) => _index.MatchingIdsAmong(match, kind, ids, cancellation);
    }
}
