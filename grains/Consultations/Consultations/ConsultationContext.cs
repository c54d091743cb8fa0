namespace NetworkBackend.Consultations;

/// <summary>Facts from other grains that a consultation needs for a decision.</summary>
/// <param name="NonCentres">
/// The named organisations that are not centres. For participants: neither centres nor member organisations.
/// </param>
/// <param name="IsNationalCoordinator">
/// True if the caller edits for a centre that coordinates the national network.
/// </param>
internal sealed record ConsultationContext(
    ImmutableArray<OrganisationId> NonCentres,
    bool IsNationalCoordinator = false
)
{
    public static ConsultationContext None { get; } = new(NonCentres: []);

    /// <summary>The centres that have closed down, among those that would begin or join something.</summary>
    public ImmutableArray<OrganisationId> ClosedCentres { get; init; } = [];

    /// <summary>True if the request names a new network in which the caller cannot publish.</summary>
    public bool NamesForeignNetwork { get; init; }

    public Refusal? CheckAllAreCentres() =>
        NonCentres.IsEmpty ? null : ConsultationRefusals.NotCentres(string.Join(", ", NonCentres));

    /// <summary>
    /// The announcement appears in the network's feed, so the caller has to be able to publish there.
    /// </summary>
    public Refusal? CheckCanPublishInNetwork() => NamesForeignNetwork ? ConsultationRefusals.NotYourNetwork : null;
}

/// <summary>Facts from other grains about an organisation that is added to a response.</summary>
/// <param name="OrganisationExists">True for a centre or a member organisation.</param>
/// <param name="ClosedLeadItSucceeds">The lead, if it has closed down and this organisation is its successor.</param>
internal sealed record NewPartyContext(bool OrganisationExists, OrganisationId? ClosedLeadItSucceeds);
