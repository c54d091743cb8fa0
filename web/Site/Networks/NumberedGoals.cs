using NetworkBackend.Html.Reading;

namespace NetworkBackend.Web.Networks;

/// <summary>A network's page numbers its goals, and a pasted list brings numbers or bullets of its own.</summary>
internal static class NumberedGoals
{
    /// <summary>A first line such as "Vi skal:", which is no goal; null if there is none.</summary>
    public static string? FindIntroductionLine(ImmutableArray<string> lines) =>
        lines is [[.., ':'] first, _, ..] && TextAfterListMarker(first, 1) is null ? first : null;

    /// <summary>Only labels that every goal has are left out, because a goal may begin with "1. linje".</summary>
    public static ImmutableArray<string> WithoutNumbersOrBullets(ImmutableArray<string> lines)
    {
        var goals = FindIntroductionLine(lines) is null ? lines : lines[1..];
        ImmutableArray<string> texts =
        [
            .. goals.Select((goal, index) => TextAfterListMarker(goal, index + 1)).OfType<string>(),
        ];
        return goals.Length > 1 && texts.Length == goals.Length ? texts : goals;
    }

    private static string? TextAfterListMarker(string goal, int number)
    {
        var letter = (char)('a' + number - 1);
        string[] labels = [$"{number}.", $"{number})", $"{letter}.", $"{letter})"];
        var parts = goal.Split([' ', '\t', '\u00a0'], 2, StringSplitOptions.TrimEntries);
        var isNumbered = parts.Length == 2 && labels.Contains(parts[0], StringComparer.OrdinalIgnoreCase);
        return isNumbered ? parts[1] : ListMarker.TextAfterBullet(goal);
    }
}
