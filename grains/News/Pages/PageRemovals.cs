using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Pages;

/// <summary>Removes a page again after a backup from before its removal is restored.</summary>
internal sealed class PageRemovals : IRemovals<EditablePage, PageEvent>
{
    private const string Removed = "removed";

    public IEnumerable<Removal> RemovalsIn(Transition<EditablePage, PageEvent> transition) =>
        Removal.ForFlagChange(Removed, transition.Before.Texts.IsEmpty, transition.After.Texts.IsEmpty);

    public Decision<PageEvent> DecideRepeatedRemoval(EditablePage state, Removal removal, RemovalContext context) =>
        removal.ActionCode == Removed && state.Exists ? new PageRemoved() : Decision.AlreadySo;
}
