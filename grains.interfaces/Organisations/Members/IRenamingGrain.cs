using NetworkBackend.Journals;

namespace NetworkBackend.Members;

/// <summary>Hands the renamings that releases before 0.7.0 left in the outbox to the watcher.</summary>
[Alias("renaming"), GrainKey<OrganisationId>('o')]
public interface IRenamingGrain : IOutboxOwner;
