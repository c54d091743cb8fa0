using System.Text;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Pictures;

/// <summary>A centre has uploaded one photo several times, and somebody in it asks to be removed.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ErasingCopiesOfAPhoto(RunningGateway gateway)
{
    private readonly byte[] _photo = Drawings.UniquePng();

    private Client Program => gateway.Operator;

    [Theory, OnDatabases]
    public Task the_question_names_all_items_and_the_erasure_reaches_the_centres_copies_only(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var key = host.Operator;
            var centre = await host.CreateCentre();
            var neighbour = await host.CreateCentre();
            var first = await key.UploadPhoto(centre, _photo);
            var second = (await key.SendPhoto(_photo, $"owner={centre}&alt=Torunn&focusX=9")).Text("id");
            var former = await key.UploadPhoto(centre, _photo);
            var logo = await key.UploadPhoto(centre, _photo);
            var other = await key.UploadPhoto(centre);
            var foreign = await key.UploadPhoto(neighbour, _photo);
            await Publish(key, centre, "Vårtur", new { id = first });
            var autumn = await Publish(
                key,
                centre,
                "Høsttur",
                new { id = second, caption = "Torunn ler" },
                new { id = other }
            );
            var winter = await Publish(key, centre, "Skitur", new { id = former });
            await key.Patch(winter, new { picture = "" }, IfMatch.Any).IsStatus(200);
            await key.Patch($"/v1/centres/{centre}", new { logo }, IfMatch.Any).IsStatus(200);
            await ProposeActivity(key, centre, logo).IsStatus(201);
            await Publish(key, neighbour, "Nabotur", new { id = foreign });
            var laterChanges = await host.Public.ReadToEnd("/v1/changes");
            using var staff = await Visitor.SignInAt(host, centre);

            await staff.Open($"/desk/{centre}/saker/bilder/{first}");
            var items = staff.Page.QuerySelectorAll("main form li").Select(it => it.TextContent).ToArray();
            await staff.Press("Slett for godt");

            Assert.Equal(5, items.Length);
            Assert.Equal(["Sak: Høsttur", "Sak: Vårtur", "Aktivitet: Åpen kveld"], items[..3]);
            Assert.StartsWith("Logo: ", items[3], StringComparison.Ordinal);
            Assert.Equal("Sak: Skitur (i en tidligere versjon)", items[4]);
            var changes = (await host.Public.Get(laterChanges)).Items.Select(it => $"{it.GetProperty("id")}").ToArray();
            foreach (var copy in new[] { first, second, former, logo })
            {
                await key.Get($"/pictures/{copy}-480.jpg").IsStatus(404);
                Assert.Contains(copy, changes);
            }

            Assert.DoesNotContain("Torunn", await Read(key, $"{autumn}/revisions/1"), StringComparison.Ordinal);
            Assert.DoesNotContain(
                "Torunn",
                await Read(host.Public, $"/feeds/centres/{centre}.atom"),
                StringComparison.Ordinal
            );
            await host.Public.Get($"/pictures/{other}-480.jpg").IsStatus(200);
            await host.Public.Get($"/pictures/{foreign}-480.jpg").IsStatus(200);
            await key.UploadPhoto(neighbour, _photo);

            // A program that still has the id must not lose the picture that took the erased one's place.
            var resent = await key.Patch(autumn, new { picture = first }, IfMatch.Any).IsStatus(200);
            Assert.Equal(other, resent.Text("picture"));
        });

    [Theory, OnDatabases]
    public Task deleting_a_spare_upload_names_the_items_until_the_request_says_how_far_it_reaches(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var key = host.Operator;
            var centre = await host.CreateCentre();
            var shown = await key.UploadPhoto(centre, _photo);
            var replaced = await key.UploadPhoto(centre, _photo);
            var post = await Publish(key, centre, "Vårtur", new { id = shown });
            var former = await Publish(key, centre, "Skitur", new { id = replaced });
            await key.Patch(former, new { picture = "" }, IfMatch.Any).IsStatus(200);
            var spare = $"/v1/pictures/{replaced}";
            var repeated = ("Idempotency-Key", "rydding");

            var refused = await key.Delete(spare, repeated).IsProblem(409, "picture.copy_in_use");

            var error = Assert.Single(refused.Json.GetProperty("errors").GetProperty("everywhere").EnumerateArray());
            Assert.Contains(post.Split('/')[^1], error.GetString(), StringComparison.Ordinal);
            await key.Delete($"{spare}?everywhere=maybe").IsProblem(400, "query.invalid");
            await key.Delete($"{spare}?everywhere=false", repeated).IsStatus(204);
            await key.Delete($"{spare}?everywhere=false", repeated).IsStatus(204);
            await key.Delete($"{spare}?everywhere=true", repeated).IsProblem(422, "idempotency.mismatch");
            await key.Get(spare).IsStatus(404);
            await host.Public.Get($"/pictures/{shown}-480.jpg").IsStatus(200);

            var again = await key.UploadPhoto(centre, _photo);
            await key.Delete($"/v1/pictures/{again}?everywhere=true").IsStatus(204);
            await host.Public.Get($"/pictures/{shown}-480.jpg").IsStatus(404);
        });

    [Fact]
    public async Task the_desk_asks_again_if_a_copy_came_into_use_after_the_question()
    {
        var centre = await gateway.CreateCentre();
        var spare = await Program.UploadPhoto(centre, _photo);
        var shown = await Program.UploadPhoto(centre, _photo);
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/saker/bilder/{spare}");
        await Publish(Program, centre, "Vårtur", new { id = shown });

        await staff.Press("Slett for godt");

        Assert.Matches("(?s)Ikke slettet ennå.*Sak: Vårtur", staff.Text);
        await gateway.Public.Get($"/pictures/{shown}-480.jpg").IsStatus(200);

        await staff.Press("Slett for godt");

        await gateway.Public.Get($"/pictures/{shown}-480.jpg").IsStatus(404);
    }

    [Fact]
    public async Task a_programs_later_items_arrive_without_the_photo()
    {
        var centre = await CreateCentreThatErasedThePhoto();
        var other = await Program.UploadPhoto(centre);

        var upload = await Program.SendPhoto(_photo, $"owner={centre}&alt=Torunn").IsStatus(200);
        var id = upload.Text("id");
        var posted = await Publish(Program, centre, "Tur", new { id, caption = "Torunn ler" }, new { id = other });
        var post = new { texts = ExampleItems.InBokmal("Fra nettsiden", "Vi bakte."), picture = id };
        var mirrored = await Program.Put($"/v1/external-updates/{centre}/17", post).IsStatus(201);
        var repeated = await Program.Put($"/v1/external-updates/{centre}/17", post).IsStatus(200);

        Assert.True(upload.Json.GetProperty("erased").GetBoolean());
        await Program.Get(upload.Text("url")).IsStatus(404);
        Assert.DoesNotMatch($"Torunn|{id}", await Read(Program, posted));
        Assert.Equal(other, (await Program.Get(posted)).Text("picture"));
        Assert.False(mirrored.Json.TryGetProperty("picture", out _));
        Assert.Equal("unchanged", repeated.Text("result"));
        await ProposeActivity(Program, centre, id).IsStatus(201);
        await Program.Patch($"/v1/centres/{centre}", new { picture = id, logo = id }, IfMatch.Any).IsStatus(200);
        await Program.SendPhoto(_photo, $"owner={centre}&alt=&externalId=ny").IsProblem(410, "picture.erased");

        var replaced = await Program.Patch(posted, new { picture = id }, IfMatch.Any).IsStatus(200);
        Assert.False(replaced.Json.TryGetProperty("picture", out _));
    }

    [Fact]
    public async Task another_centre_does_not_learn_of_the_erasure()
    {
        var centre = await CreateCentreThatErasedThePhoto();
        var picture = (await Program.SendPhoto(_photo, $"owner={centre}&alt=")).Text("id");
        var owner = await gateway.CreateCentre();
        var neighbour = await gateway.IssueKeyFor(owner, "editor");
        var post = new
        {
            owner,
            texts = ExampleItems.InBokmal("Tur", "Vi gikk."),
            picture,
        };

        await neighbour.SendPhoto(_photo, $"owner={centre}&alt=").IsProblem(403, "picture.not_editor");
        await neighbour.Post("/v1/updates", post).IsProblem(422, "update.no_such_picture");
    }

    [Fact]
    public async Task erasing_a_post_or_discarding_an_upload_neither_erases_copies_nor_blocks_the_photo()
    {
        var centre = await gateway.CreateCentre();
        var kept = await Program.UploadPhoto(centre, _photo);
        var erased = await Program.UploadPhoto(centre, _photo);
        var post = await Publish(Program, centre, "Tur", new { id = erased });
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Follow("Skriv en sak");
        var files = new[] { new NamedFile(Drawings.UniquePng(), "en.png"), new NamedFile(_photo, "to.png") };
        await staff.Press("Forhåndsvis", ("tittel-nb", "Tur"), ("tekst-nb", "Vi gikk."), ("bilde", files));
        var discarded = Typist.ValueOf(staff, "bilder")!.Split(' ')[1];

        await staff.Press("Publiser", ("alt", "Et fjell"), ($"uten-{discarded}", "on"));
        await Program.Post($"{post}/redactions", new { revision = 1, reason = "Et navn" }).IsStatus(200);

        await Program.Get($"/v1/pictures/{erased}").IsStatus(404);
        await Program.Get($"/v1/pictures/{discarded}").IsStatus(404);
        await Program.Get($"/v1/pictures/{kept}").IsStatus(200);
        await Program.UploadPhoto(centre, _photo);
    }

    [Theory]
    [InlineData("saker/ny", "Publiser", "bilde")]
    [InlineData("senteret", "Lagre", "bilde")]
    [InlineData("senteret", "Lagre", "logo")]
    public async Task the_desk_asks_before_staff_upload_the_photo_again(string page, string button, string input)
    {
        var centre = await CreateCentreThatErasedThePhoto();
        using var staff = await Visitor.SignInAt(gateway, centre, "leader");
        await staff.Open($"/desk/{centre}/{page}");
        (string, object?)[] texts = page == "senteret" ? [] : [("tittel-nb", "Tur"), ("tekst-nb", "Vi gikk.")];
        (string, object?) file = (input, new NamedFile(_photo, "tur.png"));

        await staff.Press(button, [.. texts, file, ("alt", "Turfolk")]);

        staff.Shows("Vil dere bruke det likevel?");
        Assert.True(string.IsNullOrEmpty(Typist.ValueOf(staff, $"{input}-id")));

        var yes = staff.Page.QuerySelector("[name=bruk-slettet]")!.GetAttribute("value");
        await staff.Press(button, file, ("alt", "Turfolk"), ("bruk-slettet", yes));

        await staff.Open(page == "senteret" ? $"/desk/{centre}/{page}" : staff.Path);
        await gateway.Public.Get($"/pictures/{Typist.ValueOf(staff, $"{input}-id")}-480.jpg").IsStatus(200);
        await Program.SendPhoto(_photo, $"owner={centre}&alt=&externalId=ny").IsProblem(410, "picture.erased");
    }

    private async Task<string> CreateCentreThatErasedThePhoto()
    {
        var centre = await gateway.CreateCentre();
        await Program.Delete($"/v1/pictures/{await Program.UploadPhoto(centre, _photo)}").IsStatus(204);
        return centre;
    }

    /// <summary>Returns the update's path.</summary>
    private static async Task<string> Publish(Client key, string owner, string title, params object[] pictures)
    {
        var update = new
        {
            owner,
            texts = ExampleItems.InBokmal(title, "Vi gikk."),
            pictures,
            publish = true,
        };
        var published = await key.Post("/v1/updates", update).IsStatus(201);
        return $"/v1/updates/{published.Text("id")}";
    }

    private static Task<Reply> ProposeActivity(Client key, string owner, string picture) =>
        key.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, "2099-03-01T18:00", "2099-03-01T20:00", "Åpen kveld", picture: picture)
        );

    private static async Task<string> Read(Client reader, string path) =>
        Encoding.UTF8.GetString((await reader.Get(path).IsStatus(200)).Body);
}
