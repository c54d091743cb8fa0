using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Remembers the lines that stand above the current rows, such as "Tilbud i Gjøvik". They apply until other lines
/// follow those rows.
/// </summary>
internal sealed class SectionHeadings
{
    private const int MaxLines = 5;
    private const int MaxLineLength = 200;

    private string[] _lines = [];
    private bool _hasRows;

    /// <summary>The lines, the nearest first.</summary>
    public string CurrentLines { get; private set; } = "";

    public void MarkSectionHasRows() => _hasRows = true;

    public void AddHeading(string text)
    {
        // "Partallsuker" divides a section, and does not end it.
        var isNew =
            _hasRows && ParsedSchedule.FindRhythmPhrase(text) is null && !ParsedSchedule.MentionsEveryWeek(text);
        _lines = [text[..Math.Min(text.Length, MaxLineLength)], .. _lines.Take(isNew ? 0 : MaxLines - 1)];
        CurrentLines = string.Join('\n', _lines);
        _hasRows = false;
    }
}
