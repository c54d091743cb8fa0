using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Topics;

internal static class TopicOperations
{
    public static Operation ListTopics { get; } = Operation.CreateRead("listTopics", "Lists the recovery topics.");
}
