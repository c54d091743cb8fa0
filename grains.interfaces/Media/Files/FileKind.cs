namespace NetworkBackend.Files;

/// <summary>A type of file that centres can share.</summary>
/// <param name="Ending">The ending of its name, with the dot.</param>
/// <param name="Name">What people call it.</param>
/// <param name="Beginning">The bytes that every such file begins with.</param>
public sealed record FileKind(string Ending, string MediaType, string Name, ImmutableArray<byte> Beginning)
{
    /// <summary>The number of bytes to look at. Some programs write others before the beginning of a PDF.</summary>
    public const int Looked = 1024;

    private const string Office = "application/vnd.openxmlformats-officedocument";
    private const string OpenDocument = "application/vnd.oasis.opendocument";

    private static readonly ImmutableArray<byte> zip = [0x50, 0x4B, 0x03, 0x04];

    /// <summary>All of them. None can run a program in a browser.</summary>
    public static ImmutableArray<FileKind> All { get; } =
    [
        new(".pdf", "application/pdf", "PDF", [.. "%PDF-"u8]),
        new(".docx", $"{Office}.wordprocessingml.document", "Word", zip),
        new(".pptx", $"{Office}.presentationml.presentation", "PowerPoint", zip),
        new(".xlsx", $"{Office}.spreadsheetml.sheet", "Excel", zip),
        new(".odt", $"{OpenDocument}.text", "OpenDocument", zip),
        new(".odp", $"{OpenDocument}.presentation", "OpenDocument", zip),
        new(".ods", $"{OpenDocument}.spreadsheet", "OpenDocument", zip),
        new(".epub", "application/epub+zip", "EPUB", zip),
    ];

    /// <summary>True for the types that are stored without the names of their authors.</summary>
    public bool IsOffice =>
        MediaType.StartsWith(Office, StringComparison.Ordinal)
        || MediaType.StartsWith(OpenDocument, StringComparison.Ordinal);

    /// <summary>The type that a file name says; null for another one.</summary>
    public static FileKind? Of(string name) =>
        All.FirstOrDefault(it => name.EndsWith(it.Ending, StringComparison.OrdinalIgnoreCase));

    /// <summary>What people call a media type.</summary>
    public static string NameOf(string mediaType) => All.FirstOrDefault(it => it.MediaType == mediaType)?.Name ?? "";

    /// <summary>True if a file begins as files of this type do.</summary>
    /// <param name="beginning">Its first bytes, at least <see cref="Looked"/> if it has as many.</param>
    public bool Fits(ReadOnlySpan<byte> beginning) =>
        MediaType == "application/pdf"
            ? beginning[..Math.Min(Looked, beginning.Length)].IndexOf(Beginning.AsSpan()) >= 0
                && !LooksLikeWebPage(beginning)
            : beginning.StartsWith(Beginning.AsSpan());

    /// <summary>True for a web page, which could also have the beginning of a PDF in it.</summary>
    private static bool LooksLikeWebPage(ReadOnlySpan<byte> beginning) =>
        beginning.TrimStart(" \t\r\n\uFEFF"u8).StartsWith("<"u8);
}
