using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Streams;

internal sealed class StreamEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Streams",
            "Changes and feeds in real time, as server-sent events. Browsers support them with `EventSource`."
        );

    private const string MediaType = "text/event-stream";

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var streams = routes.V1.MapGroup("").InChapter(Chapter);
        streams.MapMethods("/changes/stream", Endpoints.GetAndHeadMethods, StreamChanges).WithOperation(StreamOperations.StreamChanges).ProducesFile(MediaType);
        streams.MapMethods("/feeds/joint/stream", Endpoints.GetAndHeadMethods, StreamJointFeed)
            .WithOperation(StreamOperations.StreamJointFeed).ProducesFile(MediaType);
        streams.MapMethods("/feeds/all/stream", Endpoints.GetAndHeadMethods, StreamFeedOfAllUpdates)
            .WithOperation(StreamOperations.StreamAllFeed).ProducesFile(MediaType);
        streams.MapMethods("/feeds/{kind}/{key}/stream", Endpoints.GetAndHeadMethods, StreamFeedByKindAndKey)
            .WithOperation(StreamOperations.StreamFeedOf).ProducesFile(MediaType);
        streams.MapMethods("/feeds/networks/{id}/members/stream", Endpoints.GetAndHeadMethods, StreamMembersOnlyFeed)
            .WithOperation(StreamOperations.StreamFeedOfMembers)
            .ProducesFile(MediaType);
    }

    private static EventStream StreamChanges(
        StreamFilter filter,
        Tails tails,
        StreamLimiter limiter,
        IGrainFactory grains,
        TimeProvider clock,
        IHostApplicationLifetime lifetime
    ) =>
        new(
            new Following(Feed: null, Language: null, filter.From, filter.Types),
            tails,
            limiter,
            grains,
            clock,
            lifetime
        );

    private static Task<IResult> StreamJointFeed(FeedStreamFilter filter, HttpContext http) =>
        StreamFeedByName(FeedId.Joint.Value, filter, http);

    private static Task<IResult> StreamFeedOfAllUpdates(FeedStreamFilter filter, HttpContext http) =>
        StreamFeedByName(FeedId.All.Value, filter, http);

    private static Task<IResult> StreamFeedByKindAndKey(
        string kind,
        string key,
        FeedStreamFilter filter,
        HttpContext http
    ) => StreamFeedByName($"{kind}/{key}", filter, http);

    private static Task<IResult> StreamMembersOnlyFeed(NetworkId id, FeedStreamFilter filter, HttpContext http) =>
        StreamFeedByName(FeedId.OfMembers(id).Value, filter, http);

    private static async Task<IResult> StreamFeedByName(string name, FeedStreamFilter filter, HttpContext http)
    {
        var services = http.RequestServices;
        var grains = services.GetRequiredService<IGrainFactory>();
        var caller = http.Caller();
        if (!FeedId.TryFrom(name, out var feed) || !await grains.FeedQueries.CanRead(caller, feed, http.RequestAborted))
        {
            return FeedEndpoints.NotFound;
        }

        Following following = new(feed, filter.Language, filter.From, [])
        {
            IsAllowed = feed.MembersOf is null ? null : () => CanReadAfterReauthentication(feed, grains, http),
        };
        return new EventStream(
            following,
            services.GetRequiredService<Tails>(),
            services.GetRequiredService<StreamLimiter>(),
            grains,
            services.GetRequiredService<TimeProvider>(),
            services.GetRequiredService<IHostApplicationLifetime>()
        );
    }

    /// <summary>Authenticates again, because the credential may have expired or have another role by now.</summary>
    private static async Task<bool> CanReadAfterReauthentication(FeedId feed, IGrainFactory grains, HttpContext http)
    {
        var credentials = http.RequestServices.GetRequiredService<Credentials>();
        var (caller, _) = await credentials.Authenticate(http.Request.Headers, http.RequestAborted);
        return caller is not null && await grains.FeedQueries.CanRead(caller, feed, http.RequestAborted);
    }
}

/// <summary>Reads the client's position in a stream.</summary>
internal static class StreamPositions
{
    public static Problem InvalidLastEventId { get; } =
        new(
            400,
            "stream.id_invalid",
            "`Last-Event-ID` must be the id of an event of this stream. Leave it out to start now."
        );

    /// <summary>
    /// The position from the header, which browsers send when they reconnect, or from the query, because they cannot
    /// set a header for the first request.
    /// </summary>
    public static (StreamPosition? Place, Problem? Problem) ReadFromRequest(HttpContext http, QueryReader query)
    {
        var inQuery = query.ReadText("lastEventId");
        var id = http.Request.Headers["Last-Event-ID"] is [{ Length: > 0 } given] ? given : inQuery;
        var position = StreamPosition.Parse(id);
        return (
            position,
            query.CombinedErrorsProblem ?? (id is not null && position is null ? InvalidLastEventId : null)
        );
    }

    public static void DocumentParameters(EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "lastEventId",
            "The id of the last event that you received. The header Last-Event-ID takes precedence. Without either, the stream starts now."
        );
        builder.DocumentHeader(
            "Last-Event-ID",
            "The id of the last event that you received. Browsers send it when they reconnect."
        );
    }
}

/// <summary>The filter and position of a stream of changes.</summary>
internal sealed record StreamFilter(ImmutableArray<string> Types, StreamPosition? From, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<StreamFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var types = query.ReadListOf("types", ChangeTypes.Known);
        var (position, problem) = StreamPositions.ReadFromRequest(http, query);
        return new(new StreamFilter(types, position, problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentListQueryParameter(
            "types",
            "Only changes of these types, separated by commas.",
            ChangeTypes.Known
        );
        StreamPositions.DocumentParameters(builder);
    }
}

/// <summary>The language and position of a stream of a feed.</summary>
internal sealed record FeedStreamFilter(string? Language, StreamPosition? From, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<FeedStreamFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var language = query.ReadOneOf("lang", Languages.Known);
        var (position, problem) = StreamPositions.ReadFromRequest(http, query);
        return new(new FeedStreamFilter(Languages.Tag(language), position, problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentChoiceQueryParameter(
            "lang",
            "The language of titles and summaries. Falls back to the closest available language. lettlest is short for nb-x-lettlest.",
            Languages.Known
        );
        StreamPositions.DocumentParameters(builder);
    }
}
