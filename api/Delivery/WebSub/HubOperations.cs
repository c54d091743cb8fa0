using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.WebSub;

/// <summary>The operations of WebSub.</summary>
internal static class HubOperations
{
    public static Operation AskHub { get; } = new("askHub", "Subscribes to a feed, or unsubscribes (WebSub).", null, 202) { IsProtocol = true };
    public static Operation AnswerHub { get; } = new("answerHub", "Confirms a subscription of this server to an external hub (WebSub).") { IsProtocol = true };
    public static Operation HearHub { get; } = new("hearHub", "Receives content from an external hub (WebSub).", null, 204) { IsProtocol = true };
}
