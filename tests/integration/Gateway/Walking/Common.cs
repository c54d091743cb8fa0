using System.Runtime.CompilerServices;
using NetworkBackend.Tests.Feeds.Syndication;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>What all walks share.</summary>
internal sealed record Common(
    string Network,
    string Centre,
    string Update,
    string ForMembers,
    string Archive,
    string ArchiveOf,
    string ArchiveOfMembers,
    string Exported
)
{
    private static readonly ConditionalWeakTable<RunningGateway, Task<Common>> made = [];

    /// <summary>
    /// What nobody changes: a network with a member and a centre that coordinates it, and feeds with archives.
    /// </summary>
    public static Task<Common> CreateIn(RunningGateway gateway) => made.GetValue(gateway, Create);

    private static async Task<Common> Create(RunningGateway gateway)
    {
        var (network, centre) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        await gateway
            .Operator.Put(
                $"/v1/networks/{network}/members:sync",
                new { members = new[] { new { member = centre, role = "coordinator" } } }
            )
            .IsStatus(200);
        var open = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = centre,
                networks = new[] { network },
                topics = new[] { "hope" },
                texts = ExampleItems.InBokmal("Felles høringssvar", "Sentrene svarer **sammen**."),
            }
        );
        var inside = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = centre,
                networks = new[] { network },
                audience = "members",
                texts = ExampleItems.InBokmal("Til medlemmene", "Møtet begynner klokka ti."),
            }
        );
        foreach (var draft in new[] { open, inside })
        {
            await gateway
                .Operator.Post($"/v1/updates/{draft.IsStatus(201).Text("id")}/publish", null, ("If-Match", draft.Tag!))
                .IsStatus(200);
        }

        foreach (
            var (feed, update) in new[]
            {
                ("all", open),
                ($"networks/{network}", open),
                ($"networks/{network}/members", inside),
            }
        )
        {
            for (var i = 0; i < 51; i++)
            {
                await gateway
                    .Operator.Put($"/v1/feeds/{feed}/pins/{update.Text("id")}", new { until = "2099-01-01T09:00" })
                    .IsStatus(200);
                await gateway.Operator.Delete($"/v1/feeds/{feed}/pins/{update.Text("id")}").IsStatus(204);
            }
        }

        var exported = (await gateway.Public.Get("/v1/export?limit=1"))
            .Items.Single()
            .GetProperty("address")
            .GetString()!;
        return new(
            network,
            centre,
            open.Text("id"),
            inside.Text("id"),
            await Oldest(gateway, "all"),
            await Oldest(gateway, $"networks/{network}"),
            await Oldest(gateway, $"networks/{network}/members"),
            exported
        );
    }

    private static async Task<string> Oldest(RunningGateway gateway, string feed)
    {
        var links = FeedRules
            .Parse((await gateway.Operator.Get($"/feeds/{feed}.atom")).Body)
            .Root!.Elements(FeedRules.Atom + "link");
        return new Uri(
            links.Single(it => it.Attribute("rel")!.Value == "prev-archive").Attribute("href")!.Value
        ).AbsolutePath;
    }
}
