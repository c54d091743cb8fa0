namespace NetworkBackend.Activities;

/// <summary>The owner's request to end another organisation's part in an activity.</summary>
/// <param name="Organisation">A centre or a member organisation.</param>
/// <param name="IsInvitationOnly">True to be refused if the organisation has accepted meanwhile.</param>
[GenerateSerializer, Immutable, Alias("organiser-removal")]
public sealed partial record OrganiserRemoval(OrganisationId Organisation, bool IsInvitationOnly);
