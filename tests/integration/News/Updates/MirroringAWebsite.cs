using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Keys.Desk;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Selections;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Updates;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class MirroringAWebsite(RunningGateway gateway) : IAsyncLifetime
{
    private string _centre = "";
    private Client _program = null!;

    private string Posts => $"/v1/external-updates/{_centre}";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(
            _centre,
            "editor",
            "updates.write",
            "updates.publish",
            "pictures.write",
            "files.write"
        );
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task a_mirrored_post_is_created_once_and_can_be_corrected_deleted_and_reinstated()
    {
        await RunningGateway.PublishUpdate(_program, _centre, "I dag");
        var first = await Task.WhenAll(Send("Tur"), Send("Tur"), Send("Tur"));
        Assert.Equal(["created", "unchanged", "unchanged"], first.Select(it => it.Text("result")).Order());
        Assert.Equal(first[0].Tag, (await Send("Tur", date: "2022-01-01")).Tag);
        Assert.Equal("native", first[0].Text("origin"));
        Assert.StartsWith("2021-05-16T22:00", first[0].Text("published"), StringComparison.Ordinal);

        Assert.Equal("changed", (await Send("Lang tur")).Text("result"));
        Assert.Equal(["I dag", "Lang tur"], await Titles());
        await _program.Delete($"{Posts}/17").IsStatus(204);
        await _program.Delete($"{Posts}/17").IsStatus(204);
        Assert.Equal(["I dag"], await Titles());

        await Send("Kort tur");
        Assert.Equal(["I dag", "Kort tur"], await Titles());
        var item = (await gateway.Public.Get($"/feeds/centres/{_centre}.json")).Items.Last();
        Assert.Equal("https://senteret.example/17", item.GetProperty("external_url").GetString());
    }

    [Theory]
    [InlineData("edit", false)]
    [InlineData("withdraw", false)]
    [InlineData("withdraw", true)]
    [InlineData("redact", false)]
    [InlineData("redact", true)]
    public async Task the_mirror_is_ignored_after_staff_edit_withdraw_or_redact_the_post(
        string action,
        bool isDeletedFirst
    )
    {
        var update = (await Send("Tur")).Header("Location")!;
        if (isDeletedFirst)
        {
            await _program.Delete($"{Posts}/17");
        }

        var acted = await (
            action switch
            {
                "edit" => gateway.Operator.Patch(update, new { texts = Texts("Rettet") }, IfMatch.Any),
                "withdraw" => gateway.Operator.Post($"{update}/withdraw", new { reason = "Etter ønske" }, IfMatch.Any),
                _ => gateway.Operator.Post($"{update}/redactions", new { revision = 1, reason = "Etter ønske" }),
            }
        );

        var again = await Send("Lang tur").IsStatus(200);
        Assert.Equal(("ignored", acted.Text("state")), (again.Text("result"), again.Text("state")));
        Assert.Equal(acted.Json.GetProperty("texts").ToString(), again.Json.GetProperty("texts").ToString());
        await _program.Delete($"{Posts}/17");
        await Send("Tur");
        Assert.Empty(await Titles());
    }

    [Fact]
    public async Task redacting_a_mirrored_post_also_erases_its_external_id_and_original_url()
    {
        const string slug = "møt-navngitt-nordmann";
        await Send("Først", slug);
        await _program.Put(
            $"{Posts}/{slug}",
            new
            {
                texts = Texts("Så"),
                originalUrl = $"https://senteret.example/{slug}",
                eraseEarlier = true,
            }
        );
        var reverted = await Send("Først", slug);
        Assert.Equal("ignored", reverted.Text("result"));
        Assert.Empty((await _program.Get(Posts)).Items);

        await _program
            .Post($"/v1/updates/{reverted.Text("id")}/redactions", new { revision = 2, reason = "Etter ønske" })
            .IsStatus(200);
        await Send("Så", slug);

        var tables = await EveryTable.ReadContents(gateway.Services.GetRequiredService<IDatabase>());
        Assert.DoesNotContain(tables, it => it.Item2.Contains("navngitt-nordmann", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_post_with_an_erased_id_is_deleted_by_its_stand_in_and_only_under_its_owner()
    {
        const string slug = "tur-med-navngitt-nordmann";
        var other = await gateway.CreateCentre();
        await Send("Quiz");
        await Send("Først", slug);
        var corrected = new
        {
            texts = Texts("Så"),
            originalUrl = $"https://senteret.example/{slug}",
            eraseEarlier = true,
        };
        await _program.Put($"{Posts}/{slug}", corrected).IsStatus(200);
        var sent = await Send("Så", slug);

        var erased = Assert.Single((await _program.Get($"{Posts}?erased=true")).Items);
        var standIn = erased.GetProperty("externalId").GetString()!;
        Assert.Equal(sent.Text("id"), erased.GetProperty("id").GetString());
        Assert.Equal($"erased:{sent.Text("id")}", standIn);

        await gateway.Operator.Delete($"/v1/external-updates/{other}/{Uri.EscapeDataString(standIn)}").IsStatus(404);
        await _program.Delete($"{Posts}/{Uri.EscapeDataString(standIn)}").IsStatus(204);
        Assert.Equal(["Quiz"], await Titles());
    }

    /// <summary>These reach all of the SQL.</summary>
    [Theory, OnDatabases]
    public Task mirroring_region_renaming_and_key_rotation_work_on_each_database(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async own =>
        {
            MirroringAWebsite tests = new(own);
            await tests.InitializeAsync();
            await tests.redacting_a_mirrored_post_also_erases_its_external_id_and_original_url();
            await tests.a_mirrored_post_is_created_once_and_can_be_corrected_deleted_and_reinstated();
            await new KeepingAnAddress(
                own
            ).an_old_region_name_still_selects_the_renamed_region_until_a_centre_reuses_the_name();
            await new ConnectingAProgram(own).idempotency_keys_survive_two_key_rotations_and_revocation_is_immediate();
        });

    [Fact]
    public async Task mirrored_new_content_needs_consent_again_and_does_not_reinvite_a_removed_centre()
    {
        string[] inviteCentres = [await gateway.CreateCentre(), await gateway.CreateCentre()];
        var update = (await _program.Put($"{Posts}/17", new { texts = Texts("Tur"), inviteCentres })).Header(
            "Location"
        );
        await gateway.Operator.Post($"{update}/consents/{inviteCentres[0]}", new { answer = "accept" }).IsStatus(200);
        await gateway.Operator.Delete($"{update}/consents/{inviteCentres[1]}");

        var changed = await _program.Put(
            $"{Posts}/17",
            new
            {
                texts = Texts("Fest"),
                inviteCentres,
                newContent = true,
            }
        );

        Assert.Equal(
            ["owner", "invited"],
            changed.Json.GetProperty("centres").EnumerateArray().Select(it => it.GetProperty("consent").GetString())
        );
    }

    [Fact]
    public async Task a_reinstated_post_omits_a_centre_and_a_network_removed_in_the_meantime()
    {
        var other = await gateway.CreateCentre();
        var network = await gateway.CreateNetwork();
        var members = new[] { new { member = _centre, role = "member" } };
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
        var post = new
        {
            texts = Texts("Tur"),
            inviteCentres = new[] { other },
            networks = new[] { network },
        };
        var id = (await _program.Put($"{Posts}/17", post)).Text("id");
        var consentPath = $"/v1/updates/{id}/consents/{other}";
        await gateway.Operator.Post(consentPath, new { answer = "accept" });
        await _program.Delete($"{Posts}/17");

        await gateway.Operator.Post(consentPath, new { answer = "withdraw" }).IsStatus(200);
        await gateway.Operator.Post(consentPath, new { answer = "accept" }).IsProblem(409, "update.is_withdrawn");
        await gateway
            .Operator.Post($"/v1/networks/{network}/updates/{id}/remove", new { reason = "Utenfor" })
            .IsStatus(204);
        Assert.Empty(await Titles());
        await _program.Put($"{Posts}/17", post);

        Assert.Equal(["Tur"], await Titles());
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{other}")).Items);
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/networks/{network}")).Items);
    }

    [Fact]
    public async Task urls_work_as_external_ids_and_similar_ids_stay_distinct()
    {
        string[] ids =
        [
            "https://senteret.example/?p=17",
            "/2021/bl%c3%a5/",
            "/2021/blå/",
            "a/b",
            "a%2Fb",
            @"a\b",
            "a/../b",
        ];
        foreach (var id in ids)
        {
            var encoded = Uri.EscapeDataString(id);
            await Send("Tur", encoded).IsStatus(201);
            Assert.Equal(id, (await _program.Get($"{Posts}/{encoded}")).Text("externalId"));
            await _program.Delete($"{Posts}/{encoded}").IsStatus(204);
        }

        var listed = (await _program.Get(Posts)).Items.Select(it => it.GetProperty("externalId").GetString());
        Assert.Equal(ids.Order(), listed.Order());
        await Send("Tur", "%20").IsProblem(422, "update.external_id");
    }

    [Theory]
    [InlineData("2021-05-17 12:00:00", "2021-05-17T10:00:00")]
    [InlineData("2021-05-17T12:00:00+0100", "2021-05-17T11:00:00")]
    [InlineData("17.05.2021", "must be a date, e.g. 2021-05-17")]
    public async Task common_website_date_formats_are_parsed_and_others_get_a_format_hint(
        string date,
        string expected
    ) => Assert.Contains(expected, (await Send("Tur", date: date)).Json.GetRawText(), StringComparison.Ordinal);

    [Fact]
    public async Task a_mirror_without_the_publish_scope_gets_403_and_can_only_save_drafts()
    {
        await Send("Tur");
        await _program.Delete($"{Posts}/17");
        _program = await gateway.IssueKeyFor(_centre, "editor", "updates.write");

        await Send("Tur").IsProblem(403, "update.publish_out_of_scope");
        await Send("Ny", "18").IsProblem(403, "update.publish_out_of_scope");
        Assert.Equal(
            "draft",
            (await _program.Put($"{Posts}/18", new { texts = Texts("Ny"), publish = false })).Text("state")
        );
        await Send("Ny", "18").IsProblem(403, "update.publish_out_of_scope");
    }

    [Theory]
    [InlineData("picture", "alt=")]
    [InlineData("file", "name=a.pdf")]
    public async Task an_upload_with_an_external_id_is_stored_once_and_gets_410_after_erasure(string kind, string query)
    {
        var both = await Task.WhenAll(Upload(), Upload());
        Assert.Equal([200, 201], both.Select(it => it.Status).Order());
        Assert.Equal(both[0].Text("id"), (await Upload()).IsStatus(200).Text("id"));

        await _program.Delete(both.Single(it => it.Status == 201).Header("Location")!).IsStatus(204);
        await Upload().IsProblem(410, $"{kind}.erased");

        Task<Reply> Upload() =>
            _program.Send(
                "POST",
                $"/v1/{kind}s?owner={_centre}&{query}&externalId=https://senteret.example/a",
                new ByteArrayContent(kind == "file" ? Papers.Pdf("Hei") : Drawings.Png(8, 6)),
                ("Content-Type", "application/octet-stream")
            );
    }

    [Fact]
    public async Task a_mirror_corrects_caption_and_byline_but_cannot_restore_an_erased_caption()
    {
        var uploaded = await _program.Send(
            "POST",
            $"/v1/pictures?owner={_centre}&alt=Fjell",
            new ByteArrayContent(Drawings.Png(8, 6)),
            ("Content-Type", "image/png")
        );
        var id = uploaded.Text("id");
        await SendWith("På vei", "Kari");
        Assert.Equal("unchanged", (await SendWith("På vei", "Kari")).Text("result"));

        var changed = await SendWith("Navngitt på toppen", "Ola");
        Assert.Equal("Ola", changed.Text("byline"));
        Assert.Equal("Navngitt på toppen", changed.Json.GetProperty("pictures")[0].GetProperty("caption").GetString());

        await _program.Delete($"/v1/pictures/{id}").IsStatus(204);
        await SendWith("Navngitt på toppen", "Per").IsStatus(200);
        Assert.DoesNotContain(
            "Navngitt",
            (await _program.Get($"{Posts}/17")).IsStatus(200).Json.GetRawText(),
            StringComparison.Ordinal
        );

        Task<Reply> SendWith(string caption, string byline) =>
            _program.Put(
                $"{Posts}/17",
                new
                {
                    texts = Texts("Tur"),
                    pictures = new[] { new { id, caption } },
                    byline,
                }
            );
    }

    [Fact]
    public async Task the_desk_accepts_an_original_date_and_url_and_the_date_is_fixed_after_publishing()
    {
        await RunningGateway.PublishUpdate(_program, _centre, "I dag");
        using var editor = await Visitor.SignInAt(gateway, _centre);
        await editor.Follow("Skriv en sak");
        await editor.Press(
            "Publiser",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Tekst."),
            ("opprinnelig-dato", "2099-05-17")
        );
        editor.Shows("mellom 1990 og i dag");
        await editor.Press(
            "Publiser",
            ("opprinnelig-dato", "2021-05-17"),
            ("opprinnelig-adresse", "avisa.example/tur")
        );
        await editor.Press("Lagre endringen", ("tittel-nb", "Lang tur"));
        var updatePath = $"/v1/updates/{editor.CurrentId}";

        Assert.Equal(["I dag", "Lang tur"], await Titles());
        await editor.Follow("Vis på nettstedet");
        Assert.Matches("(?s)mai.2021.*avisa.example", editor.Text);
        await _program
            .Patch(updatePath, new { originalDate = "2021-10-31T02:30" }, IfMatch.Any)
            .IsProblem(409, "update.original_date_fixed");
        await _program
            .Patch(updatePath, new { originalUrl = "javascript:x" }, IfMatch.Any)
            .IsProblem(422, "update.original_url");
    }

    private static object[] Texts(string title) => ExampleItems.InBokmal(title, "Tekst.");

    private Task<Reply> Send(string title, string id = "17", string date = "2021-05-17") =>
        _program.Put(
            $"{Posts}/{id}",
            new
            {
                texts = Texts(title),
                originalUrl = $"https://senteret.example/{id}",
                originalDate = date,
            }
        );

    private async Task<IEnumerable<string?>> Titles() =>
        (await gateway.Public.Get($"/v1/feeds/centres/{_centre}")).Items.Select(it =>
            it.GetProperty("title").GetString()
        );
}
