namespace NetworkBackend.Updates;

/// <summary>The viewer of an update.</summary>
/// <param name="By">The caller.</param>
/// <param name="IsNetworkMember">
/// True when the viewer's organisation is a member of one of the update's networks.
/// </param>
internal sealed record UpdateViewer(Caller By, bool IsNetworkMember)
{
    /// <summary>A viewer without any relation to the update.</summary>
    public static implicit operator UpdateViewer(Caller by) => new(by, false);
}
