namespace NetworkBackend.Tests.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class GettingHelp(RunningGateway gateway)
{
    [Theory]
    [InlineData("Bokmål")]
    [InlineData("Nynorsk")]
    public async Task each_desk_page_links_to_its_own_help_section(string language)
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        if (language == "Nynorsk")
        {
            await leader.Follow(language);
        }

        var menu = leader
            .Page.QuerySelectorAll("header nav li:not(.overflow) > a, header .me li:first-child > a")
            .Where(it => it.TextContent != "Hjelp")
            .ToList();
        Assert.Equal(8, menu.Count);
        foreach (var entry in menu.ToArray())
        {
            await leader.Open(entry.GetAttribute("href")!);
            menu.AddRange(leader.Page.QuerySelectorAll(".subpages a:not([href$='/evaluer'], [href$='/hjelpeord'])"));
        }

        Assert.Equal(14, menu.Count);
        foreach (var entry in menu)
        {
            await leader.Open(entry.GetAttribute("href")!);
            var address = leader
                .Page.QuerySelectorAll("header nav > ul > li > a")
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
    public async Task a_page_without_topics_of_its_own_links_to_the_help_of_its_section()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Det som skjer");
        await leader.Follow("La brukere evaluere en tjeneste");

        var help = leader.Page.QuerySelectorAll("header nav > ul > li > a").Single(it => it.TextContent == "Hjelp");

        Assert.Equal($"/desk/{centre}/hjelp#aktiviteter", help.GetAttribute("href"));
    }

    [Fact]
    public async Task the_help_words_are_linked_from_the_networks_for_editors_only()
    {
        const string Link = "Ord som gir hjelp i søket";
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);
        using var reader = await Visitor.SignInAt(gateway, centre, "reader");

        await editor.Follow("Senteret");
        editor.ShowsNo(Link);
        await editor.Follow("Nettverk");
        editor.Shows(Link);
        await reader.Follow("Nettverk");
        reader.ShowsNo(Link);
    }

    [Fact]
    public async Task the_help_page_lists_every_topic_in_its_table_of_contents()
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");

        await leader.Follow("Hjelp");

        var links = leader.Page.QuerySelectorAll("main li li > a[href^='#']");
        Assert.Contains(links, it => it.TextContent == "Vite hvor lenge navnene blir lagret");
        Assert.Equal(
            leader.Page.QuerySelectorAll("section h3"),
            links.Select(it => leader.Page.GetElementById(it.GetAttribute("href")![1..]))
        );
    }

    [Fact]
    public async Task a_member_organisations_help_omits_the_sections_for_centres()
    {
        var member = await gateway.CreateMember();
        using var partner = await Visitor.SignInAt(gateway, member, "reader");

        await partner.Follow("Hjelp");

        Assert.Equal(
            ["oppgaver", "saker", "aktiviteter", "nettverk", "svar", "kolleger", "meg"],
            partner.Page.QuerySelectorAll("section").Select(it => it.Id)
        );
    }
}
