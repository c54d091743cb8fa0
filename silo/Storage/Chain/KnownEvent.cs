using System.Globalization;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Identifies an event by its position and hash.</summary>
internal sealed record KnownEvent(long Position, byte[] Hash)
{
    /// <summary>No event.</summary>
    public static KnownEvent None { get; } = new(0, []);

    /// <summary>Parses the result of <see cref="ToString"/>.</summary>
    /// <exception cref="FormatException">The text is something else.</exception>
    public static KnownEvent Parse(string line) =>
        line.Trim().Split(' ') is [var position, var hash]
            ? new(long.Parse(position, NumberStyles.None, CultureInfo.InvariantCulture), Convert.FromHexString(hash))
            : throw new FormatException();

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Position} {Convert.ToHexStringLower(Hash)}");
}

/// <summary>The end of the event log, as a writer sees it when it takes the lock.</summary>
/// <param name="Position">The last position.</param>
/// <param name="HolderName">The name of the process that may write.</param>
/// <param name="MismatchDescription">
/// How the log differs from what was known, as half a sentence; null if it does not.
/// </param>
internal sealed record JournalEnd(long Position, string HolderName, string? MismatchDescription)
{
    /// <param name="position">The last position.</param>
    /// <param name="holder">The name of the process that may write.</param>
    /// <param name="knownEvent">An event that the log must contain.</param>
    /// <param name="there">The hash of the event at that position, if there is one.</param>
    public static JournalEnd FromComparison(long position, string holder, KnownEvent knownEvent, byte[]? there) =>
        new(
            position,
            holder,
            knownEvent.Position switch
            {
                0 => null,
                var last when position < last =>
                    $"the event log ends at position {position}, but had events up to {last}",
                var last => there is not null && knownEvent.Hash.AsSpan().SequenceEqual(there)
                    ? null
                    : $"the event at position {last} is not the one that was written",
            }
        );
}
