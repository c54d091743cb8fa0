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
        foreach (var rule in document.QuerySelectorAll("style").SelectMany(it => it.TextContent.Split('}')))
        {
            if (rule.Split('{') is [var selectors, var declarations])
            {
                Read(selectors, declarations);
            }
        }
    }

    /// <summary>The name of the counter style in CSS; null if the element has none of its own.</summary>
    public string? Of(IElement element)
    {
        var name = element.LocalName;
        var selectors = element.ClassList.SelectMany(it => new[] { $"{name}.{it}", $".{it}" }).Append(name);
        return Declared(element.GetAttribute("style") ?? "")
            ?? selectors.Select(it => _styleOfSelector.GetValueOrDefault(it)).FirstOrDefault(it => it is not null)
            ?? OfType(element.GetAttribute("type"));
    }

    /// <summary>Word's pattern of a label, such as "%1.%2)", with the counters of the levels; null if there is none.</summary>
    public string? PatternOf(IElement item) =>
        item.GetAttribute("data-leveltext")
        ?? _patternOfWordLevel.GetValueOrDefault(WordLevelIn(item.GetAttribute("style") ?? ""));

    private void Read(string selectors, string declarations)
    {
        var level = WordLevelIn(selectors);
        var pattern = LevelText().Match(declarations);
        if (level.Length > 0 && pattern.Success)
        {
            _patternOfWordLevel[level] = pattern.Groups[1].Value.Replace("\\", "", StringComparison.Ordinal);
        }

        if (Declared(declarations) is { } style)
        {
            foreach (var selector in selectors.Split(',', StringSplitOptions.TrimEntries))
            {
                _styleOfSelector[selector] = style;
            }
        }
    }

    private static string WordLevelIn(string css) => WordLevel().Match(css).Value.Replace(':', ' ');

    private static string? Declared(string declarations)
    {
        var declared = ListStyle().Matches(declarations).LastOrDefault()?.Groups[1].Value ?? "";
        var words = declared.ToLowerInvariant().Split([' ', '\t', '\n', '!']);
        return words.FirstOrDefault(it => CounterStyle.Format(1, it) is not null)
            ?? words.FirstOrDefault(it => it is "none" or "disc" or "circle" or "square");
    }

    private static string? OfType(string? type) =>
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
    private static partial Regex ListStyle();

    [GeneratedRegex(@"\bl[0-9]+[: ]level[1-9]")]
    private static partial Regex WordLevel();

    [GeneratedRegex("""mso-level-text:\s*"?([^";]{1,60})""")]
    private static partial Regex LevelText();
}
