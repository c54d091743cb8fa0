using System.Text.Json.Serialization;

namespace NetworkBackend.Centres;

/// <summary>The events of a centre. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(CentreCreated), "centre.created")]
[JsonDerivedType(typeof(CentreChanged), "centre.changed")]
[JsonDerivedType(typeof(CentreRedacted), "centre.redacted")]
[JsonDerivedType(typeof(CentreClosed), "centre.closed")]
[JsonDerivedType(typeof(CentreReopened), "centre.reopened")]
internal abstract record CentreEvent;

internal sealed record CentreCreated(CentreProfile Profile) : CentreEvent;

internal sealed record CentreChanged(CentreProfile Profile) : CentreEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
/// <param name="Reason">Why. It must not repeat what was erased.</param>
internal sealed record CentreRedacted(ImmutableArray<string> Hashes, string Reason) : CentreEvent;

internal sealed record CentreClosed(CentreClosing Closing) : CentreEvent;

internal sealed record CentreReopened : CentreEvent;
