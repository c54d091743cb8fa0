using NetworkBackend.Members;

namespace NetworkBackend.Consultations;

/// <summary>What the parties of a joint text are told of.</summary>
public enum PartyChangeKind
{
    /// <summary>The lead added a party.</summary>
    Added,

    /// <summary>A party left.</summary>
    Left,

    /// <summary>A party became the lead.</summary>
    Leads,

    /// <summary>The abandoned text was reopened.</summary>
    Resumed,

    /// <summary>The oral hearing got a new time.</summary>
    HearingMoved,

    /// <summary>The issuer cancelled the hearing.</summary>
    HearingCancelled,

    /// <summary>The issuer holds the cancelled hearing after all.</summary>
    HearingReinstated,

    /// <summary>The text was sent, or for an op-ed, printed.</summary>
    Sent,

    /// <summary>The lead or the quorum rule gave the text up.</summary>
    GivenUp,
}

/// <summary>A change that the parties of a joint text are told of.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Party">The party that it happened to; the lead, if it happened to all.</param>
[GenerateSerializer, Immutable, Alias("party-change")]
public sealed partial record PartyChange(PartyChangeKind Kind, OrganisationId Party);
