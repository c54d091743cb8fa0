using System.Text;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Pictures;

[Collection("site")]
[Trait("Size", "rest")]
public class ShowingAGallery(RunningGateway gateway)
{
    [Theory, OnDatabases]
    public Task a_gallery_appears_in_every_output_and_a_deleted_picture_loses_all_its_captions(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var (centre, update, ids) = await Published(host, "Navngitt");
            var path = $"/v1/updates/{update}";
            await host.Operator.Patch(path, new { pictures = Captioned(ids, "Rettet") }, IfMatch.Any).IsStatus(200);
            var feedPath = $"/feeds/centres/{centre}";
            string[] outputs =
            [
                path,
                $"/nyheter/{update}",
                $"/v1{feedPath}",
                $"{feedPath}.rss",
                $"{feedPath}.atom",
                $"{feedPath}.json",
                $"{feedPath}.html",
            ];
            foreach (var output in outputs)
            {
                Assert.Matches(
                    $"(?s){ids[0]}.*Rettet0.*Fotografen.*{ids[1]}.*Rettet1.*{ids[2]}.*Rettet2",
                    await Body(host, output)
                );
            }

            Assert.DoesNotMatch("(?s)<media:content.*<content", await Body(host, $"{feedPath}.rss"));
            Assert.DoesNotMatch("(?s)<media:content.*<content", await Body(host, $"{feedPath}.atom"));
            Assert.Contains(update, await Body(host, "/nn"), StringComparison.Ordinal);
            await host.Public.Get($"/pictures/{ids[2]}-480.jpg").IsStatus(200);
            await host.Operator.Delete($"/v1/pictures/{ids[0]}").IsStatus(204);

            Assert.Equal(ids[1], (await host.Public.Get(path)).Text("picture"));
            Assert.Equal(["", "Navngitt1", "Navngitt2"], Captions(await host.Operator.Get($"{path}/revisions/1")));
            foreach (var output in outputs)
            {
                Assert.Matches($"(?s)^(?!.*({ids[0]}|Rettet0)).*Rettet1.*Rettet2", await Body(host, output));
            }

            await host
                .Operator.Post($"{path}/redactions", new { revision = 2, reason = "Navn" }, IfMatch.Any)
                .IsStatus(200);
            await host.Operator.Get($"/v1/pictures/{ids[2]}").IsStatus(404);
            var tables = await EveryTable.ReadContents((IDatabase)host.Services.GetService(typeof(IDatabase))!);
            Assert.All(tables, it => Assert.DoesNotMatch("Navngitt0|Rettet[012]", it.Text));
        });

    [Fact]
    public async Task patching_the_single_picture_field_changes_only_the_first_gallery_picture()
    {
        var (centre, update, ids) = await Published(gateway, "B");
        var path = $"/v1/updates/{update}";

        var same = await Patch(new { pictures = Captioned(ids, "B"), picture = ids[0] });
        Assert.Equal(1, same.Json.GetProperty("revision").GetInt32());
        var reordered = Captioned([ids[1], ids[0]], "B");
        await Patch(new { pictures = reordered, picture = ids[2] }).IsProblem(422, "update.pictures_ambiguous");
        await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    copyOf = update,
                    pictures = reordered,
                    picture = ids[2],
                }
            )
            .IsStatus(400);
        Assert.Equal(["", "B1", "B2"], Captions(await Patch(new { picture = await Upload(gateway, centre) })));
        Assert.Equal(["B1", "B2"], Captions(await Patch(new { picture = "" })));
        Assert.Equal(
            ["B1", "B2"],
            Captions(await gateway.Operator.Post("/v1/updates", new { owner = centre, copyOf = update }))
        );
        Assert.Equal(["B2"], Captions(await Patch(new { picture = ids[2] })));
        Assert.Contains("Tekst: Styret", await Body(gateway, $"/nyheter/{update}"), StringComparison.Ordinal);
        await gateway.Public.Get($"/pictures/{ids[1]}-480.jpg").IsStatus(404);

        var foreign = await Upload(gateway, await gateway.CreateCentre());
        Assert.Equal(
            "update.no_such_picture",
            (await Patch(new { pictures = Captioned([ids[2], foreign], "") })).Text("code")
        );
        Assert.Equal(
            "update.picture_twice",
            (await Patch(new { pictures = Captioned([ids[2], ids[2]], "") })).Text("code")
        );

        Task<Reply> Patch(object change) => gateway.Operator.Patch(path, change, IfMatch.Any);
    }

    [Fact]
    public async Task a_changed_caption_or_byline_marked_as_new_content_needs_a_new_consent()
    {
        var (_, update, ids) = await Published(gateway, "B");
        var other = await gateway.CreateCentre();
        var path = $"/v1/updates/{update}";
        await gateway.Operator.Patch(path, new { inviteCentres = new[] { other } }, IfMatch.Any);
        foreach (
            var change in new object[]
            {
                new { pictures = Captioned(ids, "C"), newContent = true },
                new { byline = "", newContent = true },
            }
        )
        {
            await gateway.Operator.Post($"{path}/consents/{other}", new { answer = "accept" }).IsStatus(200);
            await gateway.Operator.Patch(path, change, IfMatch.Any).IsStatus(200);
            Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{other}")).Items);
        }
    }

    [Fact]
    public async Task an_english_feed_links_to_the_english_site()
    {
        var (centre, update, _) = await Published(gateway, "B");

        Assert.Matches(
            $"(?s)/en/nyheter/{update}.*2018:updates/{update}<",
            await Body(gateway, $"/feeds/centres/{centre}.rss?lang=en")
        );
        Assert.DoesNotContain("/en/", await Body(gateway, $"/feeds/centres/{centre}.rss"), StringComparison.Ordinal);
    }

    [Theory, InlineData("centres"), InlineData("members"), InlineData("networks")]
    public async Task a_logo_is_public_only_while_a_profile_uses_it(string kind)
    {
        var id = await CreateOrganisation(kind);
        var path = $"/v1/{kind}/{id}";
        var logo = await Upload(gateway, await gateway.CreateCentre());
        if (kind != "networks")
        {
            var leader = await gateway.IssueKeyFor(id, "leader");
            Assert.Equal("picture.no_such_logo", (await leader.Patch(path, new { logo }, IfMatch.Any)).Text("code"));
        }

        var profile = await gateway.Operator.Patch(path, new { logo }, IfMatch.Any).IsStatus(200);
        Assert.Equal(
            logo,
            (await gateway.Operator.Put(path, new { kind = profile.Text("kind"), name = id }, IfMatch.Any)).Text("logo")
        );
        await gateway.Public.Get($"/pictures/{logo}-480.jpg").IsStatus(200);
        await gateway.Operator.Patch(path, new { logo = "" }, IfMatch.Any).IsStatus(200);
        await gateway.Public.Get($"/pictures/{logo}-480.jpg").IsStatus(404);
    }

    [Theory, InlineData("centres"), InlineData("members"), InlineData("networks")]
    public async Task a_profile_is_saved_without_an_erased_logo_and_keeps_its_own(string kind)
    {
        var path = $"/v1/{kind}/{await CreateOrganisation(kind)}";
        var erased = await Upload(gateway, await gateway.CreateCentre());
        var logo = await Upload(gateway, await gateway.CreateCentre());
        await gateway.Operator.Delete($"/v1/pictures/{erased}").IsStatus(204);

        var without = await gateway.Operator.Patch(path, new { logo = erased }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Patch(path, new { logo }, IfMatch.Any).IsStatus(200);
        var kept = await gateway.Operator.Patch(path, new { logo = erased }, IfMatch.Any).IsStatus(200);

        Assert.DoesNotContain(erased, without.Json.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(logo, kept.Text("logo"));
    }

    private Task<string> CreateOrganisation(string kind) =>
        kind switch
        {
            "centres" => gateway.CreateCentre(),
            "members" => gateway.CreateMember(),
            _ => gateway.CreateNetwork(),
        };

    internal static IEnumerable<string> Captions(Reply update) =>
        update
            .Json.GetProperty("pictures")
            .EnumerateArray()
            .Select(it => it.TryGetProperty("caption", out var text) ? $"{text}" : "");

    private static IEnumerable<object> Captioned(string[] ids, string caption) =>
        ids.Select(
            (id, index) =>
                new
                {
                    id,
                    caption = $"{caption}{index}",
                    credit = "Fotografen",
                }
        );

    private static async Task<(string Centre, string Update, string[] Pictures)> Published(
        RunningGateway host,
        string caption
    )
    {
        var owner = await host.CreateCentre();
        string[] ids = [await Upload(host, owner), await Upload(host, owner), await Upload(host, owner)];
        var texts = ExampleItems.InBokmal("Tur", "Vi gikk.");
        var update = await host.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                texts,
                pictures = Captioned(ids, caption),
                byline = "Styret",
                publish = true,
            }
        );
        return (owner, update.IsStatus(201).Text("id"), ids);
    }

    private static async Task<string> Upload(RunningGateway host, string owner)
    {
        using ByteArrayContent file = new(Drawings.UniquePng());
        file.Headers.ContentType = new("image/png");
        return (await host.Operator.Send("POST", $"/v1/pictures?owner={owner}&alt=Fjell", file))
            .IsStatus(201)
            .Text("id");
    }

    private static async Task<string> Body(RunningGateway host, string address) =>
        Encoding.UTF8.GetString((await host.Public.Get(address)).IsStatus(200).Body);
}
