using System.Text.Json.Serialization;

namespace NetworkBackend.Networks;

/// <summary>The events of a membership synchronisation. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(SyncBegun), "sync.begun")]
[JsonDerivedType(typeof(SyncFinished), "sync.finished")]
internal abstract record SyncEvent;

internal sealed record SyncBegun(int Entries) : SyncEvent;

internal sealed record SyncFinished(ImmutableArray<SyncedMember> Results) : SyncEvent;
