using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.Updates;

/// <summary>One website comes in by a source (S), a WordPress export (W) and a mirror (M).</summary>
[Trait("Size", "rest")]
public sealed partial class BringingAPostInOnce(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Theory]
    [InlineData("SWM"), InlineData("SMW"), InlineData("WSM"), InlineData("WMS"), InlineData("MSW"), InlineData("MWS")]
    public async Task source_import_and_mirror_in_any_order_list_each_post_once_and_keep_staff_edits(string order)
    {
        _titles = ["Bål", "Trukket", "Slettet", "Redigert", "Senere"];
        await Bring(order[0]);
        var first = await PathOf("Bål");
        await AssertLinkIsResolved(first);
        await AssertListed([.. _titles.Order()]);
        await Editor.Patch(first, new { topics = (string[])["hope"] }, IfMatch.Any).IsStatus(200);
        await Withdraw("Trukket");
        await Erase("Slettet");
        await Editor.Patch(await PathOf("Redigert"), new { texts = Texts("Vår tekst") }, IfMatch.Any).IsStatus(200);

        await Bring(order[1]);
        await AssertListed("Bål", "Senere", "Vår tekst");
        await Withdraw("Senere");
        foreach (var way in order[2] + order)
        {
            await Bring(way);
            await AssertListed("Bål", "Vår tekst");
        }

        Assert.Equal("published", (await Gateway.Public.Get(first)).Text("state"));
        await AssertHasEveryPart(first);
        Assert.Equal("changed", (await Send("Bål", "Rettet")).Text("result"));
        Assert.Equal("ignored", (await Send("Redigert", "Deres tekst")).Text("result"));
        await AssertListed("Rettet", "Vår tekst");

        foreach (var post in (await Editor.Get(Posts)).Items)
        {
            await Editor.Delete($"{Posts}/{post.GetProperty("externalId")}").IsStatus(204);
        }

        await Bring('W');
        await AssertListed();
        await Bring('M');
        await AssertListed("Bål");
        await AssertHasEveryPart(first);
        Assert.Equal(_titles.Length, _seen.Count);
        Assert.Equal(_titles.Length, (await Editor.Get($"/v1/updates?centre={Centre}")).Items.Count());
    }

    [Fact]
    public async Task a_mirror_removes_the_main_picture_once_and_repeated_runs_change_nothing()
    {
        await Bring('W');
        var sent = await Send("Bål", "Bål");
        await Bring('W');
        await Bring('S');

        Assert.Equal(sent.Tag, (await Send("Bål", "Bål")).Tag);
        Assert.Equal(["Galleri"], await AltTexts(sent));
        Assert.Equal(sent.Text("id"), (await Editor.Get($"{Posts}/Bål")).Text("id"));
    }

    [Theory]
    [InlineData("tags", false), InlineData("pictures", false), InlineData("topics", false), InlineData("tags", true)]
    public async Task a_mirror_removes_the_tags_or_gallery_of_an_export_only_by_sending_that_list(
        string list,
        bool isTakenOver
    )
    {
        await Bring('W');
        var path = $"/v1/updates/{(await Send("Bål", "Bål")).Text("id")}";
        if (isTakenOver)
        {
            await Editor.Patch(path, new { byline = "Styret" }, IfMatch.Any).IsStatus(200);
        }

        Dictionary<string, object> post = new()
        {
            ["texts"] = Texts("Bål"),
            ["originalUrl"] = AddressOf("Bål"),
            [list] = Array.Empty<string>(),
        };
        await Editor.Put($"{Posts}/Bål", post).IsStatus(200);
        await Bring('W');

        var update = await Gateway.Public.Get(path).IsStatus(200);
        var hasPicture = update.Json.TryGetProperty("picture", out var picture) && picture.GetString() is not null;
        Assert.Equal((list != "tags", list != "pictures"), (Values(update, "tags").Any(), hasPicture));
    }

    [Fact]
    public async Task a_mirrored_correction_arrives_and_keeps_a_tag_added_by_staff()
    {
        await Bring('W');
        var id = (await Send("Bål", "Navngitt")).Text("id");
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Open($"/desk/{Centre}/saker/{id}");
        staff.Shows("Rett saken på nettsiden");
        var tags = staff.Page.QuerySelector("input[value=friluft]")!.GetAttribute("name")!;
        await staff.Press("Lagre endringen", (tags, null), ("nye-emneord", "kaffe"));

        var post = new { texts = Texts("Anonym"), tags = (string[])["friluft", "sommer"] };
        Assert.Equal(["kaffe", "sommer"], Values(await Editor.Put($"{Posts}/Bål", post), "tags"));
        Assert.Equal(["kaffe"], Values(await Send("Bål", "Anonym"), "tags"));
        await AssertListed("Anonym");
    }

    [Theory, InlineData("Felles tur", false), InlineData("Andre ord", true)]
    public async Task a_mirror_does_not_duplicate_overwrite_or_delete_an_update_written_by_staff(
        string title,
        bool hasAddress
    )
    {
        var originalUrl = hasAddress ? AddressOf("1") : null;
        await Editor.Post(
            "/v1/updates",
            new
            {
                owner = Centre,
                texts = Texts(title),
                originalUrl,
                publish = true,
            }
        );

        Assert.Equal("ignored", (await Send("1", "Felles tur")).Text("result"));
        Assert.Equal("ignored", (await Send("1", "Rettet")).Text("result"));
        await Editor.Delete($"{Posts}/1").IsStatus(204);
        await AssertListed(title);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task new_external_ids_neither_duplicate_posts_nor_republish_removed_ones(bool deletesFirst)
    {
        _titles = ["Bål", "Trukket", "Slettet"];
        await Bring('S');
        await Bring('M');
        await Withdraw("Trukket");
        await Erase("Slettet");
        await AssertListed("Bål");
        if (deletesFirst)
        {
            await Editor.Delete($"{Posts}/Bål").IsStatus(204);
        }

        await Send("ny-1", "Bål", AddressOf("Bål"));
        await Send("ny-2", "Ny tittel", AddressOf("Trukket"));
        await Send("ny-3", "Slettet", AddressOf("Slettet"));
        await Editor.Delete($"{Posts}/Bål").IsStatus(204);

        await AssertListed("Bål");
        Assert.Single(_seen);
        Assert.True((await Editor.Get($"{Posts}/ny-3")).Json.GetProperty("locked").GetBoolean());
        Assert.Contains((await Editor.Get(Posts)).Items, it => it.GetProperty("externalId").ValueEquals("ny-1"));
    }

    [Fact]
    public async Task a_source_with_new_item_ids_does_not_republish_withdrawn_or_erased_posts()
    {
        string FeedOf(string system) =>
            Feed(
                Named($"{system}-1", "en", "Trukket", "Første sak.")
                    + Named($"{system}-2", "to", "Slettet", "Andre sak.")
            );
        _source = await RegisterSource(FeedOf("gammel"));
        await PollSource(_source);
        await Withdraw("Trukket");
        await Erase("Slettet");

        Serve(FeedOf("ny"));
        await PollSource(_source);

        await AssertListed();
    }

    [Theory, InlineData("nyheter"), InlineData("")]
    public async Task an_erased_post_without_a_unique_url_is_recognised_by_text_and_date(string path)
    {
        await SendDated("1", "En", "2024-05-01");
        await SendDated("2", "To", "2024-05-01");
        await Erase("En");

        Assert.Equal("ignored", (await SendDated("ny-1", "En", "2024-05-01")).Text("result"));
        Assert.Equal("created", (await SendDated("3", "En", "2024-05-08")).Text("result"));

        Task<Reply> SendDated(string id, string title, string originalDate) =>
            Editor.Put(
                $"{Posts}/{id}",
                new
                {
                    texts = Texts(title),
                    originalUrl = $"https://{Host}/{path}",
                    originalDate,
                }
            );
    }

    [Fact]
    public async Task a_post_at_a_blocked_url_is_ignored_without_harm_and_accepted_at_its_own_url()
    {
        await SendDated("1", "Navngitt", "nyheter", "2024-05-01");
        var correction = new { texts = Texts("Anonym"), eraseEarlier = true };
        await Editor.Patch(await PathOf("Navngitt"), correction, IfMatch.Any).IsStatus(200);

        Assert.Equal("ignored", (await SendDated("2", "To", "nyheter", "2024-06-01")).Text("result"));
        await Editor.Delete($"{Posts}/2").IsStatus(404);
        Assert.Equal("created", (await SendDated("2", "To", "to", "2024-06-01")).Text("result"));
        await AssertListed("Anonym", "To");

        Task<Reply> SendDated(string id, string title, string path, string originalDate) =>
            Editor.Put(
                $"{Posts}/{id}",
                new
                {
                    texts = Texts(title),
                    originalUrl = AddressOf(path),
                    originalDate,
                }
            );
    }

    [Fact]
    public async Task a_key_without_the_publish_scope_cannot_rewrite_a_published_post()
    {
        await Bring('S');
        var program = await Gateway.IssueKeyFor(Centre, "editor", "updates.write");

        var reply = await program.Put($"{Posts}/1", new { texts = Texts("Rettet"), originalUrl = AddressOf("Bål") });

        reply.IsProblem(403, "update.publish_out_of_scope");
        await AssertListed("Bål");
    }

    [PostgresFact]
    public Task posts_from_several_import_routes_are_deduplicated_on_postgres() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, Gateway, async own =>
        {
            string[] orders = ["SWM", "SMW", "WSM", "WMS", "MSW", "MWS"];
            foreach (var order in orders.Take(Trials.Size(1, orders.Length, orders.Length)))
            {
                await Run(it =>
                    it.source_import_and_mirror_in_any_order_list_each_post_once_and_keep_staff_edits(order)
                );
            }

            await Run(it => it.a_withdrawn_post_with_a_shared_url_is_not_reimported_in_other_markup());

            async Task Run(Func<BringingAPostInOnce, Task> test)
            {
                BringingAPostInOnce tests = new(own);
                await tests.InitializeAsync();
                await test(tests);
                await tests.DisposeAsync();
            }
        });

    [Theory, InlineData('S'), InlineData('W')]
    public async Task old_duplicates_are_merged_once_their_original_url_is_recorded(char way)
    {
        _titles = ["Bål", "Trukket", "Redigert"];
        await Bring(way);
        await Withdraw("Trukket");
        await Editor.Patch(await PathOf("Redigert"), new { texts = Texts("Vår tekst") }, IfMatch.Any).IsStatus(200);
        foreach (var title in _titles)
        {
            await Editor.Put($"{Posts}/{title}", new { texts = Texts(title) }).IsStatus(201);
        }

        await Bring('M');

        await AssertListed("Bål", "Vår tekst");
    }

    [Theory]
    [InlineData("http://www.@/bål")]
    [InlineData("https://@/b%C3%A5l/?utm_source=rss")]
    [InlineData("https://@/b%c3%a5l/#mer")]
    public async Task another_spelling_of_the_original_url_matches_the_same_post(string address)
    {
        await Bring('S');
        await Send("Bål", "Speilet", address.Replace("@", Host, StringComparison.Ordinal));

        await AssertListed("Speilet");
    }

    [Theory, InlineData(""), InlineData("nyheter")]
    public async Task different_posts_with_a_shared_url_stay_separate(string path)
    {
        var page = $"https://{Host}/{path}";
        await Send("1", "En", page);
        await Send("2", "To", page);
        await Withdraw("En");
        await Send("3", "Tre", page).IsStatus(201);
        await Editor.Delete($"{Posts}/3");

        await AssertListed("To");
    }

    [Fact]
    public async Task a_mirrored_draft_leaves_the_published_copy_listed_until_the_post_is_deleted()
    {
        await Bring('S');
        await Editor.Put(
            $"{Posts}/1",
            new
            {
                texts = Texts("Utkast"),
                originalUrl = AddressOf("Bål"),
                publish = false,
            }
        );
        await AssertListed("Bål");

        await Editor.Delete($"{Posts}/1");
        await AssertListed();
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_discarded_draft_blocks_the_mirrored_post_unless_the_draft_was_a_duplicate(bool isDuplicate)
    {
        await Poll(held: true);
        var draft = Assert.Single((await Editor.Get($"/v1/updates?centre={Centre}")).Items);
        await Editor.Delete($"/v1/updates/{draft.GetProperty("id")}", IfMatch.Any).IsStatus(204);
        if (isDuplicate)
        {
            // Like an import of an earlier release, the first does not record this address.
            await Import(folder: "/arkiv");
            await Import();
        }

        await Send("Bål", "Rettet");

        await AssertListed(isDuplicate ? ["Rettet"] : []);
    }

    [Theory, InlineData("S"), InlineData("SW"), InlineData("SWM")]
    public async Task an_erasure_leaves_no_text_url_or_external_id_from_any_import_route(string ways)
    {
        var name = Gateway.UniqueName("navngitt");
        _titles = [name];
        foreach (var way in ways)
        {
            await Bring(way);
        }

        await Erase(name);
        await AssertNotStored(name);

        await Bring('M');
        await AssertNotStored(name);
    }

    [Fact]
    public async Task a_correction_erases_a_name_from_merged_copies_and_their_urls_still_resolve()
    {
        var name = Gateway.UniqueName("Navngitt").ToUpperInvariant();
        _titles = [name];
        await Bring('S');
        var first = await PathOf(name);
        await Bring('W');

        // Without its address, it becomes a second copy, as in earlier releases.
        await Editor.Put($"{Posts}/1", new { texts = Texts(name) });
        await Send("1", name, AddressOf(name));

        var corrected = new
        {
            texts = Texts("Anonym"),
            originalUrl = AddressOf(name),
            eraseEarlier = true,
        };
        await Editor.Put($"{Posts}/1", corrected).IsStatus(200);
        await AssertNotStored(name);

        await Bring('S');
        await Bring('W');
        await AssertListed("Anonym");
        Assert.Equal("merged", (await Gateway.Public.Get(first)).Text("state"));
    }

    [Fact]
    public async Task the_mirror_can_delete_a_post_after_staff_redacted_a_name()
    {
        await Bring('S');
        var path = await PathOf("Bål");
        await Editor.Patch(path, new { texts = Texts("Anonym") }, IfMatch.Any).IsStatus(200);
        await Bring('M');
        var post = Assert.Single((await Editor.Get(Posts)).Items);
        await Editor.Post($"{path}/redactions", new { revision = 1, reason = "Navn" }).IsStatus(200);

        await Editor.Delete($"{Posts}/{post.GetProperty("externalId")}").IsStatus(204);

        await AssertListed();
    }
}
