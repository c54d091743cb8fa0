using NetworkBackend.Files;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>
/// The kinds of text in a file, as in <see cref="FileText"/>. Each value is the character that stands for it between
/// the processes.
/// </summary>
internal enum FileTextKind
{
    Searched = 's',
    Unsearched = 'u',
    Author = 'a',
    Title = 't',
}

/// <summary>
/// What the reading process writes to the server, as it goes: text, in which a control character and a letter announce
/// another kind. It ends anywhere if the process is stopped, and what came before counts.
/// </summary>
internal sealed class FileTextOutput(TextWriter output)
{
    /// <summary>The most characters of the output. Each kind's limit includes the announcements.</summary>
    public const int MaxLength = 2 * (FileText.Longest + MaxPropertiesLength);

    private const char Announcement = '\u0001';
    private const int AnnouncementLength = 2;
    private const int MaxPropertiesLength = 2000;

    private readonly HashSet<(FileTextKind Kind, string Text)> _properties = [];
    private readonly Dictionary<FileTextKind, int> _left = new()
    {
        [FileTextKind.Searched] = FileText.Longest,
        [FileTextKind.Unsearched] = FileText.Longest,
        [FileTextKind.Author] = MaxPropertiesLength,
        [FileTextKind.Title] = MaxPropertiesLength,
    };

    private FileTextKind _current = FileTextKind.Searched;
    private bool _hasMissed;
    private bool _hasText;

    /// <summary>
    /// True if the file has a picture of any size. Without text beside it, that is what the file says.
    /// </summary>
    public bool HasPicture { get; set; }

    /// <summary>False if readers can see something that was not read.</summary>
    public bool IsComplete => !_hasMissed && (_hasText || !HasPicture);

    /// <summary>True when more text would be of no use.</summary>
    public bool IsFull => _hasMissed && _left[FileTextKind.Searched] <= 0;

    /// <summary>Reads the output of a process.</summary>
    /// <param name="written">All that it wrote.</param>
    /// <param name="isWhole">True if it said that it has read everything.</param>
    public static FileText Parse(string written, bool isWhole)
    {
        var parts = $"{(char)FileTextKind.Searched}{written}"
            .Split(Announcement)
            .Where(it => it.Length > 0)
            .ToLookup(it => (FileTextKind)it[0], it => it[1..]);
        string All(FileTextKind kind) => string.Concat(parts[kind]);
        string Listed(FileTextKind kind) =>
            string.Join(", ", All(kind).Split('\n', StringSplitOptions.RemoveEmptyEntries));

        var text = All(FileTextKind.Searched);
        var unsearched = All(FileTextKind.Unsearched);
        var reading = (isWhole, HasText: !string.IsNullOrWhiteSpace(text)) switch
        {
            (true, true) => FileReading.Everything,
            (false, true) => FileReading.Beginning,
            (true, false) when !string.IsNullOrWhiteSpace(unsearched) => FileReading.Everything,
            _ => FileReading.Nothing,
        };
        return new(text, reading)
        {
            Unsearched = unsearched,
            Authors = Listed(FileTextKind.Author),
            Title = Listed(FileTextKind.Title),
        };
    }

    public void Write(FileTextKind kind, string text)
    {
        var room = _left[kind] - (kind == _current ? 0 : AnnouncementLength);
        var kept = Truncate(text.Replace('\0', ' ').Replace(Announcement, ' '), Math.Max(0, room));
        _hasMissed |= kept.Length < text.Length;
        _hasText |= kind == FileTextKind.Searched && !string.IsNullOrWhiteSpace(kept);
        _left[kind] = kept.Length < text.Length ? 0 : _left[kind];
        if (kept.Length == 0)
        {
            return;
        }

        if (kind != _current)
        {
            output.Write([Announcement, (char)kind]);
            _current = kind;
        }

        output.Write(kept);
        _left[kind] = Math.Min(_left[kind], room - kept.Length);
    }

    /// <summary>Writes a text of its own, unless it is empty.</summary>
    public void WriteLine(FileTextKind kind, string? text)
    {
        if (!string.IsNullOrWhiteSpace(text))
        {
            Write(kind, $"{text}\n");
        }
    }

    /// <summary>Writes an author or a title once: to be shown, and to be checked like all other text.</summary>
    public void WriteDocumentProperty(FileTextKind kind, string? text)
    {
        var line = string.Join(' ', (text ?? "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (line.Length > 0 && _properties.Add((kind, line)))
        {
            WriteLine(kind, line);
            WriteLine(FileTextKind.Unsearched, line);
        }
    }

    /// <summary>Notes that readers can see something that is not read, such as a scanned page.</summary>
    public void MarkIncomplete() => _hasMissed = true;

    public void Flush() => output.Flush();

    /// <summary>Never within a character of two code units, which no database stores.</summary>
    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength
            ? text
            : text[..(maxLength > 0 && char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength)];
}
