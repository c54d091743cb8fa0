using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>Remembers the lines that stand above the current rows, such as "Tilbud i Gjøvik". They apply until other lines follow those rows.</summary>
internal sealed class SectionHeadings
{
    private const int MostLines = 5;
    private const int LongestLine = 200;

    private string[] lines = [];
    private bool hasRows;

    /// <summary>The lines, the nearest first.</summary>
    public string Current { get; private set; } = "";

    public void NoteRow() => hasRows = true;

    public void Note(string text)
    {
        // "Partallsuker" divides a section, and does not end it.
        var isNew = hasRows && WhenInWords.RhythmIn(text) is null && !WhenInWords.SaysEveryWeek(text);
        lines = [text[..Math.Min(text.Length, LongestLine)], .. lines.Take(isNew ? 0 : MostLines - 1)];
        Current = string.Join('\n', lines);
        hasRows = false;
    }
}
