using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Limits the number of feed documents that a gateway renders concurrently to two. A document can have several megabytes, and each filter, language and host
/// gives another, so concurrent requests could exhaust the memory.
/// </summary>
internal sealed class FeedDocumentLimiter() : FairLimiter(2), ISingleton;
