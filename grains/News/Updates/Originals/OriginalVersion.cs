namespace NetworkBackend.Updates;

/// <summary>The latest version of an original that one writer has read, as a summary or as a whole post.</summary>
/// <param name="IsSummary">Null if no event says so, as for a mirror's version that the update took.</param>
internal sealed record OriginalVersion(PostWriter Writer, ContentHashes Said, bool? IsSummary)
{
    /// <summary>The latest versions after one that the update did not take.</summary>
    public static ImmutableArray<OriginalVersion> After(ImmutableArray<OriginalVersion> latest, OriginalChanged changed)
    {
        var others = latest
            .Select(it => it.Writer == changed.Writer ? it with { IsSummary = it.IsSummary ?? changed.WasSummary } : it)
            .Where(it => it.Writer != changed.Writer || it.IsSummary != changed.IsSummary);
        return [.. others, new(changed.Writer, changed.Said, changed.IsSummary)];
    }
}
