using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Somebody looks for an item of their centre under <em>Saker</em>.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class FindingItems(RunningGateway gateway)
{
    [Theory]
    [InlineData("turene")] // another form of a word in the title
    [InlineData("kanel")] // the beginning of a word in the text
    [InlineData("{id}")]
    [InlineData("https://network.example/nyheter/fjelltur-{id}?fbclid=1")]
    [InlineData("network.example/nn/nyheter/{id}")]
    [InlineData("/updates/{id}.html")]
    public async Task the_desk_search_finds_a_draft_by_words_or_url(string typed)
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        var id = await Write(writer, "Tur til fjells", "Vi tar med kanelboller.", "Lagre uten å publisere");
        await Write(writer, "Kafé", "Kom innom.", "Publiser");

        await Seek(writer, typed.Replace("{id}", id, StringComparison.Ordinal));

        Assert.Equal(["Tur til fjells"], Titles(writer));
        Assert.Matches("(?s)Kari.*Utkast", writer.Page.QuerySelector(".found li")!.TextContent);
    }

    [Fact]
    public async Task the_desk_search_accepts_a_whole_paragraph_as_the_query()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var text = string.Join(' ', Enumerable.Range(0, 80).Select(it => $"ord{it}"));
        await Write(writer, "Langt", text, "Lagre uten å publisere");

        await Seek(writer, text);

        Assert.Equal(["Langt"], Titles(writer));
    }

    [Fact]
    public async Task searching_for_the_url_of_another_centres_update_names_the_owner()
    {
        var other = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var published = await RunningGateway.PublishUpdate(gateway.Operator, other, "Åpen dag");

        await Seek(writer, $"https://network.example/nyheter/apen-dag-{published.Text("id")}");

        Assert.Empty(Titles(writer));
        writer.Shows($"Saken er til {(await gateway.Public.Get($"/v1/centres/{other}")).Text("name")}");
    }

    [Fact]
    public async Task the_desk_search_does_not_find_another_centres_drafts()
    {
        var other = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var draft = (await RunningGateway.Draft(gateway.Operator, other, "Hemmelig")).Text("id");

        foreach (var typed in new[] { "hemmelig", draft })
        {
            await Seek(writer, typed);
            writer.Shows("Vi fant ingen saker");
        }
    }

    [Fact]
    public async Task scheduled_updates_are_listed_together_with_the_earliest_first()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await Write(writer, "Utkast", "Tekst.", "Lagre uten å publisere");
        await Write(writer, "Julebord", "Tekst.", "Publiser", "2099-12-01T09:00");
        await Write(writer, "Påske", "Tekst.", "Publiser", "2099-03-01T09:00");

        await writer.Follow("Saker");

        Assert.Equal(["Påske", "Julebord", "Utkast"], Titles(writer));
        Assert.Equal(
            ["Planlagt", "Planlagt", "Utkast"],
            writer.Page.QuerySelectorAll(".found .state").Select(it => it.TextContent)
        );
        writer.Shows("1. mars 2099 kl. 9");
    }

    [Fact]
    public async Task a_row_names_the_centres_whose_answer_the_update_waits_for()
    {
        var other = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."), ("spor", other));

        await writer.Follow("Saker");

        writer.Shows($"Venter på {(await gateway.Public.Get($"/v1/centres/{other}")).Text("name")}");
    }

    [Fact]
    public async Task one_filter_lists_deleted_drafts_and_withdrawn_updates()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await Write(writer, "Halvferdig", "Tekst.", "Lagre uten å publisere");
        await writer.Follow("Slett utkastet");
        await writer.Press("Slett utkastet");
        await RunningGateway.PublishUpdate(gateway.Operator, centre, "Åpen dag");
        var withdrawn = (await RunningGateway.PublishUpdate(gateway.Operator, centre, "Feil dato")).Text("id");
        await gateway
            .Operator.Post($"/v1/updates/{withdrawn}/withdraw", new { reason = "Feil" }, IfMatch.Any)
            .IsStatus(200);

        await writer.Follow("Saker");
        await writer.Follow("Fjernet");

        Assert.Equal(["Halvferdig", "Feil dato"], Titles(writer));
    }

    [Fact]
    public async Task search_results_are_paginated_and_show_every_update_once()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        string[] titles = [.. Enumerable.Range(1, 45).Select(it => $"Sak nummer {it}")];
        foreach (var some in titles.Chunk(9))
        {
            await Task.WhenAll(some.Select(it => RunningGateway.Draft(gateway.Operator, centre, it)));
        }

        List<string> seen = [];
        await Seek(writer, "nummer");
        seen.AddRange(Titles(writer));
        while (writer.Text.Contains("Eldre saker", StringComparison.Ordinal))
        {
            await writer.Press("Eldre saker");
            Assert.DoesNotContain("nummer", writer.Address, StringComparison.Ordinal);
            seen.AddRange(Titles(writer));
        }

        Assert.Equal(titles.Order(StringComparer.Ordinal), seen.Order(StringComparer.Ordinal));
        await writer.Follow("Saker");
        Assert.Equal(20, Titles(writer).Length);
        await writer.Follow("Vis alle utkast");
        Assert.Equal($"/desk/{centre}/saker?vis=utkast", writer.Address);
    }

    [Fact]
    public async Task the_desk_shows_the_public_url_of_an_update_after_publishing()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var id = await Write(writer, "Åpen dag", "Velkommen.", "Publiser");

        var address = writer.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!;

        Assert.EndsWith($"/nyheter/apen-dag-{id}", address, StringComparison.Ordinal);
        using Visitor reader = new(gateway.Public.Http.BaseAddress!);
        await reader.Open(new Uri(address).PathAndQuery);
        reader.Shows("Velkommen.");
    }

    private static async Task Seek(Visitor writer, string typed)
    {
        await writer.Follow("Saker");
        await writer.Press("Søk", ("sok", typed));
    }

    private static string[] Titles(Visitor writer) =>
        [.. writer.Page.QuerySelectorAll(".found a").Select(it => it.TextContent)];

    private static async Task<string> Write(
        Visitor writer,
        string title,
        string text,
        string button,
        string? time = null
    )
    {
        await writer.Open($"/desk/{writer.CurrentOrganisation}/saker/ny");
        await writer.Press(button, ("tittel-nb", title), ("tekst-nb", text), ("nar", time ?? ""));
        return writer.CurrentId;
    }
}
