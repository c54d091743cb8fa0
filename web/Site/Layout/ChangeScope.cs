using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Web.Layout;

/// <summary>The changes that somebody shares, as in <c>?dager=2027-01-13&amp;gjelder=act-…</c>.</summary>
/// <param name="Days">The days that have changed.</param>
/// <param name="Item">The id of the one activity or offering that is meant; null for all, and for the hours.</param>
public sealed record ChangeScope(DayRange Days, string? Item)
{
    private const string ItemParameter = "gjelder";

    /// <summary>Null if the query names no days.</summary>
    /// <param name="value">Returns the value of a query parameter, or null.</param>
    public static ChangeScope? Parse(Func<string, string?> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var item = value(ItemParameter);
        var isId = ActivityId.TryFrom(item, out _) || OfferingId.TryFrom(item, out _);
        return DayRange.Parse(value(DayRange.Parameter)) is { } days ? new(days, isId ? item : null) : null;
    }

    /// <summary>The query parameters, without a question mark.</summary>
    public string ToQuery()
    {
        var days = $"{DayRange.Parameter}={Days.Format()}";
        return Item is null ? days : $"{days}&{ItemParameter}={Item}";
    }

    internal bool Includes(Occurrence occurrence) =>
        Item is null || occurrence.Activity?.Id.Value == Item || occurrence.Offering?.Id.Value == Item;
}
