using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Html.Converting.Tables;

/// <summary>Recognises tables that only arrange a page or a newsletter. In doubt, a table has data.</summary>
internal static partial class LayoutTables
{
    public static bool IsLayout(IHtmlTableElement table)
    {
        var cells = table.Rows.SelectMany(it => it.Cells).ToList();
        if (table.GetAttribute("role") is "presentation" or "none" || cells.Count < 2 || !HasText(table))
        {
            return true;
        }

        var isFromEditor = table.Closest("[data-part]") is not null;
        var hasBorder = table.GetAttribute("border") is not (null or "0");
        if (isFromEditor || hasBorder || table.Caption is not null || cells.Exists(IsHeaderOrRuled))
        {
            return false;
        }

        return CountRowsWithSeveralTexts(table) switch
        {
            0 => true,
            1 when table.Rows.Length == 1 => table.QuerySelector("table, h1, h2, h3, ul, ol, img") is not null,
            1 => table.QuerySelector("table, h1, h2") is not null,
            _ => false,
        };
    }

    public static int CountRowsWithSeveralTexts(IHtmlTableElement table) =>
        table.Rows.Count(row => row.Cells.Count(HasText) > 1);

    private static bool HasText(IElement element) => !string.IsNullOrWhiteSpace(element.TextContent);

    private static bool IsHeaderOrRuled(IElement cell) =>
        cell.LocalName == "th" || RulePattern().IsMatch(cell.GetAttribute("style") ?? "");

    [GeneratedRegex(@"border(?:-left|-right)?:(?!\s*0(?:px)?\s)[^;]{0,40}solid", RegexOptions.IgnoreCase)]
    private static partial Regex RulePattern();
}
