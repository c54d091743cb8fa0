using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Centres;

/// <summary>Centres that have closed down, and where their visitors are sent.</summary>
internal sealed class CentreRemovals : IRemovals<Centre, CentreEvent>
{
    private const string ClosedDown = "closed-down";
    private const string SucceededBy = "succeeded-by";

    public IEnumerable<Removal> RemovalsIn(Transition<Centre, CentreEvent> transition) =>
        [
            .. Removal.ForFlagChange(
                ClosedDown,
                transition.Before.Closing is not null,
                transition.After.Closing is not null
            ),
            .. Removal.RemovalsAndReversalsBetween(
                RemovalsForNamedSuccessor(transition.Before),
                RemovalsForNamedSuccessor(transition.After)
            ),
        ];

    public Decision<CentreEvent> DecideRepeatedRemoval(Centre state, Removal removal, RemovalContext context) =>
        (removal.ActionCode, state.Closing) switch
        {
            (ClosedDown, null) => new CentreClosed(new CentreClosing(context.Now, Successor: null)),
            (SucceededBy, { } closing) when closing.Successor?.Value != removal.AffectedIdsOrDates => new CentreClosed(
                closing with
                {
                    Successor = new(removal.AffectedIdsOrDates),
                }
            ),
            _ => Decision.AlreadySo,
        };

    public OrganisationId? RequiredOpenCentre(Removal removal) =>
        removal.ActionCode == SucceededBy ? new(removal.AffectedIdsOrDates) : null;

    public OrganisationId? OrganisationThatMustRewrite(Centre state, ImmutableArray<string> hashes, string id) =>
        state.Profile is { Name: "" } ? new(id) : null;

    private static Removal[] RemovalsForNamedSuccessor(Centre centre) =>
        centre.Closing?.Successor is { } successor ? [new(SucceededBy, successor.Value)] : [];
}
