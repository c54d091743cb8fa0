namespace NetworkBackend.Consultations;

/// <summary>The request to ask more organisations about a joint text.</summary>
/// <param name="Organisations">Centres and member organisations. Those that take part already are ignored.</param>
[GenerateSerializer, Immutable, Alias("new-parties")]
public sealed partial record NewParties(ImmutableArray<OrganisationId> Organisations);
