using NetworkBackend.Members;

namespace NetworkBackend.Consultations;

/// <summary>How the parties of a joint text changed.</summary>
public enum PartyChangeKind
{
    /// <summary>The lead added a party.</summary>
    Added,

    /// <summary>A party left.</summary>
    Left,

    /// <summary>A party became the lead.</summary>
    Leads,
}

/// <summary>A change of the parties of a joint text.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Party">The party that it happened to.</param>
[GenerateSerializer, Immutable, Alias("party-change")]
public sealed partial record PartyChange(PartyChangeKind Kind, OrganisationId Party);
