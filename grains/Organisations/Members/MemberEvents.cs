using System.Text.Json.Serialization;

namespace NetworkBackend.Members;

/// <summary>The events of a member organisation. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(MemberCreated), "member.created")]
[JsonDerivedType(typeof(MemberChanged), "member.changed")]
[JsonDerivedType(typeof(MemberRedacted), "member.redacted")]
internal abstract record MemberEvent;

internal sealed record MemberCreated(MemberProfile Profile) : MemberEvent;

internal sealed record MemberChanged(MemberProfile Profile) : MemberEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
internal sealed record MemberRedacted(ImmutableArray<string> Hashes) : MemberEvent;
