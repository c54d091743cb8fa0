using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>Reads the style sheets on the clipboard. Apple's programs and Excel format text only there.</summary>
internal static partial class ClassStyles
{
    /// <summary>The rules that stand in no other rule.</summary>
    public static IEnumerable<(string Selectors, string Declarations)> ReadRules(IDocument document) =>
        document.QuerySelectorAll("style").SelectMany(it => ReadRules(it.TextContent));

    /// <summary>The elements that are hidden text in Word, by their own style or by a named one.</summary>
    public static IElement[] FindHiddenByWord(IElement body)
    {
        var selectors = ReadRules(body.Owner!)
            .Where(it => IsHiddenByWord(it.Declarations) == true)
            .SelectMany(it => it.Selectors.Split(',', StringSplitOptions.TrimEntries))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        return
        [
            .. body.QuerySelectorAll("*").Where(it => IsHiddenByWord(it.GetAttribute("style")) ?? HasHidingStyle(it)),
        ];

        bool HasHidingStyle(IElement element) =>
            selectors.Contains(element.LocalName) || ClassSelectorsOf(element).Any(selectors.Contains);
    }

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
            var added = ClassSelectorsOf(element)
                .SelectMany(it => sheet.GetValueOrDefault(it, []))
                .ExceptBy(ReadEmphasis(own).Keys, it => it.Key);
            element.SetAttribute("style", string.Join(';', added.Select(it => it.Value).Prepend(own)));
        }
    }

    private static IEnumerable<(string Selectors, string Declarations)> ReadRules(string sheet)
    {
        var depth = 0;
        foreach (var rule in CommentPattern().Replace(sheet, "").Split('}'))
        {
            var parts = rule.Split('{');
            if (depth == 0 && parts is [var selectors, var declarations])
            {
                yield return (selectors, declarations);
            }

            var opened = parts.Length - 1;
            depth = Math.Max(0, depth + opened - 1);
        }
    }

    private static IEnumerable<string> ClassSelectorsOf(IElement element) =>
        element.ClassList.SelectMany(it => new[] { $"{element.LocalName}.{it}", $".{it}" });

    /// <summary>Null if the declarations do not say.</summary>
    private static bool? IsHiddenByWord(string? declarations)
    {
        var match = HidingPattern().Match(declarations ?? "");
        return match.Success ? match.Groups["all"].Success : null;
    }

    /// <summary>The last declaration of each property.</summary>
    private static Dictionary<string, string> ReadEmphasis(string declarations) =>
        EmphasisPattern()
            .Matches(declarations.ToLowerInvariant())
            .GroupBy(it => it.Groups["property"].Value)
            .ToDictionary(it => it.Key, it => it.Last().Value);

    [GeneratedRegex(@"(?<![\w-])(?<property>text-decoration|font-weight|font-style)(?:-line)?\s*:[^;]{1,60}")]
    private static partial Regex EmphasisPattern();

    [GeneratedRegex(@"mso-hide\s*:\s*(?:(?<all>all)|none)", RegexOptions.IgnoreCase)]
    private static partial Regex HidingPattern();

    [GeneratedRegex(@"<!--|-->|/\*[^*]*\*/")]
    private static partial Regex CommentPattern();
}
