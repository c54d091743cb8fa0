using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>An item that a coordinator is about to remove from its network.</summary>
/// <param name="Network">The network.</param>
/// <param name="Id">The item's id.</param>
/// <param name="Title">Its title.</param>
/// <param name="Consequence">What happens to it, in words.</param>
/// <param name="Remove">The command of its grain.</param>
public sealed record RemovableItem(
    NetworkId Network, string Id, string Title, string Consequence,
    Func<Command, NetworkRemoval, CancellationToken, Task<Outcome<NetworkRemoval>>> Remove);

/// <summary>Lets coordinators remove their network from an item.</summary>
internal sealed class NetworkRemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Path = NetworkDeskPages.Path + "/{id}/ta-ut/{item}";

    public ImmutableArray<DeskPage> Pages =>
    [
        new("networkRemovalPage", "GET", Path, Role.Leader, renderer.Shows<NetworkRemovalPage, RemovableItem>(Find)),
        new("removeFromNetwork", "POST", Path, Role.Leader, DeskHandlers.With<RemovableItem>(Find, Remove)),
    ];

    private async Task<RemovableItem?> Find(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.At.Words;
        if (request.Id<NetworkId>() is not { } network)
        {
            return null;
        }

        // An announcement follows its activity, so the activity is what has to go.
        var named = request.Id<UpdateId>("item");
        var announced = named is null ? null : await grains.UpdateQueries.Announced(named.Value, cancellation);
        if ((request.Id<ActivityId>("item") ?? announced?.Activity) is { } activity)
        {
            var grain = grains.Activity(activity);
            var title = (await grain.Get(request.By, cancellation)).Value?.Profile.Title;
            return title is null ? null : new(network, activity.Value, title, words.TakingOutActivityMeans, grain.RemoveNetwork);
        }

        if (named is { } update)
        {
            var grain = grains.Update(update);
            var text = request.At.TextOf((await grain.Get(request.By, cancellation)).Value?.Content.Texts ?? []);
            return text is null ? null : new(network, update.Value, text.Title, words.TakingOutMeans, grain.RemoveNetwork);
        }

        return null;
    }

    private async Task<DeskResponse> Remove(DeskRequest request, RemovableItem item, CancellationToken cancellation)
    {
        var removed = await item.Remove(request.Command(), new(item.Network, request.Text("grunn")), cancellation);
        return removed.Succeeded
            ? DeskResponse.To(NetworkDeskPages.AddressOf(request.At, item.Network), "tatt-ut")
            : await renderer.Desk<NetworkRemovalPage>(request.At.With(removed.Refusal), item);
    }
}
