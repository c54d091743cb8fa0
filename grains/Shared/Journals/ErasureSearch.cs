namespace NetworkBackend.Shared.Journals;

/// <summary>The planning step of an erasure that has to search the history, which a pure decision cannot do.</summary>
/// <param name="Plan">
/// Reads what to erase, given the state and the decided events. Its decision follows theirs in one transaction. Not
/// called after a refusal.
/// </param>
/// <param name="BasisOf">What changes when somebody writes meanwhile. The plan is then made again.</param>
/// <param name="Contended">The refusal if others keep writing; null to report the storage as busy.</param>
internal sealed record ErasureSearch<TState, TEvent>(
    Func<TState, ImmutableArray<TEvent>, Task<Decision<TEvent>>> Plan,
    Func<TState, object> BasisOf,
    Refusal? Contended = null
);
