using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <param name="Party">The new party.</param>
/// <param name="By">The organisation that added it; null for the operator.</param>
/// <param name="ResumesSignOff">
/// True if the lead had ended the sign-off, and there is still time for the new party to sign.
/// </param>
internal sealed record PartyAdded(OrganisationId Party, OrganisationId? By, bool ResumesSignOff) : ConsultationEvent
{
    /// <summary>True if the other parties get no task and no notice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsOnlyParty { get; init; }
}

internal sealed record PartyLeft(OrganisationId Party) : ConsultationEvent
{
    /// <summary>True if the lead took the party off. The others then get no task.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTakenOff { get; init; }

    /// <summary>True if the lead hears of it as of a no. False before release 0.11.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CountsAsNo { get; init; }
}

/// <param name="Lead">The new lead.</param>
/// <param name="By">
/// The organisation that handed over; null for the operator, and if a successor inherited the lead.
/// </param>
internal sealed record LeadChanged(OrganisationId Lead, OrganisationId? By) : ConsultationEvent;

/// <summary>A party has seen the oldest <c>Count</c> changes that were new to it.</summary>
internal sealed record PartyChangesSeen(OrganisationId Party, int Count) : ConsultationEvent;

internal sealed record SpeakersChosen(ImmutableArray<OrganisationId> Speakers) : ConsultationEvent;
