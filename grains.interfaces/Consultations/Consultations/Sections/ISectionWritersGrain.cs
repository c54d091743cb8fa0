using NetworkBackend.Keys;

namespace NetworkBackend.Consultations;

/// <summary>
/// Tracks who is editing a section of a response. Advisory, not a lock, and kept in memory only. Keyed by the
/// consultation and the section's number.
/// </summary>
[Alias("section-writers")]
public interface ISectionWritersGrain : IGrainWithStringKey
{
    /// <summary>
    /// Registers an editor, and returns the organisations of the others who edited the section in the last two minutes.
    /// </summary>
    [Alias("come")]
    Task<ImmutableArray<OrganisationId>> RegisterEditor(
        OrganisationId organisation,
        KeyId? session,
        CancellationToken cancellation
    );
}
