using NetworkBackend.Audit;

namespace NetworkBackend.Shared.Audit;

/// <summary>Verifies the integrity of the journal. Only reads, and can run while events are appended.</summary>
internal interface IEventLogVerifier
{
    /// <summary>Continues until the time limit of a request, or until the first error.</summary>
    /// <param name="stream">The name of the only stream to verify; null for all.</param>
    /// <param name="place">
    /// The cursor returned by the previous call; null or an invalid one to start from the beginning.
    /// </param>
    /// <param name="cancellation">Stops the verification.</param>
    /// <exception cref="NetworkBackend.Journals.StorageException">The database is unavailable.</exception>
    Task<VerifiedSlice> Verify(string? stream, string? place, CancellationToken cancellation);
}
