using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>What an organisation's programme is computed from.</summary>
/// <param name="Offerings">Its offerings, with their figures.</param>
/// <param name="Activities">The published activities of a period that it organises, or is invited to.</param>
internal sealed record OwnItems(
    OrganisationId Organisation,
    ImmutableArray<OfferingView> Offerings,
    ImmutableArray<ActivityView> Activities
)
{
    public static bool IsOrganiser(CentreConsent party) => party.Consent is ConsentState.Owner or ConsentState.Accepted;
}
