using NetworkBackend.Changes;
using NetworkBackend.Ids;

namespace NetworkBackend.Files;

/// <summary>
/// The id of one version of a file, e.g. <c>fil-3f9k…</c>. The id of the first version is the address of all of them.
/// </summary>
[GenerateSerializer, Immutable, Alias("file-id"), PrefixedFormat("fil")]
public readonly partial record struct FileId(string Value);

/// <summary>How much of a file's text could be read for the search and the check for personal data.</summary>
public enum FileReading
{
    /// <summary>Nothing: it has no text, is damaged or locked, or no reader was free.</summary>
    Nothing,

    /// <summary>A part: it is too long or damaged, or has pages that are pictures.</summary>
    Beginning,

    Everything,
}

/// <summary>A version of a file. Never changes.</summary>
/// <param name="Id">The id of this version.</param>
/// <param name="Address">The id of the first version, which is in the URL of every one.</param>
/// <param name="Number">Counts from 1.</param>
/// <param name="Name">The file name, in one line.</param>
/// <param name="MediaType">One of <see cref="FileKind.All"/>.</param>
/// <param name="Length">In bytes.</param>
/// <param name="Hash">SHA-256 of the bytes, in lower-case hex.</param>
[GenerateSerializer, Immutable, Alias("attached-file")]
public sealed partial record AttachedFile(
    FileId Id,
    FileId Address,
    int Number,
    string Name,
    string MediaType,
    long Length,
    string Hash
);

/// <summary>The text in a file.</summary>
/// <param name="Text">What the search finds: plain text, at most <see cref="Longest"/> characters.</param>
/// <param name="Reading">How much of it this is.</param>
[GenerateSerializer, Immutable, Alias("file-text")]
public sealed partial record FileText(string Text, FileReading Reading)
{
    /// <summary>
    /// What readers can find besides: comments, deleted words, long numbers in cells, and the properties. It is checked
    /// for personal data, and never searched. At most <see cref="Longest"/> characters.
    /// </summary>
    [Id(0)]
    public string Unsearched { get; init; } = "";

    /// <summary>The people whom the file names as its authors, also of comments and changes; empty for none.</summary>
    [Id(1)]
    public string Authors { get; init; } = "";

    /// <summary>The title in its properties; empty for none.</summary>
    [Id(2)]
    public string Title { get; init; } = "";

    /// <summary>The most characters that are read: some 200 pages.</summary>
    public const int Longest = 500_000;

    /// <summary>No text.</summary>
    public static FileText None { get; } = new("", FileReading.Nothing);
}

/// <summary>What staff should know about a file before it becomes public, and do not see when they open it.</summary>
/// <param name="Id">The id of the version.</param>
/// <param name="Reading">How much of it was checked.</param>
/// <param name="Authors">As <see cref="FileText.Authors"/>.</param>
/// <param name="Title">As <see cref="FileText.Title"/>.</param>
[GenerateSerializer, Immutable, Alias("file-properties")]
public sealed partial record FileProperties(FileId Id, FileReading Reading, string Authors, string Title);

/// <summary>The parts of a file that was sent. They belong to nothing until the file is stored.</summary>
/// <param name="Upload">The key of its parts. Later uploads have higher ones.</param>
/// <param name="Secret">The key with which they are encrypted, in Base64. Without it nobody can read them.</param>
[GenerateSerializer, Immutable, Alias("file-parts")]
public sealed partial record FileParts(string Upload, string Secret)
{
    /// <summary>The size of each part except the last one, in bytes.</summary>
    public const int Size = 256 * 1024;
}

/// <summary>A file to store.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Replaces">The version that it replaces; null for a new file.</param>
/// <param name="Name">The file name, in one line.</param>
/// <param name="MediaType">One of <see cref="FileKind.All"/>.</param>
/// <param name="Length">In bytes.</param>
/// <param name="Hash">SHA-256 of the bytes, in lower-case hex.</param>
/// <param name="SentHash">The same before its authors were removed. A repeated upload is recognised by it.</param>
/// <param name="Text">The text in it.</param>
[GenerateSerializer, Immutable, Alias("file-draft")]
public sealed partial record FileDraft(
    OrganisationId Owner,
    FileId? Replaces,
    string Name,
    string MediaType,
    long Length,
    string Hash,
    string SentHash,
    FileParts Parts,
    FileText Text
);

/// <summary>A version of a file, with its owner.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Version">The version of its record, for <c>ETag</c>.</param>
/// <param name="Reading">How much of its text could be read.</param>
[GenerateSerializer, Immutable, Alias("file-view")]
public sealed partial record FileView(OrganisationId Owner, long Version, AttachedFile File, FileReading Reading)
{
    /// <summary>Its changes, as the API reports them. Those of updates say which files are shown.</summary>
    public static ChangedThing Changes { get; } = new("file", "/v1/files/{id}", "file.removed");
}

/// <summary>A file to send to somebody.</summary>
/// <param name="File">The version.</param>
/// <param name="Newest">The number of the newest version that is shown.</param>
/// <param name="IsPublic">True if everybody may read it.</param>
[GenerateSerializer, Immutable, Alias("served-file")]
public sealed partial record ServedFile(AttachedFile File, int Newest, bool IsPublic)
{
    /// <summary>True if a newer version has replaced it.</summary>
    public bool IsOld => File.Number < Newest;
}
