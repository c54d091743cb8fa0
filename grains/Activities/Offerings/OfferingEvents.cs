using System.Text.Json.Serialization;
using NetworkBackend.Agendas;

namespace NetworkBackend.Offerings;

/// <summary>The events of an offering. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(OfferingWritten), "offering.written")]
[JsonDerivedType(typeof(OfferingMoved), "offering.moved")]
[JsonDerivedType(typeof(OfferingChecked), "offering.checked")]
[JsonDerivedType(typeof(OfferingCounted), "offering.counted")]
[JsonDerivedType(typeof(OfferingTidied), "offering.tidied")]
[JsonDerivedType(typeof(OfferingNetworkRemoved), "offering.network_removed")]
[JsonDerivedType(typeof(OfferingRemovalSeen), "offering.removal_seen")]
[JsonDerivedType(typeof(OfferingHostNamed), "offering.host_named")]
[JsonDerivedType(typeof(OfferingHostAnswered), "offering.host_answered")]
[JsonDerivedType(typeof(OfferingSent), "offering.sent")]
[JsonDerivedType(typeof(OfferingDoubted), "offering.doubted")]
internal abstract record OfferingEvent;

/// <summary>The published offering begins to name another centre's premises, and that centre is notified.</summary>
internal sealed record OfferingHostNamed(OrganisationId Centre) : OfferingEvent
{
    /// <summary>What has changed for the host, if it was named before.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HostChange? Change { get; init; }
}

internal sealed record OfferingHostAnswered(OrganisationId Centre, bool Agrees, DateTimeOffset At) : OfferingEvent;

/// <param name="Owner">The centre that it belongs to.</param>
/// <param name="Facts">
/// All that is said about it, with the hashes of texts that people wrote instead of these texts; see
/// <see cref="OfferingTexts"/>.
/// </param>
/// <param name="At">The current time.</param>
/// <param name="IsErasure">True if placeholders replace texts that were erased.</param>
internal sealed record OfferingWritten(
    OrganisationId Owner,
    OfferingFacts Facts,
    DateTimeOffset At,
    bool? IsErasure = null
) : OfferingEvent;

internal sealed record OfferingMoved(OfferingState To, DateTimeOffset At) : OfferingEvent
{
    /// <summary>The program, list or calendar that asked for it; null for any other command.</summary>
    public ProgrammeSender? Sender { get; init; }
}

/// <summary>A program, a list or a calendar has said something new about the offering.</summary>
internal sealed record OfferingSent(SentProgramme Sent) : OfferingEvent;

/// <summary>The calendar that the offering follows no longer confirms it, or does so again.</summary>
internal sealed record OfferingDoubted(bool IsUnconfirmed, DateTimeOffset At) : OfferingEvent;

/// <param name="On">The day on which somebody confirmed that all of it is right.</param>
internal sealed record OfferingChecked(DateOnly On) : OfferingEvent;

/// <param name="People">How many came; null if the number was removed.</param>
internal sealed record OfferingCounted(DateOnly Day, int? People) : OfferingEvent;

/// <param name="On">The day on which days that differed long ago were forgotten.</param>
internal sealed record OfferingTidied(DateOnly On) : OfferingEvent;
