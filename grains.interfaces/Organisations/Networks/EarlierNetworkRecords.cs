using System.ComponentModel;

namespace NetworkBackend.Networks;

/// <summary>Keeps source compiling that takes a record apart as an earlier release had it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierNetworkRecords
{
    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this NetworkProfile record,
        out NetworkKind kind,
        out string name,
        out ImmutableArray<string> goals,
        out DateOnly? from,
        out DateOnly? to
    )
    {
        kind = record.Kind;
        name = record.Name;
        goals = record.Goals;
        from = record.From;
        to = record.To;
    }

    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this NetworkStanding record,
        out NetworkId id,
        out bool exists,
        out bool isClosed,
        out bool isMember
    )
    {
        id = record.Id;
        exists = record.Exists;
        isClosed = record.IsClosed;
        isMember = record.IsMember;
    }
}
