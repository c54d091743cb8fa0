namespace NetworkBackend.WebSub;

/// <summary>
/// The WebSub hub, which distributes feed documents to subscribers. A single grain, kept active by a reminder.
/// </summary>
[Alias("hub"), GrainKey('c', "hub")]
public interface IHubGrain : IGrainWithStringKey
{
    /// <summary>
    /// Starts the regular rounds, which verify pending subscriptions and remove expired ones. Idempotent.
    /// </summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);

    /// <summary>
    /// Returns the documents to render and distribute now. Only one gateway gets them, as long as it keeps calling;
    /// others get none.
    /// </summary>
    /// <param name="gateway">Any unique name of the calling gateway.</param>
    [Alias("due")]
    Task<ImmutableArray<DueTopic>> ClaimDueTopics(string gateway, CancellationToken cancellation);
}
