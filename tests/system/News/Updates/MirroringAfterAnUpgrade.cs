using NetworkBackend.Tests.Releases;

namespace NetworkBackend.Tests.Updates;

/// <summary>The data of 0.7.0 has a mirrored post at kbt, and a source's post at havang.</summary>
[Collection("releases"), Trait("Size", "long")]
public class MirroringAfterAnUpgrade
{
    private const string Mirrored = "upd-ext";

    [Fact]
    public Task mirroring_after_an_upgrade_duplicates_no_post_on_sqlite() => Mirror(variant: "");

    [PostgresFact]
    public Task mirroring_after_an_upgrade_duplicates_no_post_on_postgres() => Mirror(variant: "postgres");

    private static async Task Mirror(string variant)
    {
        Release release = new("0.7.0");
        await using var data = await GoldenData.Load(release, variant);
        await using var server = await data.Home.StartAt(GoldenAnswers.TimeOf(release, variant));
        Client program = new(server.Client, data.OperatorKey);
        var before = await FeedIds();
        object[] texts =
        [
            new
            {
                language = "nb",
                title = "Speilet",
                body = "Speilet: **alle** er velkomne.",
            },
            new
            {
                language = "nn",
                title = "Speilet (nn)",
                body = "Speilet: **alle** er velkomne, på nynorsk.",
            },
        ];
        var post = new
        {
            texts,
            originalUrl = "https://senteret.example/speilet",
            originalDate = "2021-05-17",
        };

        Assert.Equal("unchanged", await Send("kbt/post-17", post));
        Assert.Equal("changed", await Send("kbt/ny-17", post with { texts = texts[..1] }));
        await program.Delete("/v1/external-updates/kbt/post-17").IsStatus(204);
        Assert.Equal("changed", await Send("havang/1", new { texts, originalUrl = "https://havang.example.org/a1" }));

        Assert.Contains(before, it => it.StartsWith(Mirrored, StringComparison.Ordinal));
        Assert.Equal(before, await FeedIds());

        async Task<string?> Send(string path, object sent) =>
            (await program.Put($"/v1/external-updates/{path}", sent)).IsStatus(200).Text("result");

        async Task<string[]> FeedIds()
        {
            var kbt = await program.Get("/v1/feeds/centres/kbt?limit=100");
            var havang = await program.Get("/v1/feeds/centres/havang?limit=100");
            return [.. kbt.Items.Concat(havang.Items).Select(it => $"{it.GetProperty("update")}")];
        }
    }
}
