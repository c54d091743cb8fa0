using System.Text.Json.Serialization;

namespace NetworkBackend.Activities;

/// <summary>A day that takes place although this house is closed, or has shorter hours.</summary>
[GenerateSerializer, Immutable, Alias("overruled-closing")]
public sealed partial record OverruledClosing(OrganisationId House, DateOnly Day);

/// <summary>What an activity stores about whether people should ring first. The agenda adds the closings.</summary>
/// <param name="IsScheduleLost">True if a restore has lost a change of its time or place.</param>
/// <param name="Overruled">The closings that do not apply to it.</param>
[GenerateSerializer, Immutable, Alias("activity-doubts")]
public sealed partial record ActivityDoubts(bool IsScheduleLost, ImmutableArray<OverruledClosing> Overruled)
{
    /// <summary>True while the calendar that it follows does not confirm it.</summary>
    [Id(0), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>
    /// The days that were cancelled because its offering lost their dates, and that return with these. Each has the
    /// offering's hours of that time. Null for none.
    /// </summary>
    [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DroppedDate>? CancelledWithOffering { get; init; }

    /// <summary>Nothing is stored.</summary>
    public static ActivityDoubts None { get; } = new(IsScheduleLost: false, Overruled: []);
}
