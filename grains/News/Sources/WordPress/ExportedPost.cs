using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources.WordPress;

/// <summary>An update that an export of the source's website wrote.</summary>
/// <param name="Numbers">The numbers in WordPress that lead to it: its post's, and those of the post's uploads.</param>
/// <param name="IsLive">As <see cref="ImportedPost.IsLive"/>.</param>
/// <param name="IsDocument">True if it has only a file, which an import brought for a page.</param>
/// <param name="Imported">When it came here.</param>
internal sealed record ExportedPost(
    UpdateId Update,
    ImmutableArray<long> Numbers,
    bool IsLive,
    bool IsDocument,
    DateTimeOffset Imported
);

/// <summary>Compares an exported post with the list of its website's posts. Pure.</summary>
/// <param name="Listed">Its entry in the list; null if that lacks it.</param>
internal sealed record ExportComparison(ExportedPost Post, ListedPost? Listed, WordPressRecord Site)
{
    /// <summary>How old an export may have been when it was imported.</summary>
    private static readonly TimeSpan maxExportAge = TimeSpan.FromDays(30);

    /// <summary>Its key in <see cref="WordPressRecord.Posts"/>.</summary>
    public string Key => StoredKeyPrefixes.Export + Post.Update;

    public bool NeedsReading => Listed is not null && Known.Stamp != Listed.Stamp;

    /// <summary>A post is created before its uploads, so it has the lowest number.</summary>
    public MissingPost? Missing =>
        Listed is null && Post.IsLive && (Known.Id is not null || !Post.IsDocument)
            ? new(Post.Update, Known.Id ?? Post.Numbers.Min())
            : null;

    /// <summary>A post that was last saved before the export is not read, so that a whole archive need not be.</summary>
    private FollowedPost Known
    {
        get
        {
            var isAsExported = Post.IsLive && Listed?.Modified < Post.Imported - maxExportAge;
            return Site.Posts.GetValueOrDefault(Key) ?? new(Listed?.Id, isAsExported ? Listed?.Stamp : null);
        }
    }

    /// <summary>A post that the list lacks is read again when it returns.</summary>
    public FollowedPost NextRecord(bool wasRead) =>
        Listed is null ? Known with { Stamp = null } : new(Listed.Id, wasRead ? Listed.Stamp : Known.Stamp);
}
