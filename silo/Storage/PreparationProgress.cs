namespace NetworkBackend.Silo.Storage;

/// <summary>Receives the steps of an upgrade that can take minutes. A start without them reports nothing.</summary>
/// <param name="OnStep">Called with one sentence before each step.</param>
/// <param name="OnReplayed">Called with the number of replayed events, and of all events, during a rebuild.</param>
internal sealed record PreparationProgress(Action<string> OnStep, Action<long, long> OnReplayed);
