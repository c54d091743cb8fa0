using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>Adds the warnings that the index cannot hold, because they depend on other items and on the time.</summary>
internal interface ISearchWarnings
{
    Task<ImmutableArray<FoundThing>> AddWarningsTo(ImmutableArray<FoundThing> hits, CancellationToken cancellation);
}
