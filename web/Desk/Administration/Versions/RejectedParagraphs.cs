namespace NetworkBackend.Web.Desk.Versions;

/// <summary>The paragraphs that only the rejected side of a conflict has. A paragraph is one line.</summary>
internal static class RejectedParagraphs
{
    /// <summary>Removes them from a text. One that the writer has reworded stays, because they mean to keep it.</summary>
    /// <param name="edited">The text that had both sides, after the writer's edits.</param>
    /// <param name="chosen">The whole text with the chosen side alone.</param>
    /// <param name="rejected">The whole text with the other side alone.</param>
    public static string RemoveFrom(string edited, string chosen, string rejected)
    {
        var unwanted = ParagraphsOf(rejected).Except(ParagraphsOf(chosen)).ToHashSet();
        List<string> kept = [];
        var followsRemoval = false;
        foreach (var line in edited.Split('\n'))
        {
            var isSecondBlankLine = line.Length == 0 && kept is [] or [.., ""];
            var isRemoved = unwanted.Contains(line.Trim()) || (followsRemoval && isSecondBlankLine);
            if (!isRemoved)
            {
                kept.Add(line);
            }

            followsRemoval = isRemoved;
        }

        return string.Join('\n', kept).TrimEnd('\n');
    }

    private static string[] ParagraphsOf(string text) =>
        text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
