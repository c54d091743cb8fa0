using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.WordPress;

public sealed class NamingMenus : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("export-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void the_import_report_lists_the_entries_of_each_skipped_menu()
    {
        const string Menu = """<category domain="nav_menu" nicename="x"><![CDATA[Hovedmeny]]></category>""";
        WordPressFile site = new("gammel.example");
        var page = site.Add("Om oss", "Tekst.", "om-oss", type: "page");
        site.Add(
            "",
            "",
            "a",
            type: "nav_menu_item",
            more: Menu + WordPressFile.Field("_menu_item_object_id", $"{page}")
        );
        site.Add("Facebook", "", "b", type: "nav_menu_item", more: Menu);
        site.Add(
            "Topp",
            "<!-- wp:navigation-link {\"label\":\"Kurs \\u0026 fest\",\"url\":\"/kurs\"} /-->",
            "c",
            type: "wp_navigation"
        );
        var export = WordPressExport.Read(site.Save(_folder));
        SkippedItems skipped = new();

        SiteMenus.ReportSkipped(export, skipped);

        Assert.Equal<string>(
            [
                "menu 'Hovedmeny': menus are not taken; it had Om oss, Facebook",
                "menu 'Topp': menus are not taken; it had Kurs & fest",
            ],
            skipped.ReportLines(new(export, null))
        );
    }
}
