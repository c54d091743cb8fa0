using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Changes;

/// <summary>
/// Limits a gateway to one part of an export at a time, because exports are expensive and must not delay other
/// requests.
/// </summary>
internal sealed class ExportLimiter() : FairLimiter(1), ISingleton;
