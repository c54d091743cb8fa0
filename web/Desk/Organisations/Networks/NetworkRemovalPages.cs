using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>An item that a coordinator is about to remove from its network.</summary>
/// <param name="ConsequenceText">What happens to it, in words.</param>
/// <param name="RemovalCommand">The command of its grain.</param>
public sealed record RemovableItem(
    NetworkId Network,
    string ItemId,
    string Title,
    string ConsequenceText,
    Func<Command, NetworkRemoval, CancellationToken, Task<Outcome<NetworkRemoval>>> RemovalCommand
);

/// <summary>Lets coordinators remove their network from an item.</summary>
internal sealed class NetworkRemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "networkRemovalPage",
                "GET",
                NetworkLinks.Route.ItemRemoval("{item}"),
                Role.Leader,
                renderer.CreateShowPageHandler<NetworkRemovalPage, RemovableItem>(FindItem)
            ),
            new(
                "removeFromNetwork",
                "POST",
                NetworkLinks.Route.ItemRemoval("{item}"),
                Role.Leader,
                DeskHandlers.WithRouteItemOrRedirect<RemovableItem>(FindItem, RemoveFromNetwork)
            ),
            new(
                "acknowledgeRemoval",
                "POST",
                NetworkLinks.Route.AcknowledgeRemoval("{item}"),
                Role.Editor,
                DeskHandlers.WithRouteItemOrRedirect<NetworkId>(AcknowledgeRemoval)
            ),
        ];

    private async Task<RemovableItem?> FindItem(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<NetworkId>() is not { } network)
        {
            return null;
        }

        if (request.RouteId<OfferingId>("item") is { } offering)
        {
            return await FindOffering(request, network, offering, cancellation);
        }

        // What is announced has to go, and its announcement follows. Staff may have given that further networks.
        var update = request.RouteId<UpdateId>("item");
        var announced = update is null ? null : await grains.UpdateQueries.GetAnnouncedItem(update.Value, cancellation);
        RemovableItem? item = null;
        if ((request.RouteId<ActivityId>("item") ?? announced?.Activity) is { } activity)
        {
            item = await FindActivity(request, network, activity, cancellation);
        }
        else if ((request.RouteId<ConsultationId>("item") ?? announced?.Consultation) is { } consultation)
        {
            item = await FindJointText(request, network, consultation, cancellation);
        }

        return item is null && update is not null
            ? await FindUpdate(request, network, update.Value, cancellation)
            : item;
    }

    private async Task<RemovableItem?> FindUpdate(
        DeskRequest request,
        NetworkId network,
        UpdateId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(id);
        var text = request.Context.ChooseTranslation(
            (await grain.Get(request.By, cancellation)).Value?.Content.Texts ?? []
        );
        return text is null
            ? null
            : new(network, id.Value, text.Title, request.Context.Words.TakingOutMeans, grain.RemoveNetwork);
    }

    private async Task<RemovableItem?> FindOffering(
        DeskRequest request,
        NetworkId network,
        OfferingId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Offering(id);
        var text = request.Context.ChooseTranslation(
            (await grain.Get(request.By, cancellation)).Value?.Facts.Texts ?? []
        );
        return text is null
            ? null
            : new(network, id.Value, text.Title, request.Context.Words.TakingOutKeepsPage, grain.RemoveNetwork);
    }

    private async Task<RemovableItem?> FindActivity(
        DeskRequest request,
        NetworkId network,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Activity(id);
        var profile = (await grain.Get(request.By, cancellation)).Value?.Profile;
        return profile is not null && profile.Network == network
            ? new(network, id.Value, profile.Title, request.Context.Words.TakingOutActivityMeans, grain.RemoveNetwork)
            : null;
    }

    private async Task<RemovableItem?> FindJointText(
        DeskRequest request,
        NetworkId network,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var profile = (await grain.Get(request.By, cancellation)).Value?.Profile;
        return profile is not null && profile.Network == network
            ? new(network, id.Value, profile.Title, request.Context.Words.TakingOutKeepsPage, grain.RemoveNetwork)
            : null;
    }

    /// <summary>The next page lists the tasks, so it shows whether this one is gone.</summary>
    private async Task<DeskResponse> AcknowledgeRemoval(
        DeskRequest request,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        if (request.RouteId<OfferingId>("item") is { } offering)
        {
            await grains.Offering(offering).AcknowledgeNetworkRemoval(request.CreateCommand(), network, cancellation);
        }
        else if (request.RouteId<ConsultationId>("item") is { } consultation)
        {
            await grains
                .Consultation(consultation)
                .AcknowledgeNetworkRemoval(request.CreateCommand(), network, cancellation);
        }
        else if (request.RouteId<ActivityId>("item") is { } activity)
        {
            await grains.Activity(activity).AcknowledgeNetworkRemoval(request.CreateCommand(), network, cancellation);
        }
        else if (request.RouteId<UpdateId>("item") is { } update)
        {
            await grains.Update(update).AcknowledgeNetworkRemoval(request.CreateCommand(), network, cancellation);
        }

        return DeskResponse.Redirect(request.Context.HomePath);
    }

    private async Task<DeskResponse> RemoveFromNetwork(
        DeskRequest request,
        RemovableItem item,
        CancellationToken cancellation
    )
    {
        var removed = await item.RemovalCommand(
            request.CreateCommand(),
            new NetworkRemoval(item.Network, request.ReadText("grunn")),
            cancellation
        );
        return removed.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Network(item.Network), NetworkMessages.Removed)
            : await renderer.RenderDeskPage<NetworkRemovalPage>(request.Context.WithError(removed.Refusal), item);
    }
}
