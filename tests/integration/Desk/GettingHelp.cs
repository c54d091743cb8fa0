using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

[Collection("desk")]
public class GettingHelp(RunningGateway gateway)
{
    [Theory]
    [InlineData("Bokmål")]
    [InlineData("Nynorsk")]
    public async Task leads_from_each_page_to_the_part_about_it(string language)
    {
        using var leader = await Visitor.For(gateway, await gateway.Centre(), "leader");
        if (language == "Nynorsk")
        {
            await leader.Follow(language);
        }

        var menu = leader
            .Page.QuerySelectorAll("header nav li:not(.overflow) > a")
            .Where(it => it.TextContent != "Hjelp")
            .ToArray();
        Assert.Equal(11, menu.Length);
        foreach (var entry in menu)
        {
            await leader.Open(entry.GetAttribute("href")!);
            var address = leader
                .Page.QuerySelectorAll("header nav a")
                .Single(it => it.TextContent == "Hjelp")
                .GetAttribute("href")!;
            await leader.Open(address);

            var part = leader.Page.GetElementById(address.Split('#')[1]);
            Assert.Equal(entry.TextContent, part!.QuerySelector("h2")!.TextContent);
            Assert.NotEmpty(part.QuerySelectorAll("h3 + ul > li"));
            Assert.Equal(
                "Hjelp",
                leader.Page.QuerySelector(part.QuerySelector("h2 + p > a")!.GetAttribute("href")!)!.TextContent
            );
        }
    }

    [Fact]
    public async Task lists_every_topic_at_the_top()
    {
        using var leader = await Visitor.For(gateway, await gateway.Centre(), "leader");

        await leader.Follow("Hjelp");

        var links = leader.Page.QuerySelectorAll("main li li > a[href^='#']");
        Assert.Contains(links, it => it.TextContent == "Vite hvor lenge navnene blir lagret");
        Assert.Equal(
            leader.Page.QuerySelectorAll("section h3"),
            links.Select(it => leader.Page.GetElementById(it.GetAttribute("href")![1..]))
        );
    }

    [Fact]
    public async Task leaves_out_what_an_organisation_that_is_no_centre_cannot_do()
    {
        var member = await gateway.Member();
        using var partner = await Visitor.For(gateway, member, "reader");

        await partner.Follow("Hjelp");

        Assert.Equal(
            ["oppgaver", "saker", "aktiviteter", "nettverk", "svar", "kolleger", "meg"],
            partner.Page.QuerySelectorAll("section").Select(it => it.Id)
        );
    }
}
