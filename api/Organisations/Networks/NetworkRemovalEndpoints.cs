using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Networks;

/// <summary>Why a coordinator removes its network from an item.</summary>
internal sealed record NetworkRemovalRequest
{
    /// <summary>The reason, for the item's owner. It is not public.</summary>
    [StringLength(NetworkRemovalLimits.Reason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>A network that its coordinator removed from an item. <c>reason</c> is null if it was erased.</summary>
internal sealed record NetworkRemovalResponse(NetworkId Network, string? Reason)
{
    public static ImmutableArray<NetworkRemovalResponse>? From(ImmutableArray<NetworkRemoval> removals) =>
        removals.IsDefaultOrEmpty
            ? null
            : [.. removals.Select(it => new NetworkRemovalResponse(it.Network, it.Reason))];
}

internal static class NetworkRemovalEndpoints
{
    // csharpier-ignore
    public static void MapRemovals(this IEndpointRouteBuilder networks)
    {
        networks.MapPost("/{id}/updates/{update}/remove", RemoveUpdateFromNetwork).WithOperation(NetworkOperations.RemoveUpdate);
        networks.MapPost("/{id}/activities/{activity}/remove", RemoveActivityFromNetwork).WithOperation(NetworkOperations.RemoveActivity);
        networks.MapPost("/{id}/offerings/{offering}/remove", RemoveOfferingFromNetwork).WithOperation(NetworkOperations.RemoveOffering);
        networks.MapPost("/{id}/consultations/{consultation}/remove", RemoveConsultationFromNetwork).WithOperation(NetworkOperations.RemoveConsultation);
    }

    private static async Task<ApiResult<NoContent>> RemoveUpdateFromNetwork(
        NetworkId id,
        UpdateId update,
        Write<NetworkRemovalRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Update(update)
            .RemoveNetwork(write.Command, new NetworkRemoval(id, write.Body.Reason), cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<NoContent>> RemoveActivityFromNetwork(
        NetworkId id,
        ActivityId activity,
        Write<NetworkRemovalRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Activity(activity)
            .RemoveNetwork(write.Command, new NetworkRemoval(id, write.Body.Reason), cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<NoContent>> RemoveOfferingFromNetwork(
        NetworkId id,
        OfferingId offering,
        Write<NetworkRemovalRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var removed = await grains
            .Offering(offering)
            .RemoveNetwork(write.Command, new NetworkRemoval(id, write.Body.Reason), cancellation);
        return removed.ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<NoContent>> RemoveConsultationFromNetwork(
        NetworkId id,
        ConsultationId consultation,
        Write<NetworkRemovalRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var removed = await grains
            .Consultation(consultation)
            .RemoveNetwork(write.Command, new NetworkRemoval(id, write.Body.Reason), cancellation);
        return removed.ToResult(_ => NoContent.Instance);
    }
}
