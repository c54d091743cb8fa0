using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json;
using NetworkBackend.Bench.Loading;

namespace NetworkBackend.Tests.Loading;

[Trait("Size", "rest")]
public class MakingANetwork(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    private static readonly Size small = new(12, 25, 40);

    [Fact]
    public async Task an_interrupted_load_resumes_and_creates_nothing_twice()
    {
        using CancellationTokenSource stop = new();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            Load(
                small,
                progress =>
                {
                    if (progress is { What: "updates", Done: >= 7 })
                    {
                        stop.Cancel();
                    }
                },
                stop.Token
            )
        );
        Assert.True((await All("updates")).Count < small.Updates, "it was stopped in the middle");

        await Load(small);

        await AssertCreated(small);
        var newest = await Newest();
        await Load(small);
        Assert.Equal(newest, await Newest());

        var larger = new Size(14, 130, 60);
        await Load(larger);
        await AssertCreated(larger);
    }

    [Fact]
    public void a_load_size_with_too_few_centres_is_reported_as_a_problem() =>
        Assert.NotNull(new Size(4, 0, 0).Problem);

    /// <summary>The nation of docs/performance.md: a year of updates by 65 centres.</summary>
    [Fact]
    public void a_large_load_plan_gives_updates_to_every_centre()
    {
        Size nation = new(65, 0, 36_500);
        Plan plan = new(nation);
        var owners = Enumerable
            .Range(0, nation.Updates)
            .Select(it => JsonSerializer.SerializeToElement(plan.Update(it).Body).GetProperty("owner").GetString()!)
            .ToHashSet();

        Assert.Null(nation.Problem);
        Assert.Equal(Enumerable.Range(0, nation.Centres).Select(plan.Centre).ToHashSet(), owners);
    }

    [Fact]
    public void each_generated_organisation_gets_a_unique_organisation_number() =>
        Assert.Equal(100_000, Enumerable.Range(0, 100_000).Select(Plan.OrganisationNumber).Distinct().Count());

    private Task Load(Size size) => Load(size, _ => { }, CancellationToken.None);

    private async Task Load(Size size, Action<Progress> report, CancellationToken cancellation)
    {
        using HttpClient client = new(new SocketsHttpHandler()) { BaseAddress = gateway.Public.Http.BaseAddress };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", gateway.Operator.Key);
        await new Load(client, size, report).Run(cancellation);
    }

    private async Task AssertCreated(Size size)
    {
        Plan plan = new(size);
        Assert.Equal(size.Centres, (await All("centres")).Count);
        Assert.Equal(size.Members, (await All("members")).Count);
        Assert.Equal(
            plan.Networks().Select(it => it.Id).Order(StringComparer.Ordinal),
            (await All("networks")).Select(it => it.GetProperty("id").GetString()).Order(StringComparer.Ordinal)
        );
        var active = 0;
        foreach (var (id, _) in plan.Networks())
        {
            active += (await All($"networks/{id}/members?state=active")).Count;
        }

        // In the national network every centre and every tenth member, and everybody in the network of a region.
        Assert.Equal((2 * size.Centres) + size.Members + ((size.Members + 9) / 10), active);

        var updates = (await All("updates")).ToDictionary(NumberOf);
        Assert.Equal(Enumerable.Range(0, size.Updates), updates.Keys.Order());
        Assert.All(updates, update =>
            Assert.Equal(
                Expected(plan.Update(update.Key)),
                (update.Value.GetProperty("state").GetString(), update.Value.GetProperty("revision").GetInt32())
            )
        );
    }

    private static (string?, int) Expected(Draft draft) =>
        (
            draft.IsWithdrawn ? "withdrawn"
            : draft.IsPublished ? "published"
            : JsonSerializer.SerializeToElement(draft.Body).GetProperty("inviteCentres").GetArrayLength() > 0
                ? "inviting"
            : "draft",
            draft is { IsPublished: true, Revision: not null } ? 2 : 1
        );

    private static int NumberOf(JsonElement update)
    {
        var title = update.GetProperty("texts")[0].GetProperty("title").GetString()!;
        return int.Parse(title.Split('(')[1].Split(')')[0], CultureInfo.InvariantCulture);
    }

    private async Task<List<JsonElement>> All(string path)
    {
        List<JsonElement> all = [];
        for (
            var next = $"/v1/{path}{(path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}limit=100";
            next is not null;

        )
        {
            var page = (await gateway.Operator.Get(next)).Json;
            all.AddRange(page.GetProperty("items").EnumerateArray());
            next = page.GetProperty("next").GetString();
        }

        return all;
    }

    private async Task<long> Newest() =>
        (await gateway.Operator.Get("/v1/audit?limit=1"))
            .Json.GetProperty("items")[0]
            .GetProperty("position")
            .GetInt64();
}
