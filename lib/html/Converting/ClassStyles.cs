using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>Reads the style sheets on the clipboard. Apple's programs and Excel format text only there.</summary>
internal static partial class ClassStyles
{
    /// <summary>The rules that stand in no other rule.</summary>
    public static IEnumerable<(string Selectors, string Declarations)> ReadRules(IDocument document) =>
        from sheet in document.QuerySelectorAll("style")
        from rule in CommentPattern().Replace(sheet.TextContent, "").Split('}')
        let parts = rule.Split('{')
        where parts.Length == 2
        select (parts[0], parts[1]);

    /// <summary>Gives elements the emphasis of their classes, unless their own styles say otherwise.</summary>
    public static void CopyEmphasisOntoElements(IElement body)
    {
        Dictionary<string, Dictionary<string, string>> sheet = [];
        foreach (var (selectors, declarations) in ReadRules(body.Owner!))
        {
            var emphasis = ReadEmphasis(declarations);
            foreach (var selector in selectors.Split(',', StringSplitOptions.TrimEntries))
            {
                sheet[selector] = emphasis.UnionBy(sheet.GetValueOrDefault(selector, []), it => it.Key).ToDictionary();
            }
        }

        foreach (var element in body.QuerySelectorAll("[class]"))
        {
            var own = element.GetAttribute("style") ?? "";
            var added = element
                .ClassList.SelectMany(it => new[] { $"{element.LocalName}.{it}", $".{it}" })
                .SelectMany(it => sheet.GetValueOrDefault(it, []))
                .ExceptBy(ReadEmphasis(own).Keys, it => it.Key);
            element.SetAttribute("style", string.Join(';', added.Select(it => it.Value).Prepend(own)));
        }
    }

    /// <summary>The last declaration of each property.</summary>
    private static Dictionary<string, string> ReadEmphasis(string declarations) =>
        EmphasisPattern()
            .Matches(declarations.ToLowerInvariant())
            .GroupBy(it => it.Groups["property"].Value)
            .ToDictionary(it => it.Key, it => it.Last().Value);

    [GeneratedRegex(@"(?<![\w-])(?<property>text-decoration|font-weight|font-style)(?:-line)?\s*:[^;]{1,60}")]
    private static partial Regex EmphasisPattern();

    [GeneratedRegex(@"<!--|-->|/\*[^*]*\*/")]
    private static partial Regex CommentPattern();
}
