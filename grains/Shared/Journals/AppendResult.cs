namespace NetworkBackend.Shared.Journals;

/// <summary>The result of an append.</summary>
internal abstract record AppendResult
{
    private AppendResult() { }

    /// <summary>Recorded and durable.</summary>
    /// <param name="Position">
    /// The position of the last event; of the stream's last for an append without events.
    /// </param>
    internal sealed record Appended(long Position) : AppendResult;

    /// <summary>
    /// The stream is not at the expected version, because another writer was first. Nothing was recorded.
    /// </summary>
    internal sealed record VersionConflict : AppendResult;

    /// <summary>The command had been carried out before. Nothing was recorded.</summary>
    internal sealed record DuplicateCommand(RecordedCommand OriginalCommand) : AppendResult;

    /// <summary>A database constraint was violated. Nothing was recorded.</summary>
    internal sealed record ConstraintViolated(string ConstraintName) : AppendResult;
}
