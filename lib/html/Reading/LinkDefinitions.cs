using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Distinguishes Markdown's link definitions, which are not rendered, from text that only looks like one:
/// <c>[Påmelding]: https://…</c> is text unless a link in the text refers to it.
/// </summary>
internal sealed partial class LinkDefinitions(string text)
{
    private Dictionary<string, int>? _names;

    /// <summary>True for a line that Markdown would parse as a definition, but that is text.</summary>
    public bool IsTextResemblingDefinition(string line) =>
        DefinitionPattern().Match(line) is { Success: true } match
        && (!match.Groups["address"].Success || BracketedNameCounts.GetValueOrDefault(match.Groups["name"].Value) < 2);

    private Dictionary<string, int> BracketedNameCounts =>
        _names ??= BracketedNamePattern()
            .Matches(text)
            .GroupBy(it => it.Groups["name"].Value, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(it => it.Key, it => it.Count(), StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"^\s{0,3}\[(?<name>[^\[\]]{1,200})(?<!\\)\]:\s*(?<address><?(?:https?:|mailto:|tel:|sms:|www\.|/|\#))?",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex DefinitionPattern();

    [GeneratedRegex(@"\[(?<name>[^\[\]]{1,200})\]", RegexOptions.ExplicitCapture)]
    private static partial Regex BracketedNamePattern();
}
