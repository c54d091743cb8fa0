using System.Diagnostics.CodeAnalysis;

namespace NetworkBackend.Outcomes;

/// <summary>The result of a request: a value or a refusal.</summary>
/// <typeparam name="T">The value's type.</typeparam>
/// <param name="Value">The result. With a refusal, what stands in the way, if that can be shown.</param>
/// <param name="Refusal">The reason why the request was refused.</param>
/// <param name="Position">The journal position of the last event that was recorded; 0 if there was none.</param>
/// <param name="Replayed">True if this repeats the first response to the same command.</param>
[GenerateSerializer, Immutable, Alias("outcome`1")]
public sealed partial record Outcome<T>(T? Value, Refusal? Refusal, long Position, bool Replayed)
{
    /// <summary>True if there is a value.</summary>
    [MemberNotNullWhen(true, nameof(Value))]
    [MemberNotNullWhen(false, nameof(Refusal))]
    public bool Succeeded => Refusal is null;

    /// <summary>Wraps a value without recorded events.</summary>
    public static implicit operator Outcome<T>(T value) => new(value, Refusal: null, 0, Replayed: false);

    /// <summary>Wraps a refusal.</summary>
    public static implicit operator Outcome<T>(Refusal refusal) => new(default, refusal, 0, false);

    /// <summary>Converts the value to another type.</summary>
    public Outcome<TOther> Select<TOther>(Func<T, TOther> view) =>
        Succeeded ? new(view(Value), null, Position, Replayed) : new(default, Refusal, Position, Replayed);

    /// <summary>The same with a value that has to be looked up.</summary>
    public async Task<Outcome<TOther>> Then<TOther>(Func<T, Task<TOther>> view) =>
        Succeeded ? new(await view(Value), null, Position, Replayed) : new(default, Refusal, Position, Replayed);
}
