using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>A post without an update, which may have had one that a restore lost. Says what keeps it away. Pure.</summary>
/// <param name="Source">The feed or website that it is imported from; null for a mirrored post.</param>
/// <param name="TextHashes">The hashes of the texts that a mirror sends.</param>
internal sealed record ResentPost(SourceId? Source, ImmutableArray<string> TextHashes)
{
    /// <summary>Only the mirror may undo its own deletion.</summary>
    public bool IsBlockedByDeletionAtSource => Source is not null;

    /// <summary>
    /// A mirror may send a corrected text. Nobody vouches that a source's changed post lacks what was erased.
    /// </summary>
    public bool IsBlockedByErasureOf(string hash) => Source is not null || TextHashes.Contains(hash);
}
