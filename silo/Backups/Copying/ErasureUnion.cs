namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>The union of the machine's <c>erased.log</c> and those of its installation at the receiver.</summary>
/// <param name="Trusted">The receiver's signed lines, followed by the machine's new ones.</param>
/// <param name="Missing">The signed lines that the machine lacks.</param>
/// <param name="Unsigned">The other lines that it lacks. They are kept, but never signed or repeated.</param>
internal sealed record ErasureUnion(
    ImmutableArray<string> Trusted,
    ImmutableArray<string> Missing,
    ImmutableArray<string> Unsigned
)
{
    /// <summary>The receiver's next <c>erased.log</c>.</summary>
    public IEnumerable<string> Lines => Trusted.Concat(Unsigned);

    public static ErasureUnion Of(MachineHistory machine, IReadOnlyList<ReceivedLog> received)
    {
        // The present subfolder's lines stay first, so that its last signature holds until the next has arrived.
        var presentFirst = received.OrderBy(it => it.Subfolder != machine.Subfolder);
        var signed = presentFirst.SelectMany(it => it.SignedLines).ToList();
        ImmutableArray<string> trusted = [.. signed.Union(machine.Erasures.Where(IsText))];
        var unsigned = received.SelectMany(it => it.Lines).Where(IsText).Except(trusted);
        return new(trusted, [.. signed.Except(machine.Erasures)], [.. unsigned]);
    }

    /// <summary>A power cut can leave other bytes, which would not survive the way through the job.</summary>
    private static bool IsText(string line) => line.Length > 0 && line.All(it => char.IsBetween(it, ' ', '~'));
}
