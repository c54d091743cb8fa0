namespace NetworkBackend;

/// <summary>
/// How records that cross between grains compare their members. <c>generators/ListEquality.cs</c> writes the calls.
/// </summary>
internal static class ByValue
{
    public static bool AreSame<T>(T one, T other) => EqualityComparer<T>.Default.Equals(one, other);

    /// <summary>True for the same entries in the same order. A missing list is the same as an empty one.</summary>
    public static bool AreSame<T>(ImmutableArray<T> one, ImmutableArray<T> other) =>
        one.AsSpan().SequenceEqual(other.AsSpan());

    /// <summary>The same for a list that can be null, which differs from an empty one.</summary>
    public static bool AreSame<T>(ImmutableArray<T>? one, ImmutableArray<T>? other) =>
        one.HasValue == other.HasValue && AreSame(one.GetValueOrDefault(), other.GetValueOrDefault());
}
