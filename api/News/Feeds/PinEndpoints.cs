using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Deadlines;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

/// <summary>The time until which an entry is pinned.</summary>
internal sealed record PinRequest
{
    /// <summary>The end, with an offset, or without one in Norwegian local time.</summary>
    [TimeInNorway]
    public required string Until { get; init; }

    public Moment ParsePinEndTime() => TimeInNorwayAttribute.ParseMoment(Until);
}

/// <summary>A pinned entry.</summary>
internal sealed record PinResponse(FeedId Feed, UpdateId Update, DateTimeOffset Until)
{
    public static PinResponse From(FeedPin pin) => new(pin.Feed, pin.Update, pin.Until);
}

internal static class PinEndpoints
{
    public static void MapPins(this IEndpointRouteBuilder feeds)
    {
        feeds.MapPut("/{feed}/pins/{update}", PinInAllOrJointFeed).WithOperation(FeedOperations.PinEntry);
        feeds.MapDelete("/{feed}/pins/{update}", UnpinFromAllOrJointFeed).WithOperation(FeedOperations.UnpinEntry);
        feeds.MapPut("/{kind}/{key}/pins/{update}", PinByKindAndKey).WithOperation(FeedOperations.PinEntryOf);
        feeds.MapDelete("/{kind}/{key}/pins/{update}", UnpinByKindAndKey).WithOperation(FeedOperations.UnpinEntryOf);
        feeds
            .MapPut("/networks/{id}/members/pins/{update}", PinInMembersOnlyFeed)
            .WithOperation(FeedOperations.PinEntryOfMembers);
        feeds
            .MapDelete("/networks/{id}/members/pins/{update}", UnpinFromMembersOnlyFeed)
            .WithOperation(FeedOperations.UnpinEntryOfMembers);
    }

    private static Task<ApiResult<PinResponse>> PinInAllOrJointFeed(
        string feed,
        UpdateId update,
        Write<PinRequest> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Pin(feed, update, write, cancellation);

    private static Task<ApiResult<NoContent>> UnpinFromAllOrJointFeed(
        string feed,
        UpdateId update,
        Write<Nothing> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Unpin(feed, update, write, cancellation);

    private static Task<ApiResult<PinResponse>> PinByKindAndKey(
        string kind,
        string key,
        UpdateId update,
        Write<PinRequest> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Pin($"{kind}/{key}", update, write, cancellation);

    private static Task<ApiResult<NoContent>> UnpinByKindAndKey(
        string kind,
        string key,
        UpdateId update,
        Write<Nothing> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Unpin($"{kind}/{key}", update, write, cancellation);

    private static Task<ApiResult<PinResponse>> PinInMembersOnlyFeed(
        NetworkId id,
        UpdateId update,
        Write<PinRequest> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Pin(FeedId.OfMembers(id).Value, update, write, cancellation);

    private static Task<ApiResult<NoContent>> UnpinFromMembersOnlyFeed(
        NetworkId id,
        UpdateId update,
        Write<Nothing> write,
        FeedPinner pinner,
        CancellationToken cancellation
    ) => pinner.Unpin(FeedId.OfMembers(id).Value, update, write, cancellation);
}

/// <summary>Pins and unpins entries of a feed.</summary>
internal sealed class FeedPinner(IGrainFactory grains) : ISingleton
{
    public async Task<ApiResult<PinResponse>> Pin(
        string name,
        UpdateId update,
        Write<PinRequest> write,
        CancellationToken cancellation
    )
    {
        if (!FeedId.TryFrom(name, out var feed))
        {
            return FeedEndpoints.NotFound;
        }

        var outcome = await grains
            .Feed(feed)
            .PinEntry(write.Command, update, write.Body.ParsePinEndTime(), cancellation);
        return outcome.ToResult(PinResponse.From);
    }

    public async Task<ApiResult<NoContent>> Unpin(
        string name,
        UpdateId update,
        Write<Nothing> write,
        CancellationToken cancellation
    )
    {
        if (!FeedId.TryFrom(name, out var feed))
        {
            return FeedEndpoints.NotFound;
        }

        return (await grains.Feed(feed).UnpinEntry(write.Command, update, cancellation)).ToResult(_ =>
            NoContent.Instance
        );
    }
}
