using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// What an update has besides its text: its byline, the names of its files, and links to films and sound. Names and
/// links can say something about people, so they are stored as one more text, and are erased with the others.
/// </summary>
internal sealed record Attachments(ImmutableArray<AttachedFile> Files, ImmutableArray<MediaLink> Media)
{
    /// <summary>Matches the stored text, for queries that leave it out.</summary>
    public const string Pattern = "{\"files\":%";

    public static Attachments None { get; } = new(Files: [], Media: []);

    /// <summary>Where the update was first published. The URL can contain its title.</summary>
    public string? OriginalUrl { get; init; }

    public string? Byline { get; init; }

    /// <summary>Reads the stored text; nothing if there is none, or if it was erased.</summary>
    public static Attachments Of(string? stored) =>
        string.IsNullOrEmpty(stored) ? None : JournalJson.Read<Attachments>(stored);

    /// <summary>The text to store; null if there is nothing.</summary>
    public static StoredText? Of(UpdateContent content)
    {
        if (content is { Files.IsDefaultOrEmpty: true, Media.IsDefaultOrEmpty: true, OriginalUrl: null, Byline: null })
        {
            return null;
        }

        Attachments attachments = new(content.Files, content.Media)
        {
            OriginalUrl = content.OriginalUrl,
            Byline = content.Byline,
        };
        return StoredTextFactory.ToSalted(JournalJson.Write(attachments)) with
        {
            SearchIndexTerms = CaptionTerms.Of(attachments),
        };
    }
}
