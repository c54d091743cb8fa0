using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Caching;

/// <summary>
/// Lets a gateway render two pages or documents at a time. One can have several megabytes, and each filter, language
/// and host gives another, so concurrent requests could exhaust the memory.
/// </summary>
internal sealed class RenderLimiter() : FairLimiter(2), ISingleton;
