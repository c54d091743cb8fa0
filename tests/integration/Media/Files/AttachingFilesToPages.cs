using System.Text;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Files;

/// <summary>Pages of the site have files, too, such as statutes and forms.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class AttachingFilesToPages(RunningGateway gateway)
{
    [Fact]
    public async Task a_file_is_public_only_while_attached_to_the_page()
    {
        var (centre, page) = (await Coordinator(), gateway.UniqueName("vedtekter"));
        using var editor = await Visitor.SignInAt(gateway, centre);
        await editor.Open($"/desk/{centre}/sider/ny");
        await editor.Press(
            "Publiser",
            ("tittel-side", page),
            ("tekst-side", "Les dem."),
            ("fil", File([.. "<html>"u8], "a.pdf"))
        );
        editor.Shows("noe annet enn navnet sier");
        Assert.Equal("Les dem.", editor.Page.QuerySelector("textarea")!.TextContent.Trim());
        await editor.Press("Publiser", ("fil", File(Papers.Pdf("Ring Kari på 912 34 567."), "vedtekter.pdf")));
        Assert.Equal("912 34 567", editor.Page.QuerySelector("mark")!.TextContent);
        Assert.Equal(404, (await gateway.Public.Get($"/v1/pages/{page}")).Status);

        await editor.Press("Dette kan stå, publiser");

        Assert.Equal($"/sider/{page}", editor.Address);
        editor.Shows("vedtekter.pdf PDF, 0,1 MB");
        var url = editor.Page.QuerySelector(".files a")!.GetAttribute("href")!;
        await gateway.Public.Get(url).IsStatus(200);

        var newer = Papers.Pdf("Nye vedtekter om myrull");
        await editor.Open($"/desk/{centre}/sider/{page}");
        await editor.Press(
            "Publiser",
            ($"fil-ny-{editor.Page.QuerySelector("[name=fil-id]")!.GetAttribute("value")}", File(newer, "nye.pdf"))
        );
        Assert.Equal(newer, (await gateway.Public.Get(url)).IsStatus(200).Body);
        Assert.Equal(404, (await gateway.Public.Get($"{url}?versjon=1")).Status);
        await editor.Open($"/desk/{centre}{url}?versjon=1");
        Assert.Equal(200, editor.Status);
        Assert.Equal(
            (await gateway.Public.Get($"/v1/pages/{page}")).Text("id"),
            Assert.Single((await gateway.Public.Get("/v1/search?q=myrull")).Items).GetProperty("id").GetString()
        );

        await editor.Open($"/desk/{centre}/sider/{page}");
        await editor.Press(
            "Publiser",
            ("uten-fil", new[] { editor.Page.QuerySelector("[name=uten-fil]")!.GetAttribute("value")! })
        );
        Assert.Null(editor.Page.QuerySelector(".files"));
        await gateway.Public.Get(url).IsProblem(404, "file.not_found");
    }

    [Fact]
    public async Task files_attached_concurrently_by_two_colleagues_are_both_kept()
    {
        var (centre, page) = (await Coordinator(), gateway.UniqueName("skjema"));
        using var one = await Visitor.SignInAt(gateway, centre);
        using var other = await Visitor.SignInAt(gateway, centre);
        await one.Open($"/desk/{centre}/sider/ny");
        await one.Press("Publiser", ("tittel-side", page), ("tekst-side", "Skjema."));
        await one.Open($"/desk/{centre}/sider/{page}");
        await other.Open($"/desk/{centre}/sider/{page}");

        await one.Press("Publiser", ("fil", File(Papers.Pdf("En"), "en.pdf")));
        await other.Press("Publiser", ("fil", File(Papers.Pdf("To"), "to.pdf")));

        Assert.Equal(
            ["en.pdf", "to.pdf"],
            other.Page.QuerySelectorAll(".files a").Select(it => it.TextContent).Order()
        );
    }

    [Fact]
    public async Task a_page_accepts_only_the_callers_files_and_erases_the_files_that_it_drops()
    {
        var (centre, page) = (await Coordinator(), $"/v1/pages/{gateway.UniqueName("side")}");
        var (editor, stranger) = (
            await gateway.IssueKeyFor(centre, "editor"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor")
        );
        var file = await Upload(centre, "a.pdf");
        var newer = await Upload(centre, "b.pdf", $"&replaces={file}");
        object Said(params string[] files) => new { texts = ExampleItems.InBokmal("Side", "Tekst."), files };
        var foreign = await Upload(await gateway.CreateCentre(), "c.pdf");
        await editor.Put(page, Said(foreign), ("If-None-Match", "*")).IsProblem(422, "page.no_such_file");
        await editor.Put(page, Said(file, newer), ("If-None-Match", "*")).IsProblem(422, "page.file_twice");
        await stranger.Put(page, Said(), ("If-None-Match", "*")).IsProblem(403, "page.not_editor");

        await editor.Put(page, Said(file), ("If-None-Match", "*")).IsStatus(201);
        await editor.Put(page, new { texts = ExampleItems.InBokmal("Side", "Ny.") }, IfMatch.Any).IsStatus(200);
        var current = await gateway.Public.Get(page).IsStatus(200);
        Assert.Equal([file], current.Json.GetProperty("files").EnumerateArray().Select(it => it.GetString()));
        Assert.Contains(
            $"\"files\":[\"{file}\"]",
            Encoding.UTF8.GetString((await gateway.Public.Get("/v1/pages?limit=100")).Body),
            StringComparison.Ordinal
        );
        await gateway.Operator.Delete($"/v1/files/{file}").IsProblem(409, "file.is_shown");

        await editor.Put(page, Said(newer), ("If-Match", current.Tag!)).IsStatus(200);
        Assert.Equal(404, (await editor.Get($"/v1/files/{file}")).Status);
        await gateway.Public.Get($"/v1/files/{newer}").IsStatus(200);
        Assert.Equal(204, (await editor.Delete(page)).Status);
        Assert.Equal(404, (await editor.Get($"/v1/files/{newer}")).Status);
    }

    private static NamedFile File(byte[] content, string name) => new(content, name);

    /// <summary>A centre that coordinates a national network, so that it writes the site's pages.</summary>
    private async Task<string> Coordinator()
    {
        var (centre, national) = (await gateway.CreateCentre(), gateway.UniqueName("nasjonalt"));
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}",
                new { kind = "national", name = national },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}/members:sync",
                new { members = new[] { new { member = centre, role = "coordinator" } } }
            )
            .IsStatus(200);
        return centre;
    }

    private async Task<string> Upload(string centre, string name, string more = "") =>
        (
            await gateway.Operator.Send(
                "POST",
                $"/v1/files?owner={centre}&name={name}{more}",
                new ByteArrayContent(Papers.Pdf(name)) { Headers = { ContentType = new("application/pdf") } }
            )
        )
            .IsStatus(201)
            .Text("id");
}
