using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Remembers the lines that stand above the current rows, such as "Tilbud i Gjøvik". They apply until other lines
/// follow those rows.
/// </summary>
internal sealed class SectionHeadings
{
    private const int MostLines = 5;
    private const int LongestLine = 200;

    private string[] lines = [];
    private bool hasRows;

    /// <summary>The lines, the nearest first.</summary>
    public string CurrentLines { get; private set; } = "";

    public void MarkSectionHasRows() => hasRows = true;

    public void AddHeading(string text)
    {
        // "Partallsuker" divides a section, and does not end it.
        var isNew = hasRows && ParsedSchedule.FindRhythmPhrase(text) is null && !ParsedSchedule.MentionsEveryWeek(text);
        lines = [text[..Math.Min(text.Length, LongestLine)], .. lines.Take(isNew ? 0 : MostLines - 1)];
        CurrentLines = string.Join('\n', lines);
        hasRows = false;
    }
}
