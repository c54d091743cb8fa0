namespace NetworkBackend.Sources;

/// <summary>An external source that a centre imports news from. Keyed by <see cref="SourceId"/>.</summary>
[Alias("source"), GrainKey<SourceId>('e')]
public interface ISourceGrain : IGrainWithStringKey
{
    /// <summary>Registers the source and schedules its first poll.</summary>
    [Alias("register")]
    Task<Outcome<SourceView>> Register(Command command, SourceDraft draft, CancellationToken cancellation);

    /// <summary>Returns the source. For the centre's staff.</summary>
    [Alias("get")]
    Task<Outcome<SourceView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Returns the polling status of the source. For the centre's staff.</summary>
    [Alias("health")]
    Task<Outcome<SourceHealth>> GetHealth(Caller by, CancellationToken cancellation);

    /// <summary>Changes the source's settings. Idempotent.</summary>
    [Alias("change")]
    Task<Outcome<SourceView>> Edit(Command command, SourceChange change, CancellationToken cancellation);

    /// <summary>Removes the source permanently. Imported updates remain.</summary>
    [Alias("remove")]
    Task<Outcome<SourceView>> Remove(Command command, CancellationToken cancellation);

    /// <summary>
    /// Withdraws or keeps posts of <see cref="ISourceQueries.ListPostsToReview"/>. For editors. Idempotent.
    /// </summary>
    [Alias("review-posts"), ResponseTimeout("00:01:00")]
    Task<Outcome<SourceView>> ReviewPosts(Command command, PostReviewAnswer answer, CancellationToken cancellation);

    /// <summary>
    /// Polls the source immediately, within the rate limits of its server, and returns the status. In WordPress, that
    /// includes the posts that have left the feed.
    /// </summary>
    [Alias("poll"), ResponseTimeout("00:02:00")]
    Task<Outcome<SourceHealth>> Poll(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Responds to the verification of intent by the source's hub, or to its denial (WebSub, section 5.3). True if the
    /// subscription was requested.
    /// </summary>
    [Alias("answer-hub")]
    Task<bool> AnswerHubVerification(HubQuestion question, CancellationToken cancellation);

    /// <summary>True if a callback token belongs to a pending or active subscription.</summary>
    [Alias("awaits")]
    Task<bool> IsCallbackTokenValid(string token, CancellationToken cancellation);

    /// <summary>
    /// Accepts a delivery from the source's hub and returns immediately; the content is imported afterwards. If that
    /// fails, the source itself is polled soon.
    /// </summary>
    [Alias("hear")]
    Task<Heard> AcceptHubDelivery(HubDelivery delivery, CancellationToken cancellation);

    /// <summary>Polls the source if it is due. Only the poller calls it.</summary>
    [Alias("poll-if-due"), ResponseTimeout("00:02:00")]
    Task PollIfDue(CancellationToken cancellation);
}
