namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>The <c>erased.log</c> of one subfolder at the receiver.</summary>
/// <param name="Signature">The line beside it, as <see cref="CopySigner"/> wrote it; null if there is none.</param>
/// <param name="IsOfThisMachine">True if this machine has written the subfolder, by its id and host name.</param>
internal sealed record ReceivedLog(
    string Subfolder,
    ImmutableArray<string> Lines,
    string? Signature,
    bool IsOfThisMachine
)
{
    /// <summary>The lines that a valid signature covers.</summary>
    public ImmutableArray<string> SignedLines { get; init; } = [];

    /// <summary>The newest line of its server's <c>anchors.log</c>; null without a valid signature.</summary>
    public string? Anchor { get; init; }
}
