using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Centres;

/// <summary>Centres that have closed down, and where their visitors are sent.</summary>
internal sealed class CentreRemovals : IRemovals<Centre, CentreEvent>
{
    private const string ClosedDown = "closed-down";
    private const string SucceededBy = "succeeded-by";

    public IEnumerable<Removal> RemovalsIn(Transition<Centre, CentreEvent> change) =>
        [
            .. Removal.ForFlagChange(ClosedDown, change.Before.Closing is not null, change.After.Closing is not null),
            .. Removal.DifferenceBetween(SuccessorRemovals(change.Before), SuccessorRemovals(change.After)),
        ];

    public Decision<CentreEvent> RepeatRemoval(Centre state, Removal removal, RemovalContext context) =>
        (removal.Kind, state.Closing) switch
        {
            (ClosedDown, null) => new CentreClosed(new CentreClosing(context.Now, Successor: null)),
            (SucceededBy, { } closing) when closing.Successor?.Value != removal.Subject => new CentreClosed(
                closing with
                {
                    Successor = new(removal.Subject),
                }
            ),
            _ => Decision.AlreadySo,
        };

    public OrganisationId? RequiredOpenCentre(Removal removal) =>
        removal.Kind == SucceededBy ? new(removal.Subject) : null;

    public OrganisationId? OwnerOfErased(Centre state, ImmutableArray<string> hashes, string id) =>
        state.Profile is { Name: "" } ? new(id) : null;

    private static Removal[] SuccessorRemovals(Centre centre) =>
        centre.Closing?.Successor is { } successor ? [new(SucceededBy, successor.Value)] : [];
}
