using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;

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
/// <param name="Place">The venue, the room or the address.</param>
/// <param name="Town">The town or municipality.</param>
/// <param name="Kind">What kind of offering it is.</param>
public sealed record RowFields(string Title, string When, string Place, string Town, string Price, OfferingKind Kind);

/// <summary>A row of a list, as the desk shows it.</summary>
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

    /// <summary>Why it could not be saved; null if nobody has tried, or if it was saved.</summary>
    public Refusal? Refusal { get; init; }

    /// <summary>
    /// True if it is clear and not left out, so that it is part of the list that is compared and imported.
    /// </summary>
    internal bool IsIncludedInImport => State is ImportedState.Ready or ImportedState.Stored;

    /// <summary>The row after the comparison with the centre's offerings.</summary>
    internal ImportedRow WithComparisonResult(OfferingMatch match) =>
        match switch
        {
            OfferingMatch.Duplicate => this with { State = ImportedState.Stored },
            OfferingMatch.Namesake => this with { Remarks = Remarks.Add(new(RemarkKind.HasOtherTimes)) },
            _ => this,
        };

    /// <summary>The row after the import.</summary>
    internal ImportedRow WithImportResult(Outcome<OfferingView> result) =>
        result switch
        {
            { Refusal.Code: "offering.duplicate" } => this with { State = ImportedState.Stored },
            { Refusal: { } refusal } => this with { State = ImportedState.Asked, Refusal = refusal },
            { Value.State: OfferingState.Draft } => this with { State = ImportedState.Drafted },
            _ => this with { State = ImportedState.Published },
        };
}
