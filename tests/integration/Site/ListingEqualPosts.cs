using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Imports;
using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Site;

[Collection("site")]
[Trait("Size", "rest")]
public class ListingEqualPosts(RunningGateway gateway)
{
    [Fact]
    public async Task equal_posts_of_several_websites_are_one_entry_that_names_all_their_centres()
    {
        var title = gateway.UniqueName("Markering");
        var body = string.Concat(Enumerable.Repeat("Det blir appeller, musikk og varm suppe. ", 10));
        string[] centres = [await Import(title, body), await Import(title, body), await Import(title, body)];
        var other = await Import(title, $"{body}Hos oss begynner det klokka tolv.");

        var bylines = await ReadBylines("/nyheter", title);

        Assert.Equal(2, bylines.Length);
        Assert.Single(bylines, byline =>
            centres.All(byline.Contains) && !byline.Contains(other, StringComparison.Ordinal)
        );
        Assert.Single(await ReadBylines($"/nyheter?senter={centres[0]}", title));
        var feed = await gateway.Public.Get("/v1/feeds/all");
        Assert.Equal(4, feed.Items.Count(it => it.GetProperty("title").GetString() == title));
    }

    [Fact]
    public async Task a_story_from_the_desk_is_listed_once_when_it_returns_from_another_website()
    {
        var title = gateway.UniqueName("Kampanje");
        var author = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(author, "editor");
        var story = ExampleItems.Update(author, title, "Bli [med](https://kampanje.example/).");
        var draft = await editor.Post("/v1/updates", story).IsStatus(201);
        await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, IfMatch.Any).IsStatus(200);

        var copier = await Import(title, "Bli [med](<https://kampanje.example/>).");

        var byline = Assert.Single(await ReadBylines("/nyheter", title));
        Assert.All([author, copier], it => Assert.Contains(it, byline, StringComparison.Ordinal));
    }

    /// <returns>The new centre from whose website it comes.</returns>
    private async Task<string> Import(string title, string body)
    {
        var centre = await gateway.CreateCentre();
        var intake = gateway.Services.GetRequiredService<IGrainFactory>().NewsImport(new(centre));
        var taken = await intake.ImportItem(
            new(new("src-equalposts00"), [$"guid:{centre}"], new("nb", title, body), null, null, false),
            CancellationToken.None
        );
        Assert.Equal(TakenAs.New, taken);
        return centre;
    }

    private async Task<string[]> ReadBylines(string address, string title)
    {
        var page = await new AgendaOutputs(gateway).ReadPage(address);
        var teasers = page.QuerySelectorAll(".teaser").Where(it => it.QuerySelector("h2")!.TextContent == title);
        return [.. teasers.Select(it => it.QuerySelector(".small")!.TextContent)];
    }
}
