using NetworkBackend.Keys;

namespace NetworkBackend.Pictures;

/// <summary>
/// Issues and checks the passes in the picture URLs of members' feeds. Stateless; any key works.
/// </summary>
/// <remarks>
/// A feed reader sends its API key for the feed, but leaves the pictures to a browser, which has none. A pass stands in
/// for one API key and one picture. It grants nothing of its own, so it ends with the key, the membership and the post.
/// </remarks>
[Alias("picture-passes"), GrainKey('q', "picture-passes")]
public interface IPicturePasses : IGrainWithStringKey
{
    /// <summary>Returns a key's pass for each picture. It never changes, and neither do the feeds.</summary>
    [Alias("issue")]
    Task<ImmutableDictionary<PictureId, string>> ListPasses(
        KeyId key,
        ImmutableArray<PictureId> pictures,
        CancellationToken cancellation
    );

    /// <summary>Returns the caller whom a pass stands for; the public if it is wrong, or its key has ended.</summary>
    [Alias("resolve")]
    Task<Caller> GetPassHolder(PictureId picture, string pass, CancellationToken cancellation);
}
