using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>The menus of a site, which are not imported: the site here has its own.</summary>
internal static partial class SiteMenus
{
    /// <summary>Names each menu with its entries, so that somebody can see what it led to.</summary>
    public static void ReportSkipped(WordPressExport export, SkippedItems skipped)
    {
        var titles = export
            .Items.Where(it => it.IsMarkedPublic)
            .ToDictionary(it => it.Id, it => ImportedSite.ToPlainText(it.TitleHtml));
        var older =
            from entry in export.Items
            where entry is { Type: "nav_menu_item", IsMarkedPublic: true }
            from menu in entry.Terms
            where menu.Taxonomy == "nav_menu"
            group titles[entry.Id] is { Length: > 0 } own
                ? own
                : titles.GetValueOrDefault(entry.MenuTargetId ?? 0) ?? "" by menu.NameHtml;
        foreach (var menu in older)
        {
            Add(menu.Key, menu);
        }

        foreach (var menu in export.Items.Where(it => it is { Type: "wp_navigation", IsMarkedPublic: true }))
        {
            Add(
                titles[menu.Id],
                LinkLabelPattern()
                    .Matches(menu.Content)
                    .Select(it => ImportedSite.ToPlainText(Regex.Unescape(it.Groups[1].Value)))
            );
        }

        void Add(string name, IEnumerable<string> entries) =>
            skipped.Add(
                "menu",
                name,
                $"menus are not taken; it had {string.Join(", ", entries.Where(it => it.Length > 0))}"
            );
    }

    /// <summary>The text of a link in a menu of the block editor.</summary>
    [GeneratedRegex(
        """
            "label"\s*:\s*"((?:[^"\\]|\\(?:["\\/bfnrt]|u[0-9a-f]{4}))*)"
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex LinkLabelPattern();
}
