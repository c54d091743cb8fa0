using System.Text.RegularExpressions;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Pictures;

/// <summary>A picture is public only while something public shows it.</summary>
[Collection("site")]
public class KeepingPicturesToThemselves(RunningGateway gateway)
{
    [Fact]
    public async Task a_drafts_picture_stays_hidden_also_after_a_new_alt_text()
    {
        var (centre, picture) = await Uploaded();
        await Draft(centre, picture);
        var end = await gateway.Public.ReadToEnd("/v1/changes");

        await gateway
            .Operator.Patch($"/v1/pictures/{picture}", new { alt = "En deltaker på gruppemøte" })
            .IsStatus(200);

        Assert.DoesNotContain((await gateway.Public.Get(end)).Items, it => it.GetProperty("id").GetString() == picture);
        foreach (var by in new[] { gateway.Public, await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader") })
        {
            await by.Get($"/v1/pictures/{picture}").IsProblem(404, "picture.not_found");
            await by.Get(File(picture)).IsProblem(404, "picture.not_found");
        }

        var owner = await gateway.IssueKeyFor(centre, "reader");
        Assert.Equal("En deltaker på gruppemøte", (await owner.Get($"/v1/pictures/{picture}")).Text("alt"));
        Assert.Equal("no-store, private", (await owner.Get(File(picture))).IsStatus(200).Header("Cache-Control"));
    }

    [Fact]
    public async Task a_drafts_picture_is_visible_to_invited_centres_but_not_to_the_public()
    {
        var (centre, picture) = await Uploaded();
        var asked = await gateway.CreateCentre();
        await Draft(centre, picture, new[] { asked });

        await (await gateway.IssueKeyFor(asked, "reader")).Get(File(picture)).IsStatus(200);
        await gateway.Public.Get(File(picture)).IsStatus(404);
    }

    [Fact]
    public async Task a_picture_is_public_only_while_a_public_item_uses_it()
    {
        var (centre, picture) = await Uploaded();
        var draft = await Draft(centre, picture);
        var update = await Publish(draft);
        var shown = await gateway.Public.Get(File(picture)).IsStatus(200);
        Assert.Equal("public, no-cache", shown.Header("Cache-Control"));
        Assert.Equal(304, (await gateway.Public.Get(File(picture), ("If-None-Match", shown.Tag!))).Status);
        await Profile(centre, picture);

        await gateway
            .Operator.Patch($"/v1/updates/{update.Text("id")}", new { picture = "" }, ("If-Match", update.Tag!))
            .IsStatus(200);
        await gateway.Public.Get(File(picture)).IsStatus(200);
        await Profile(centre, "");

        await gateway.Public.Get(File(picture), ("If-None-Match", shown.Tag!)).IsStatus(404);
        await gateway.Public.Get($"/v1/pictures/{picture}").IsStatus(404);
    }

    [Fact]
    public async Task an_activitys_picture_becomes_public_when_the_activity_is_confirmed()
    {
        var (centre, picture) = await Uploaded();
        var activity = await gateway
            .Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    centre,
                    "2099-03-01T18:00",
                    "2099-03-01T20:00",
                    "Åpen kveld",
                    kind: "gathering",
                    seats: 10,
                    place: "Oslo",
                    picture: picture
                )
            )
            .IsStatus(201);
        await gateway.Public.Get(File(picture)).IsStatus(404);

        await gateway
            .Operator.Post(
                $"/v1/activities/{activity.Text("id")}/confirm",
                new { announce = false },
                ("If-Match", activity.Tag!)
            )
            .IsStatus(200);

        await gateway.Public.Get(File(picture)).IsStatus(200);
    }

    [Fact]
    public async Task a_deleted_picture_gets_404_in_every_size_and_appears_in_the_change_log()
    {
        var (centre, picture) = await Uploaded();
        await Publish(await Draft(centre, picture));
        foreach (var width in new[] { 480, 960, 1600 })
        {
            await gateway.Public.Get(File(picture, width)).IsStatus(200);
        }

        var end = await gateway.Public.ReadToEnd("/v1/changes");
        await gateway.Operator.Delete($"/v1/pictures/{picture}").IsStatus(204);

        foreach (var width in new[] { 480, 960, 1600 })
        {
            await gateway.Public.Get(File(picture, width)).IsStatus(404);
        }

        Assert.Contains((await gateway.Public.Get(end)).Items, it =>
            it.GetProperty("type").GetString() == "picture.removed"
        );
    }

    [Fact]
    public async Task a_replaced_alt_text_disappears_from_feeds_and_pages()
    {
        var (centre, picture) = await Uploaded();
        var update = await Publish(await Draft(centre, picture));
        var pages = new[]
        {
            $"/v1/feeds/centres/{centre}",
            $"/nyheter/{update.Text("id")}",
            $"/sentre/{centre}",
            $"/feeds/centres/{centre}.atom",
        };
        foreach (var page in pages)
        {
            Assert.Contains("Kari Navngitt", await Body(page), StringComparison.Ordinal);
        }

        await gateway.Operator.Patch($"/v1/pictures/{picture}", new { alt = "En deltaker" }).IsStatus(200);
        foreach (var page in pages)
        {
            Assert.Contains("En deltaker", await Body(page), StringComparison.Ordinal);
            Assert.DoesNotContain("Kari Navngitt", await Body(page), StringComparison.Ordinal);
        }

        await gateway.Operator.Delete($"/v1/pictures/{picture}").IsStatus(204);
        foreach (var page in pages)
        {
            Assert.DoesNotContain("En deltaker", await Body(page), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_picture_shared_by_two_updates_survives_the_redaction_of_one()
    {
        var (centre, picture) = await Uploaded();
        var (one, _) = (await Publish(await Draft(centre, picture)), await Publish(await Draft(centre, picture)));

        await gateway
            .Operator.Post($"/v1/updates/{one.Text("id")}/redactions", new { revision = 1, reason = "Et navn" })
            .IsStatus(200);

        await gateway.Public.Get(File(picture)).IsStatus(200);
    }

    [Fact]
    public async Task changes_of_a_members_only_picture_appear_only_in_the_members_change_log()
    {
        var (centre, picture) = await Uploaded();
        var (network, other) = await PublishForMembers(centre, picture);
        var end = await gateway.Public.ReadToEnd("/v1/changes");

        await gateway.Operator.Patch($"/v1/pictures/{picture}", new { alt = "Innad" }).IsStatus(200);

        Assert.DoesNotContain((await gateway.Public.Get(end)).Items, it => it.GetProperty("id").GetString() == picture);
        var reader = await gateway.IssueKeyFor(other, "reader");
        Assert.Equal(
            "picture.described",
            (await reader.Get($"/v1/changes/networks/{network}/members")).Items.Last().GetProperty("type").GetString()
        );
        await reader.Get($"/v1/pictures/{picture}").IsStatus(200);
        await gateway.Public.Get($"/v1/pictures/{picture}").IsStatus(404);
    }

    [Fact]
    public async Task a_members_only_picture_needs_a_members_key_and_is_not_cached()
    {
        var (centre, picture) = await Uploaded();
        var (_, other) = await PublishForMembers(centre, picture);
        var member = await gateway.IssueKeyFor(other, "reader");
        var outsider = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        using var colleague = await Visitor.SignInAt(gateway, other);

        var shown = await member.Get(File(picture)).IsStatus(200);

        Assert.Equal("no-store, private", shown.Header("Cache-Control"));
        await gateway.Public.Get(File(picture), ("If-None-Match", shown.Tag!)).IsProblem(404, "picture.not_found");
        await outsider.Get(File(picture)).IsProblem(404, "picture.not_found");
        await colleague.Open($"/desk/{other}/bilder/{picture}-480.jpg");
    }

    [Theory, InlineData("atom", "key"), InlineData("rss", "membership"), InlineData("json", "post")]
    public async Task a_picture_in_a_members_feed_opens_without_a_header_while_the_feeds_key_may_read_it(
        string format,
        string ended
    )
    {
        var (centre, picture) = await Uploaded();
        var (network, other) = await PublishForMembers(centre, picture);
        var reader = await gateway.IssueKeyFor(other, "reader");
        var feed = await reader.Get($"/feeds/networks/{network}/members.{format}").IsStatus(200);
        var found = Regex.Matches(System.Text.Encoding.UTF8.GetString(feed.Body), @"/pictures/[\w.?=-]+");
        var address = Assert.Single(found.Select(it => it.Value).Distinct());
        var pass = address.Split("?pass=")[1];
        var another = await gateway.Operator.UploadPhoto(centre);
        await PublishForMembers(centre, another, network);

        Assert.Equal("no-store, private", (await gateway.Public.Get(address).IsStatus(200)).Header("Cache-Control"));
        await gateway.Public.Get($"{File(another)}?pass={pass}").IsStatus(404);
        await gateway.Public.Get(address[..^1]).IsStatus(404);
        await gateway.Public.Get($"{File(picture)}?pass=x").IsStatus(404);

        var update = (await reader.Get($"/v1/feeds/networks/{network}/members")).Items.Last().GetProperty("update");
        var ending = ended switch
        {
            "key" => await gateway.Operator.Delete($"/v1/keys/{pass.Split('.')[0]}"),
            "membership" => await gateway.Operator.Post($"/v1/networks/{network}/members/{other}/leave", null),
            _ => await gateway.Operator.Post($"/v1/updates/{update}/withdraw", new { reason = "Feil" }, IfMatch.Any),
        };
        Assert.InRange(ending.Status, 200, 204);
        await gateway.Public.Get(address).IsStatus(404);
    }

    /// <summary>Returns a new network, and another centre that belongs to it.</summary>
    private async Task<(string Network, string Other)> PublishForMembers(string centre, string picture)
    {
        var (network, other) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        foreach (var member in new[] { centre, other })
        {
            await gateway
                .Operator.Post($"/v1/networks/{network}/invitations", new { member, role = "member" })
                .IsStatus(201);
            await gateway.Operator.Post($"/v1/networks/{network}/members/{member}/accept", null).IsStatus(200);
        }

        await PublishForMembers(centre, picture, network);
        return (network, other);
    }

    private async Task PublishForMembers(string owner, string picture, string network)
    {
        var update = new
        {
            owner,
            texts = Texts(),
            picture,
            audience = "members",
            networks = new[] { network },
        };
        await Publish(await gateway.Operator.Post("/v1/updates", update).IsStatus(201));
    }

    private static string File(string picture, int width = 960) => $"/pictures/{picture}-{width}.jpg";

    private async Task<string> Body(string address) =>
        System.Text.Encoding.UTF8.GetString((await gateway.Public.Get(address)).IsStatus(200).Body);

    private static object[] Texts() => ExampleItems.InBokmal("Rundt bålet", "Vi møttes.");

    private async Task<(string Centre, string Picture)> Uploaded()
    {
        var centre = await gateway.CreateCentre();
        ByteArrayContent file = new(Drawings.Jpeg(2000, 200)) { Headers = { ContentType = new("image/jpeg") } };
        return (
            centre,
            (await gateway.Operator.Send("POST", $"/v1/pictures?owner={centre}&alt=Kari+Navngitt", file))
                .IsStatus(201)
                .Text("id")
        );
    }

    private async Task<Reply> Draft(string owner, string picture, string[]? inviteCentres = null) =>
        await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner,
                    texts = Texts(),
                    picture,
                    inviteCentres = inviteCentres ?? [],
                }
            )
            .IsStatus(201);

    private async Task<Reply> Publish(Reply draft) =>
        await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);

    private async Task Profile(string centre, string picture) =>
        await gateway
            .Operator.Put(
                $"/v1/centres/{centre}",
                new
                {
                    kind = "local",
                    name = centre,
                    picture,
                },
                IfMatch.Any
            )
            .IsStatus(200);
}
