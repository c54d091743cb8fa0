using System.Text.Json.Serialization;

namespace NetworkBackend.Networks;

/// <summary>The events of a network. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(NetworkCreated), "network.created")]
[JsonDerivedType(typeof(NetworkChanged), "network.changed")]
[JsonDerivedType(typeof(NetworkRedacted), "network.redacted")]
internal abstract record NetworkEvent;

/// <param name="Founder">The organisation that becomes its coordinator; null if an operator created it.</param>
internal sealed record NetworkCreated(NetworkProfile Profile, OrganisationId? Founder = null) : NetworkEvent;

internal sealed record NetworkChanged(NetworkProfile Profile) : NetworkEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
internal sealed record NetworkRedacted(ImmutableArray<string> Hashes) : NetworkEvent;
