using System.Collections.Immutable;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>What becomes of a row.</summary>
public enum ImportedState
{
    Ready,

    /// <summary>Something is not clear.</summary>
    Asked,

    /// <summary>The centre has the same offering already.</summary>
    Stored,
    LeftOut,
    Published,
    Drafted,
}

/// <summary>What a row says in the cells that people can correct in the preview.</summary>
/// <param name="Title">The name.</param>
/// <param name="When">Days and times in words.</param>
/// <param name="Place">The house, the room or the address.</param>
/// <param name="Town">The town or municipality.</param>
/// <param name="Price">The price.</param>
/// <param name="Kind">What kind of offering it is.</param>
public sealed record RowFields(string Title, string When, string Place, string Town, string Price, OfferingKind Kind);

/// <summary>A row of a list, as the desk shows it.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Name">What people call it, e.g. <c>5</c>.</param>
/// <param name="Source">The row as it was written.</param>
/// <param name="Fields">Its cells, corrected if somebody did.</param>
public sealed record ImportedRow(int Number, string Name, string Source, RowFields Fields)
{
    public ImportedState State { get; init; }

    /// <summary>What somebody has to say; null if all is clear.</summary>
    public RowQuestion? Question { get; init; }

    /// <summary>What was assumed or left out.</summary>
    public ImmutableArray<RowRemark> Remarks { get; init; } = [];

    /// <summary>The offering; null as long as something is not clear.</summary>
    public OfferingFacts? Facts { get; init; }
}
