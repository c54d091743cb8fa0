using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Topics;

/// <summary>A recovery topic and its name in each language.</summary>
internal sealed record TopicResponse(string Key, ImmutableSortedDictionary<string, string> Labels);

internal sealed class TopicEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Topics", "The recovery topics and the tags by which lists are selected.");

    private static readonly ListResponse<TopicResponse> all = new(
        [.. RecoveryTopic.All.Select(it => new TopicResponse(it.Key, it.Labels))],
        null
    );

    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/topics")
            .InChapter(Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, ApiResult<ListResponse<TopicResponse>> () => all)
            .WithOperation(TopicOperations.ListTopics);
}
