namespace NetworkBackend.Tests.Updates;

/// <summary>A mirror sends drafts, and several ids with one address and one date.</summary>
public sealed partial class BringingAPostInOnce
{
    private const string Words = "Vi går **tur** & koker kaffe.";
    private const string WordsInHtml = "<p>Vi går <b>tur</b> &amp; koker kaffe.</p>";

    [Fact]
    public async Task a_draft_adds_nothing_to_a_published_post()
    {
        var id = (await SendAs("1", publish: false)).Text("id");
        await Editor.Post($"/v1/updates/{id}/publish", new { }, IfMatch.Any).IsStatus(200);

        Assert.Equal("unchanged", (await SendAs("1", publish: false)).Text("result"));
        Assert.Equal("ignored", (await SendAs("1", title: "Tur med Torunn", publish: false)).Text("result"));

        await AssertListed("Tur");
    }

    [Fact]
    public async Task a_draft_adds_nothing_to_a_scheduled_post()
    {
        var path = $"/v1/updates/{(await SendAs("1", publish: false)).Text("id")}";
        await Editor.Put($"{path}/schedule", new { publishAt = TestClock.Now.AddDays(9) }, IfMatch.Any).IsStatus(200);

        await SendAs("1", "Torunn kom. " + Words, publish: false);

        Assert.Equal(Words, Body(await Editor.Get(path)));
    }

    [Fact]
    public async Task a_draft_without_a_published_name_hides_the_post_until_it_is_sent_for_publication()
    {
        var path = $"/v1/updates/{(await SendAs("1", title: "Tur med Torunn")).Text("id")}";

        await SendAs("1", title: "Tur med en gjest", publish: false);

        await AssertListed();
        Assert.True((await Editor.Get(path)).Json.TryGetProperty("changedOriginal", out _));
        await SendAs("1", title: "Tur med en gjest");
        await AssertListed("Tur med en gjest");
    }

    [Theory, InlineData("1"), InlineData("ny")]
    public async Task a_draft_does_not_reinstate_a_deleted_post(string id)
    {
        var first = await SendAs("1");
        await Delete("1");

        Assert.Equal("ignored", (await SendAs(id, "Utkast.", publish: false)).Text("result"));
        await AssertListed();

        Assert.Equal(first.Text("id"), (await SendAs(id)).Text("id"));
        await AssertListed("Tur");
    }

    [Fact]
    public async Task a_draft_under_a_new_id_neither_corrects_nor_deletes_the_published_post()
    {
        var first = await SendAs("1");

        Assert.Equal("ignored", (await SendAs("ny", publish: false)).Text("result"));
        await SendAs("ny", "Utkast.", publish: false);
        await Delete("ny");

        Assert.Equal(first.Tag, (await Editor.Get($"{Posts}/1")).Tag);
    }

    [Fact]
    public async Task a_new_id_takes_over_a_sources_post_after_an_ignored_draft()
    {
        await Bring('S');
        await Editor.Put(
            $"{Posts}/1",
            new
            {
                texts = Texts("Bål"),
                originalUrl = AddressOf("Bål"),
                publish = false,
            }
        );

        Assert.Equal("changed", (await Send("ny", "Bål", AddressOf("Bål"))).Text("result"));
        await AssertListed("Bål");
    }

    [Theory]
    [InlineData(WordsInHtml)]
    [InlineData("<!-- wp:paragraph --><p class=\"a\">Vi g&aring;r&nbsp;tur &#038; koker kaffe.</p>")]
    [InlineData("<div>Vi går <a href=\"/tur\">tur</a><br>&amp; koker kaffe</div>")]
    [InlineData("## Vi går [tur](https://tur.example/)\r\n\r\n- & koker  kaffe!")]
    public async Task the_same_text_in_other_markup_under_a_new_id_keeps_the_existing_update(string body)
    {
        var first = await SendAs("1");

        Assert.Equal(first.Text("id"), (await SendAs("ny", body)).Text("id"));
        await Delete("1");
        await Withdraw("Tur");

        Assert.Equal("ignored", (await SendAs("nyere", "Andre ord.")).Text("result"));
    }

    [Fact]
    public async Task a_withdrawn_post_with_a_shared_url_is_not_reimported_in_other_markup()
    {
        await SendAs("1");
        await SendAs("2", title: "Fest");
        await Withdraw("Tur");

        Assert.Equal("ignored", (await SendAs("ny", WordsInHtml)).Text("result"));
        Assert.Equal("created", (await SendAs("3", "Andre ord.")).Text("result"));
        Assert.InRange((await SendAs("4", title: "Tur\0")).Status, 200, 499);
    }

    [Fact]
    public async Task an_erased_revision_is_not_reimported_under_a_new_id()
    {
        var id = (await SendAs("1", title: "Navngitt")).Text("id");
        await SendAs("1", title: "Anonym");
        await Editor.Post($"/v1/updates/{id}/redactions", new { revision = 1, reason = "Navn" }).IsStatus(200);

        Assert.Equal("ignored", (await SendAs("ny", title: "Navngitt")).Text("result"));
        await AssertListed("Anonym");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_post_edited_by_staff_ignores_resends_and_only_its_new_id_deletes_it(bool eraseEarlier)
    {
        await SendAs("1");
        var edit = new { texts = Texts("Vår tekst"), eraseEarlier };
        await Editor.Patch(await PathOf("Tur"), edit, IfMatch.Any).IsStatus(200);

        await SendAs("ny");
        await Delete("1");
        Assert.Equal("ignored", (await SendAs("ny", "Andre ord.")).Text("result"));
        await AssertListed("Vår tekst");

        await Delete("ny");
        await AssertListed();
    }

    [Theory, InlineData("Tur", "Fest"), InlineData("Fest", "Tur")]
    public async Task two_external_ids_share_an_update_until_their_texts_differ(string first, string second)
    {
        await SendBoth("Tur", "Tur");
        Assert.Equal(await SendBoth("Tur", "Tur"), await SendBoth("Tur", "Tur"));
        await AssertListed("Tur");

        Assert.Equal(await SendBoth(first, second), await SendBoth(first, second));
        await AssertListed("Fest", "Tur");

        await Delete("2");
        await AssertListed(first);

        async Task<string?[]> SendBoth(string one, string other) =>
            [(await SendAs("1", title: one)).Tag, (await SendAs("2", title: other)).Tag];
    }

    [Fact]
    public async Task an_erasure_takes_an_id_that_is_an_address_although_its_last_words_are_shown()
    {
        var name = Gateway.UniqueName("mappenavn");
        var address = $"https://{Host}/{name}/min-historie/";
        var id = (await Send(Uri.EscapeDataString(address), "Min historie", address)).Text("id");
        var correction = new { texts = ExampleItems.InBokmal("Min historie", "Uten navn."), eraseEarlier = true };

        await Editor.Patch($"/v1/updates/{id}", correction, IfMatch.Any).IsStatus(200);

        await AssertNotStored(name);
        Assert.Single((await Editor.Get($"{Posts}?erased=true")).Items);
    }

    private Task<Reply> SendAs(string id, string body = Words, string title = "Tur", bool publish = true)
    {
        object[] texts = ExampleItems.InBokmal(title, body);
        var post = new
        {
            texts,
            originalUrl = AddressOf("tur"),
            originalDate = "2024-05-01",
            publish,
        };
        return Editor.Put($"{Posts}/{id}", post);
    }

    private async Task Delete(string id) => await Editor.Delete($"{Posts}/{id}").IsStatus(204);
}
