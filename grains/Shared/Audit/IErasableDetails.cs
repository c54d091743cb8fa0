using NetworkBackend.Audit;

namespace NetworkBackend.Shared.Audit;

/// <summary>Adds to events what is stored beside the event log, so that it can be erased.</summary>
internal interface IErasableDetails
{
    /// <summary>The same events, in the same order.</summary>
    Task<ImmutableArray<AuditEntry>> AddDetailsTo(ImmutableArray<AuditEntry> events, CancellationToken cancellation);
}
