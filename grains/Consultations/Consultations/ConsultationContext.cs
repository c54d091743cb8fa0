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
    public bool NamesForbiddenNetwork { get; init; }

    public Refusal? CheckAllAreCentres() =>
        NonCentres.IsEmpty ? null : ConsultationRefusals.NotCentres(string.Join(", ", NonCentres));

    /// <summary>
    /// The announcement appears in the network's feed, so the caller has to be able to publish there.
    /// </summary>
    public Refusal? CheckCanPublishInNetwork() => NamesForbiddenNetwork ? ConsultationRefusals.NotYourNetwork : null;
}

/// <summary>Facts from other grains about the organisations that are added to a response.</summary>
/// <param name="UnknownOrganisations">Those that are neither centres nor member organisations.</param>
/// <param name="Lead">The lead when these facts were read.</param>
/// <param name="SuccessorOfLead">The lead's successor, if it has closed down.</param>
internal sealed record NewPartyContext(
    ImmutableArray<OrganisationId> UnknownOrganisations,
    OrganisationId Lead,
    OrganisationId? SuccessorOfLead
)
{
    /// <summary>True to notify only the added organisations.</summary>
    public bool NotifiesOnlyAddedParties { get; init; }
}
