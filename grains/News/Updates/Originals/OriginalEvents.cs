namespace NetworkBackend.Updates;

/// <summary>The website has a version that the update does not take, usually because it is taken over.</summary>
/// <param name="Writer">Who read it there. Each reads in its own way, so only its own versions are compared.</param>
/// <param name="Said">That version.</param>
/// <param name="IsSummary">True for a summary; null if it replaces a version of which that is not known.</param>
/// <param name="WasSummary">The same for the last version that the update took.</param>
internal sealed record OriginalChanged(PostWriter Writer, ContentHashes Said, bool? IsSummary, bool? WasSummary)
    : UpdateEvent
{
    /// <summary>True if it may have lost something, and staff are asked without hiding the update.</summary>
    public bool? AsksStaff { get; init; }
}

/// <summary>Staff have compared an update that was not hidden with its original, or it has followed that.</summary>
internal sealed record ComparisonEnded : UpdateEvent;

/// <summary>The original has more pictures than have arrived, or no longer has. This is no revision.</summary>
internal sealed record OriginalPicturesCounted(bool HasMore) : UpdateEvent;

/// <summary>The update no longer links to its original, and takes no link from a source or a mirror again.</summary>
/// <param name="Attached">The hash of its <see cref="Attachments"/> from now on; null for none.</param>
internal sealed record OriginalLinkErased(string? Attached) : UpdateEvent;
