namespace NetworkBackend.Shared.Journals;

/// <summary>
/// A grain's state at a version, so that activation takes constant time. It is a cache: the event log is authoritative.
/// </summary>
[GenerateSerializer, Alias("snapshot")]
internal sealed class Snapshot
{
    [Id(0)]
    public long Version { get; set; }

    [Id(1)]
    public int Form { get; set; }

    [Id(2)]
    public string? State { get; set; }
}

/// <summary>Stores the snapshot of one journal.</summary>
internal interface ISnapshots
{
    /// <summary>The newest snapshot; null for none.</summary>
    Task<Snapshot?> Read();

    /// <summary>Saves a newer snapshot.</summary>
    Task Save(Snapshot snapshot);

    /// <summary>Removes the snapshot, if there is one.</summary>
    Task Remove();
}
