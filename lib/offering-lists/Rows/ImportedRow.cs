using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>What a row says in the cells that people can correct in the preview.</summary>
/// <param name="Title">The name.</param>
/// <param name="When">Days and times in words.</param>
/// <param name="Place">The venue, the room or the address.</param>
/// <param name="Town">The town or municipality.</param>
/// <param name="Kind">What kind of offering it is.</param>
public sealed record RowFields(string Title, string When, string Place, string Town, string Price, OfferingKind Kind);

/// <summary>A row of a list, as it was read.</summary>
/// <param name="Name">What people call it, e.g. <c>5</c>.</param>
/// <param name="Source">The row as it was written.</param>
/// <param name="Fields">Its cells, corrected if somebody did.</param>
public sealed record ImportedRow(int Number, string Name, string Source, RowFields Fields)
{
    /// <summary>What somebody has to say; null if all is clear.</summary>
    public RowQuestion? Question { get; init; }

    /// <summary>What was assumed or left out.</summary>
    public ImmutableArray<RowRemark> Remarks { get; init; } = [];

    /// <summary>What it is if it is new, with defaults for empty cells; null as long as something is not clear.</summary>
    public OfferingFacts? Facts { get; init; }

    /// <summary>The date of a row that takes place once; null for a weekly one.</summary>
    public DatedTime? Date { get; init; }

    /// <summary>Its cell for the street address; empty without one.</summary>
    public string Address { get; init; } = "";

    /// <summary>True if a cell says whom it is for, in words that are understood.</summary>
    public bool HasAudience { get; init; }

    /// <summary>True if a cell says how people come.</summary>
    public bool HasAccess { get; init; }

    /// <summary>True if staff have yet to say whether its place is in the house.</summary>
    public bool IsPlaceUnknown { get; init; }

    public bool HasTimes => Fields.When.Length > 0;

    public bool HasPlace => $"{Fields.Place}{Address}{Fields.Town}".Length > 0;

    public bool HasPrice => Fields.Price.Length > 0;

    public bool IsCalledOff => Remarks.Any(it => it.Kind == RemarkKind.CalledOff);
}
