using System.Collections.Immutable;

namespace NetworkBackend.Web.Networks;

/// <summary>A network's page numbers its goals, and a pasted list brings numbers or bullets of its own.</summary>
internal static class NumberedGoals
{
    /// <summary>Only labels that every goal has are left out, because a goal may begin with "1. linje".</summary>
    public static ImmutableArray<string> WithoutLabels(ImmutableArray<string> goals)
    {
        ImmutableArray<string> texts = [.. goals.Select((goal, index) => AfterLabel(goal, index + 1)).OfType<string>()];
        return goals.Length > 1 && texts.Length == goals.Length ? texts : goals;
    }

    private static string? AfterLabel(string goal, int number)
    {
        string[] labels = [$"{number}.", $"{number})", "-", "–", "*", "•", "·"];
        var parts = goal.Split([' ', '\t', '\u00a0'], 2, StringSplitOptions.TrimEntries);
        return parts is [var label, var text] && labels.Contains(label) ? text : null;
    }
}
