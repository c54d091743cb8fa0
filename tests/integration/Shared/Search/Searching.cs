namespace NetworkBackend.Tests.Search;

/// <summary>What people find, in which order, and what nobody finds.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class Searching(RunningGateway gateway)
{
    [Fact]
    public async Task search_finds_and_highlights_an_inflected_form_of_a_word()
    {
        var (owner, editor) = await Centre();
        var id = await Published(
            editor,
            owner,
            "Felles høringssvar",
            "Fem sentre svarer **sammen** på høringen om helsepersonell."
        );
        var found = Assert.Single((await Found($"q=høringssvaret&centre={owner}")).Items);
        Assert.Equal(
            ("update", id, $"/v1/updates/{id}", "nb"),
            (
                found.GetProperty("kind").GetString(),
                found.GetProperty("id").GetString(),
                found.GetProperty("url").GetString(),
                found.GetProperty("language").GetString()
            )
        );
        Assert.Equal(["høringssvar"], Marked(found.GetProperty("title")));
        Assert.Equal(
            "Fem sentre svarer sammen på høringen om helsepersonell.",
            found.GetProperty("snippet").GetProperty("text").GetString()
        );
    }

    [Fact]
    public async Task highlighting_marks_the_right_word_after_windows_line_breaks()
    {
        var (owner, editor) = await Centre();
        var created = await editor.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, "2099-01-19T18:00", "2099-01-19T20:00", summary: "Én.\r\nTo.\r\nTa med termos")
        );
        await editor
            .Post($"/v1/activities/{created.Text("id")}/confirm", new { announce = false }, IfMatch.Any)
            .IsStatus(200);

        var found = Assert.Single((await Found($"q=termos&centre={owner}")).Items);

        Assert.Equal(["termos"], Marked(found.GetProperty("snippet")));
    }

    [Fact]
    public async Task results_are_ordered_by_relevance_and_then_newest_first()
    {
        var (owner, editor) = await Centre();
        var anywhere = await Published(editor, owner, "Nytt fra oss", "Vi holder kurset hver tirsdag.");
        var word = await Published(editor, owner, "Nytt fra oss", "Et kurs hver tirsdag.");
        var form = await Published(editor, owner, "Kurset begynner", "Velkommen.");
        var first = await Published(editor, owner, "Kurs i høst", "Velkommen.");
        var second = await Published(editor, owner, "Kurs i vår", "Velkommen.");
        Assert.Equal([second, first, form, word, anywhere], Ids(await Found($"q=kurs&centre={owner}")));
    }

    [Fact]
    public async Task a_result_must_contain_every_word_of_the_query()
    {
        var (owner, editor) = await Centre();
        var both = await Published(editor, owner, "Kafé på Hamar", "Åpent.");
        await Published(editor, owner, "Kafé på Gjøvik", "Åpent.");
        Assert.Equal([both], Ids(await Found($"q=kafé hamar&centre={owner}")));
        Assert.Empty((await Found($"q=kafé tromsø&centre={owner}")).Items);
    }

    [Fact]
    public async Task a_quoted_phrase_matches_only_the_exact_words_in_order()
    {
        var (owner, editor) = await Centre();
        var exact = await Published(editor, owner, "Frokost", "Ingenting om oss uten oss er navnet.");
        await Published(editor, owner, "Middag", "Oss uten noe, om ingenting; kursene er fulle.");
        Assert.Equal([exact], Ids(await Found($"q=\"om oss uten oss\"&centre={owner}")));
        Assert.Equal([exact], Ids(await Found($"q=«ingenting om oss» navnet&centre={owner}")));
        Assert.Empty((await Found($"q=\"kurs\"&centre={owner}")).Items);
    }

    [Fact]
    public async Task a_trailing_asterisk_matches_the_beginning_of_a_word()
    {
        var (owner, editor) = await Centre();
        var id = await Published(editor, owner, "Recoveryskolen", "Velkommen.");
        Assert.Equal([id], Ids(await Found($"q=recove*&centre={owner}")));
        Assert.Empty((await Found($"q=recove&centre={owner}")).Items);
        Assert.Empty((await Found($"q=coveryskolen*&centre={owner}")).Items);
    }

    [Fact]
    public async Task search_finds_only_the_current_text_of_published_updates()
    {
        var (owner, editor) = await Centre();
        var draft = await RunningGateway.Draft(editor, owner, "Fjellturen");
        Assert.Empty((await Found($"q=fjellturen&centre={owner}")).Items);
        Assert.Empty((await editor.Get($"/v1/search?q=fjellturen&centre={owner}")).Items);
        var id = draft.Text("id");
        var published = await editor.Post($"/v1/updates/{id}/publish", null, ("If-Match", draft.Tag!));
        Assert.Equal([id], Ids(await Found($"q=fjellturen&centre={owner}")));

        var revised = await editor.Patch(
            $"/v1/updates/{id}",
            new { texts = ExampleItems.InBokmal("Sjøturen", "Vi padler.") },
            ("If-Match", published.Tag!)
        );
        Assert.Empty((await Found($"q=fjellturen&centre={owner}")).Items);
        Assert.Equal([id], Ids(await Found($"q=sjøturen padler&centre={owner}")));

        Assert.Equal(
            200,
            (
                await editor.Post($"/v1/updates/{id}/withdraw", new { reason = "Avlyst" }, ("If-Match", revised.Tag!))
            ).Status
        );
        Assert.Empty((await Found($"q=sjøturen&centre={owner}")).Items);
        Assert.Empty((await gateway.Operator.Get($"/v1/search?q=sjøturen&centre={owner}")).Items);
    }

    [Fact]
    public async Task search_does_not_find_redacted_text()
    {
        var (owner, editor) = await Centre();
        var update = await RunningGateway.Draft(editor, owner, "Hemmeligheten");
        var id = update.Text("id");
        update = await editor.Patch(
            $"/v1/updates/{id}",
            new
            {
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Hemmeligheten",
                        body = "Hele historien.",
                    },
                    new
                    {
                        language = "en",
                        title = "The secret",
                        body = "The whole story.",
                    },
                },
            },
            ("If-Match", update.Tag!)
        );
        update = await editor.Post($"/v1/updates/{id}/publish", null, ("If-Match", update.Tag!));
        Assert.Equal([id], Ids(await Found($"q=historien&centre={owner}")));
        Assert.Equal(
            200,
            (
                await editor.Post(
                    $"/v1/updates/{id}/redactions",
                    new
                    {
                        revision = 1,
                        languages = new[] { "nb" },
                        reason = "Navn",
                    },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );
        Assert.Empty((await Found($"q=historien&centre={owner}")).Items);
        Assert.Equal([id], Ids(await Found($"q=story&centre={owner}")));
    }

    [Fact]
    public async Task only_current_members_and_the_operator_find_members_only_updates()
    {
        var network = await gateway.CreateNetwork();
        var (owner, editor) = await Centre();
        var (member, reader) = await Centre();
        foreach (var organisation in new[] { owner, member })
        {
            Assert.Equal(
                201,
                (
                    await gateway.Operator.Post($"/v1/networks/{network}/invitations", new { member = organisation })
                ).Status
            );
            Assert.Equal(
                200,
                (await gateway.Operator.Post($"/v1/networks/{network}/members/{organisation}/accept", new { })).Status
            );
        }

        var draft = await editor.Post(
            "/v1/updates",
            ExampleItems.Update(owner, "Internbudsjett", body: "", audience: "members", networks: [network])
        );
        Assert.Equal(
            200,
            (await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))).Status
        );
        var (_, stranger) = await Centre();
        foreach (
            var (client, finds) in new[]
            {
                (gateway.Public, false),
                (stranger, false),
                (reader, true),
                (editor, true),
                (gateway.Operator, true),
            }
        )
        {
            Assert.Equal(
                finds ? [draft.Text("id")] : [],
                Ids(await client.Get($"/v1/search?q=internbudsjett&network={network}"))
            );
        }

        Assert.Equal(200, (await gateway.Operator.Post($"/v1/networks/{network}/members/{member}/leave", null)).Status);
        Assert.Empty((await reader.Get($"/v1/search?q=internbudsjett&network={network}")).Items);
    }

    [Fact]
    public async Task search_also_finds_centres_networks_activities_and_consultations()
    {
        var name = gateway.UniqueName("Nordlysstua").Replace("-", "", StringComparison.Ordinal);
        var id = gateway.UniqueName("nordlys");
        Assert.Equal(
            201,
            (
                await gateway.Operator.Put(
                    $"/v1/centres/{id}",
                    new
                    {
                        kind = "local",
                        name,
                        summary = "Åpent hus",
                    },
                    ("If-None-Match", "*")
                )
            ).Status
        );
        Assert.Equal(
            201,
            (
                await gateway.Operator.Put(
                    $"/v1/networks/{id}",
                    new { kind = "regional", name = $"Nettverket {name}" },
                    ("If-None-Match", "*")
                )
            ).Status
        );
        var leader = await gateway.IssueKeyFor(id, "leader");
        var activity = await leader.Post(
            "/v1/activities",
            ExampleItems.Activity(
                id,
                "2099-09-15T09:00",
                "2099-09-15T16:00",
                $"Fagdag ved {name}",
                kind: "seminar",
                format: "digital"
            )
        );
        Assert.Equal(["centre", "network"], Kinds(await Found($"q={name}")).Order());
        Assert.Equal(
            200,
            (
                await leader.Post($"/v1/activities/{activity.Text("id")}/confirm", null, ("If-Match", activity.Tag!))
            ).Status
        );
        var hearing = await leader.Post(
            "/v1/consultations",
            ExampleItems.Consultation(id, $"Høring om {name}", deadline: "2099-10-01T12:00")
        );
        Assert.Equal(201, hearing.Status);
        var all = await Found($"q={name}");
        Assert.Equal("centre", Kinds(all)[0]);
        Assert.Equal(["activity", "centre", "consultation", "network"], Kinds(all).Where(it => it != "update").Order());
        Assert.Equal(["consultation"], Kinds(await Found($"q={name} departement&kind=consultation")));
        foreach (var json in all.Items)
        {
            Assert.Equal(200, (await gateway.Public.Get(json.GetProperty("url").GetString()!)).Status);
        }
    }

    [Fact]
    public async Task search_pages_continue_in_order_without_gaps_or_duplicates()
    {
        var (owner, editor) = await Centre();
        List<string> made = [];
        for (var i = 0; i < 7; i++)
        {
            made.Add(
                await Published(
                    editor,
                    owner,
                    i % 2 == 0 ? "Vaffeldag" : "Onsdag",
                    i % 2 == 0 ? "Velkommen." : "En vaffeldag for alle."
                )
            );
        }

        List<string> seen = [];
        for (string? next = $"/v1/search?q=vaffeldag&centre={owner}&limit=2"; next is not null; )
        {
            var page = await gateway.Public.Get(next);
            Assert.InRange(page.Items.Count(), 1, 2);
            seen.AddRange(Ids(page));
            next = page.Json.GetProperty("next").GetString();
        }

        Assert.Equal([made[6], made[4], made[2], made[0], made[5], made[3], made[1]], seen);
    }

    [Fact]
    public async Task search_filters_exclude_non_matching_results()
    {
        var (owner, editor) = await Centre();
        var draft = await editor.Post(
            "/v1/updates",
            new
            {
                owner,
                texts = new[]
                {
                    new
                    {
                        language = "nn",
                        title = "Haustfest",
                        body = "Velkomen.",
                    },
                },
                topics = new[] { "hope" },
            }
        );
        Assert.Equal(
            200,
            (await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))).Status
        );
        foreach (
            var (filter, finds) in new[]
            {
                ("", true),
                ("&lang=nn", true),
                ("&lang=nb", false),
                ("&topic=hope", true),
                ("&topic=identity", false),
                ("&kind=update", true),
                ("&kind=centre", false),
                ("&from=2020-01-01T00:00:00Z", true),
                ("&from=2099-01-01T00:00:00Z", false),
                ("&to=2099-01-01T00:00:00Z", true),
                ("&to=2020-01-01T00:00:00Z", false),
                ("&network=nowhere", false),
            }
        )
        {
            Assert.Equal(finds ? [draft.Text("id")] : [], Ids(await Found($"q=haustfest&centre={owner}{filter}")));
        }
    }

    [Theory]
    [InlineData("", "query.invalid")]
    [InlineData("q=", "query.invalid")]
    [InlineData("q=kurs&kind=person", "query.invalid")]
    [InlineData("q=kurs&lang=de", "query.invalid")]
    [InlineData("q=%2C.%3B!%F0%9F%99%82", "query.invalid")]
    [InlineData("q=%22%22", "query.invalid")]
    [InlineData("q=k*", "query.invalid")]
    public async Task an_empty_or_invalid_search_query_gets_400(string query, string code) =>
        await gateway.Public.Get($"/v1/search?{query}").IsProblem(400, code);

    [Theory]
    [InlineData("'; DROP TABLE search_document; --")]
    [InlineData("a AND NOT (b OR NEAR(c d)) ^e {f}: g")]
    [InlineData("x:* & !y | z <-> w \\ '")]
    [InlineData("\" \"\" \" « ” \"")]
    [InlineData("𝔉𝔢𝔩𝔩𝔢𝔰 ﬁ Ａ १२३ 中文字符 ‮abc")]
    [InlineData("\u0301\u0301 e\u0301 \u200b\u00ad x\u00ady")]
    [InlineData("* ** *kurs kurs* k*u*r*s** ku*")]
    public async Task sql_operators_and_unusual_unicode_in_a_query_cause_no_server_error(string words) =>
        Assert.Contains(
            (await gateway.Public.Get($"/v1/search?q={Uri.EscapeDataString(words)}")).Status,
            new[] { 200, 400 }
        );

    [Fact]
    public async Task a_query_of_66_short_words_is_accepted()
    {
        var words = string.Join(' ', Enumerable.Range(0, 66).Select(i => (char)('a' + (i % 26)) + $"{i % 10}"));
        Assert.Equal(200, (await gateway.Public.Get($"/v1/search?q={Uri.EscapeDataString(words)}")).Status);
    }

    private static string[] Ids(Reply reply) => [.. reply.Items.Select(it => it.GetProperty("id").GetString()!)];

    private static string[] Kinds(Reply reply) => [.. reply.Items.Select(it => it.GetProperty("kind").GetString()!)];

    private static string[] Marked(System.Text.Json.JsonElement marked)
    {
        var text = marked.GetProperty("text").GetString()!;
        return
        [
            .. marked
                .GetProperty("marks")
                .EnumerateArray()
                .Select(it => text.Substring(it.GetProperty("start").GetInt32(), it.GetProperty("length").GetInt32())),
        ];
    }

    private async Task<Reply> Found(string query)
    {
        var reply = await gateway.Public.Get($"/v1/search?{query}");
        Assert.Equal(200, reply.Status);
        return reply;
    }

    private async Task<(string Id, Client Editor)> Centre()
    {
        var id = await gateway.CreateCentre();
        return (id, await gateway.IssueKeyFor(id, "editor"));
    }

    private static async Task<string> Published(Client editor, string owner, string title, string body)
    {
        var draft = await editor.Post("/v1/updates", ExampleItems.Update(owner, title, body));
        Assert.Equal(
            200,
            (await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))).Status
        );
        return draft.Text("id");
    }
}
