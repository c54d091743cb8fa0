namespace NetworkBackend.Consultations;

/// <summary>The request to ask more organisations about a joint text.</summary>
/// <param name="Organisations">Centres and member organisations. Those that take part already are ignored.</param>
[GenerateSerializer, Immutable, Alias("new-parties")]
public sealed partial record NewParties(ImmutableArray<OrganisationId> Organisations)
{
    /// <summary>True to notify the earlier parties too, and not only the added ones.</summary>
    [Id(0)]
    public bool NotifiesAllParties { get; init; }

    /// <summary>The request to add one organisation, and to notify all parties.</summary>
    public static NewParties Of(OrganisationId party) => new([party]) { NotifiesAllParties = true };
}
