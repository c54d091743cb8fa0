using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>
/// Contact details of a participant, for organisers. Stored outside of the journal, and erased with the participant's
/// identity.
/// </summary>
/// <param name="Email">E-mail address.</param>
/// <param name="Phone">Telephone number.</param>
/// <param name="Note">A note for the organisers, e.g. about wheelchair access.</param>
/// <param name="ExternalId">The participant's id in the organisation's own system.</param>
[GenerateSerializer, Immutable, Alias("registrant-details")]
public sealed partial record RegistrantDetails(
    [Text(200, ErasedBy.Deletion)] string? Name,
    [Text(320, ErasedBy.Deletion, Kind = TextKind.Email)] string? Email,
    [Text(40, ErasedBy.Deletion, Kind = TextKind.Telephone)] string? Phone,
    [Text(1000, ErasedBy.Deletion, Kind = TextKind.Paragraphs)] string? Note,
    [Text(200, ErasedBy.Deletion)] [field: Verbatim] string? ExternalId
)
{
    /// <summary>The answers to the questions that the activity asks; null if there are none.</summary>
    [Id(0)]
    public SignUpAnswers? Answers { get; init; }

    /// <summary>Returns the type's name only, so that logs never contain personal data.</summary>
    public override string ToString() => nameof(RegistrantDetails);
}

/// <summary>The number of participants from one organisation, including everybody in a party.</summary>
/// <param name="Organisation">The organisation; null for participants who gave none.</param>
/// <param name="Seated">How many have a seat or attended.</param>
/// <param name="Waiting">How many are on the waiting list or have an offer.</param>
/// <param name="Attended">How many were recorded as attending.</param>
[GenerateSerializer, Immutable, Alias("origin-count")]
public sealed partial record OriginCount(OrganisationId? Organisation, int Seated, int Waiting, int Attended);
