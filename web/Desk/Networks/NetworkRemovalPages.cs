using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>An item that a coordinator is about to remove from its network.</summary>
/// <param name="Id">The item's id.</param>
/// <param name="Consequence">What happens to it, in words.</param>
/// <param name="Remove">The command of its grain.</param>
public sealed record RemovableItem(
    NetworkId Network,
    string Id,
    string Title,
    string Consequence,
    Func<Command, NetworkRemoval, CancellationToken, Task<Outcome<NetworkRemoval>>> Remove
);

/// <summary>Lets coordinators remove their network from an item.</summary>
internal sealed class NetworkRemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "networkRemovalPage",
                "GET",
                NetworkLinks.Route.Removal("{item}"),
                Role.Leader,
                renderer.Shows<NetworkRemovalPage, RemovableItem>(Find)
            ),
            new(
                "removeFromNetwork",
                "POST",
                NetworkLinks.Route.Removal("{item}"),
                Role.Leader,
                DeskHandlers.With<RemovableItem>(Find, Remove)
            ),
            new(
                "acknowledgeRemoval",
                "POST",
                NetworkLinks.Route.AcknowledgeRemoval("{item}"),
                Role.Editor,
                DeskHandlers.With<NetworkId>(Acknowledge)
            ),
        ];

    private async Task<RemovableItem?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<NetworkId>() is not { } network)
        {
            return null;
        }

        if (request.Id<OfferingId>("item") is { } offering)
        {
            return await Offering(request, network, offering, cancellation);
        }

        // What is announced has to go, and its announcement follows. Staff may have given that further networks.
        var update = request.Id<UpdateId>("item");
        var announced = update is null ? null : await grains.UpdateQueries.Announced(update.Value, cancellation);
        RemovableItem? item = null;
        if ((request.Id<ActivityId>("item") ?? announced?.Activity) is { } activity)
        {
            item = await Activity(request, network, activity, cancellation);
        }
        else if ((request.Id<ConsultationId>("item") ?? announced?.Consultation) is { } consultation)
        {
            item = await JointText(request, network, consultation, cancellation);
        }

        return item is null && update is not null ? await Update(request, network, update.Value, cancellation) : item;
    }

    private async Task<RemovableItem?> Update(
        DeskRequest request,
        NetworkId network,
        UpdateId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(id);
        var text = request.At.TextOf((await grain.Get(request.By, cancellation)).Value?.Content.Texts ?? []);
        return text is null
            ? null
            : new(network, id.Value, text.Title, request.At.Words.TakingOutMeans, grain.RemoveNetwork);
    }

    private async Task<RemovableItem?> Offering(
        DeskRequest request,
        NetworkId network,
        OfferingId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Offering(id);
        var text = request.At.TextOf((await grain.Get(request.By, cancellation)).Value?.Facts.Texts ?? []);
        return text is null
            ? null
            : new(network, id.Value, text.Title, request.At.Words.TakingOutKeepsPage, grain.RemoveNetwork);
    }

    private async Task<RemovableItem?> Activity(
        DeskRequest request,
        NetworkId network,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Activity(id);
        var profile = (await grain.Get(request.By, cancellation)).Value?.Profile;
        return profile is not null && profile.Network == network
            ? new(network, id.Value, profile.Title, request.At.Words.TakingOutActivityMeans, grain.RemoveNetwork)
            : null;
    }

    private async Task<RemovableItem?> JointText(
        DeskRequest request,
        NetworkId network,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var profile = (await grain.Get(request.By, cancellation)).Value?.Profile;
        return profile is not null && profile.Network == network
            ? new(network, id.Value, profile.Title, request.At.Words.TakingOutKeepsPage, grain.RemoveNetwork)
            : null;
    }

    /// <summary>The next page lists the tasks, so it shows whether this one is gone.</summary>
    private async Task<DeskResponse> Acknowledge(DeskRequest request, NetworkId network, CancellationToken cancellation)
    {
        if (request.Id<OfferingId>("item") is { } offering)
        {
            await grains.Offering(offering).AcknowledgeRemoval(request.Command(), network, cancellation);
        }
        else if (request.Id<ConsultationId>("item") is { } consultation)
        {
            await grains.Consultation(consultation).AcknowledgeRemoval(request.Command(), network, cancellation);
        }
        else if (request.Id<ActivityId>("item") is { } activity)
        {
            await grains.Activity(activity).AcknowledgeRemoval(request.Command(), network, cancellation);
        }
        else if (request.Id<UpdateId>("item") is { } update)
        {
            await grains.Update(update).AcknowledgeRemoval(request.Command(), network, cancellation);
        }

        return DeskResponse.To(request.At.Home);
    }

    private async Task<DeskResponse> Remove(DeskRequest request, RemovableItem item, CancellationToken cancellation)
    {
        var removed = await item.Remove(request.Command(), new(item.Network, request.Text("grunn")), cancellation);
        return removed.Succeeded
            ? DeskResponse.To(request.At.Links.Network(item.Network), NetworkMessages.Removed)
            : await renderer.Desk<NetworkRemovalPage>(request.At.With(removed.Refusal), item);
    }
}
