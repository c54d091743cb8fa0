using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Pages;

/// <summary>Removes or hides a page again after an earlier backup is restored.</summary>
internal sealed class PageRemovals : IRemovals<EditablePage, PageEvent>
{
    private const string Removed = "removed";
    private const string Hidden = "page-hidden";

    public IEnumerable<Removal> RemovalsIn(Transition<EditablePage, PageEvent> transition) =>
        [
            .. Removal.ForFlagChange(Removed, transition.Before.Texts.IsEmpty, transition.After.Texts.IsEmpty),
            .. Removal.ForFlagChange(Hidden, transition.Before.IsHidden, transition.After.IsHidden),
        ];

    public Decision<PageEvent> DecideRepeatedRemoval(EditablePage state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            Removed when state.Exists => EditablePage.RemoveWithSlug(new PageId(context.ResourceId)),
            Hidden when state.IsPublic => new PageHidden(),
            _ => Decision.AlreadySo,
        };
}
