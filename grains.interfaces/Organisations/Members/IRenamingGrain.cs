using NetworkBackend.Journals;

namespace NetworkBackend.Members;

/// <summary>Writes an organisation's new name into the announcements of its coming activities. The outbox sweeper calls it.</summary>
[Alias("renaming"), GrainKey<OrganisationId>('o')]
public interface IRenamingGrain : ITells;
