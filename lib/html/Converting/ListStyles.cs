using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// How the lists of a copied document are numbered. Browsers say it on each element, and word processors in a style
/// sheet with simple selectors.
/// </summary>
internal sealed partial class ListStyles
{
    private readonly Dictionary<string, string> _styleOfSelector = [];
    private readonly Dictionary<string, string> _patternOfWordLevel = [];

    public ListStyles(IDocument document)
    {
        foreach (var (selectors, declarations) in ClassStyles.ReadRules(document))
        {
            ReadCssRule(selectors, declarations);
        }
    }

    /// <summary>The name of the counter style in CSS; null if the element has none of its own.</summary>
    public string? CounterStyleOf(IElement element)
    {
        var name = element.LocalName;
        var selectors = element.ClassList.SelectMany(it => new[] { $"{name}.{it}", $".{it}" }).Append(name);
        return DeclaredCounterStyle(element.GetAttribute("style") ?? "")
            ?? selectors.Select(it => _styleOfSelector.GetValueOrDefault(it)).FirstOrDefault(it => it is not null)
            ?? CounterStyleOfType(element.GetAttribute("type"));
    }

    /// <summary>
    /// Word's pattern of a label, such as "%1.%2)", with the counters of the levels; null if there is none.
    /// </summary>
    public string? LabelPatternOf(IElement item) =>
        item.GetAttribute("data-leveltext")
        ?? _patternOfWordLevel.GetValueOrDefault(WordListLevelKey(item.GetAttribute("style") ?? ""));

    private void ReadCssRule(string selectors, string declarations)
    {
        var level = WordListLevelKey(selectors);
        var pattern = LevelTextPattern().Match(declarations);
        if (level.Length > 0 && pattern.Success)
        {
            _patternOfWordLevel[level] = pattern.Groups[1].Value.Replace("\\", "", StringComparison.Ordinal);
        }

        if (DeclaredCounterStyle(declarations) is { } style)
        {
            foreach (var selector in selectors.Split(',', StringSplitOptions.TrimEntries))
            {
                _styleOfSelector[selector] = style;
            }
        }
    }

    private static string WordListLevelKey(string css) => WordLevelPattern().Match(css).Value.Replace(':', ' ');

    private static string? DeclaredCounterStyle(string declarations)
    {
        var declared = ListStylePattern().Matches(declarations).LastOrDefault()?.Groups[1].Value ?? "";
        var words = declared.ToLowerInvariant().Split([' ', '\t', '\n', '!']);
        return words.FirstOrDefault(it => CounterStyle.Format(1, it) is not null)
            ?? words.FirstOrDefault(it => it is "none" or "disc" or "circle" or "square");
    }

    private static string? CounterStyleOfType(string? type) =>
        type switch
        {
            "1" => "decimal",
            "a" => "lower-alpha",
            "A" => "upper-alpha",
            "i" => "lower-roman",
            "I" => "upper-roman",
            _ => null,
        };

    [GeneratedRegex(@"list-style(?:-type)?\s*:([^;]*)", RegexOptions.IgnoreCase)]
    private static partial Regex ListStylePattern();

    [GeneratedRegex(@"\bl[0-9]+[: ]level[1-9]")]
    private static partial Regex WordLevelPattern();

    [GeneratedRegex("""mso-level-text:\s*"?([^";]{1,60})""")]
    private static partial Regex LevelTextPattern();
}
