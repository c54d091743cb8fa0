using NetworkBackend.Audit;

namespace NetworkBackend.Shared.Audit;

/// <summary>Makes events show their erasable details until these are erased, and no longer.</summary>
internal interface IErasableDetails
{
    /// <summary>The same events, in the same order.</summary>
    Task<ImmutableArray<AuditEntry>> AddDetailsTo(ImmutableArray<AuditEntry> events, CancellationToken cancellation);
}
