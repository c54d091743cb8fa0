using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;

namespace NetworkBackend.ExternalCalendars;

/// <summary>An offering or an activity, as far as a calendar is compared with it.</summary>
internal sealed record ProgrammeItem(string Id, CalendarFacts Facts)
{
    /// <summary>Null for an offering.</summary>
    public ActivityView? Activity { get; private init; }

    /// <summary>Null for an activity.</summary>
    public OfferingView? Offering { get; private init; }

    /// <summary>True if it is elsewhere, and people get its address only when they make contact.</summary>
    public bool WithholdsAddress =>
        Offering?.Facts.Place is { IsAddressWithheld: true } place && place.Location?.Kind != LocationKind.House;

    /// <summary>The day on which an activity ends; null for an offering.</summary>
    public DateOnly? LastDay => Facts.Dates is [var date] ? LastDayOf(date.Ends) : null;

    /// <summary>True for an unlisted activity, and for an offering that is a draft because its entry was private.</summary>
    public bool IsHidden => Activity is { IsUnlisted: true } || Offering is { IsPrivate: true };

    public int SignUps => Activity?.Pools.Sum(it => it.Taken + it.Offered + it.Waiting) ?? 0;

    public static ProgrammeItem Of(OfferingView offering)
    {
        var place = offering.Facts.Place;
        CalendarFacts facts = new(offering.Facts.Texts.FirstOrDefault()?.Title ?? "", place.Venue)
        {
            Week = offering.Facts.Times,
            Notes = offering.Facts.Notes,
            IsOff = offering.State == OfferingState.Ended,
        };
        return new(offering.Id.Value, facts) { Offering = offering };
    }

    public static ProgrammeItem Of(ActivityView activity)
    {
        var (precision, days) = ActivityOccurrences.PrecisionAndDaysOf(activity);
        var starts = Oslo.ToLocalTime(days[0].Starts).DateTime;
        var ends = Oslo.ToLocalTime(days[^1].Ends).DateTime;
        CalendarFacts facts = new(activity.Profile.Title, activity.Profile.Place)
        {
            Dates = [new(starts, ends, IsWholeDays: precision != TimePrecision.Exact)],
            IsOff = activity.State == ActivityState.Cancelled,
        };
        return new(activity.Id.Value, facts) { Activity = activity };
    }

    /// <summary>What ends at midnight belongs to the day before.</summary>
    public static DateOnly LastDayOf(DateTime ends) => DateOnly.FromDateTime(ends.AddTicks(-1));

    /// <summary>An activity's place can go on with its address.</summary>
    public bool IsAt(string place) => $"{Facts.Place},".StartsWith($"{place},", StringComparison.OrdinalIgnoreCase);
}
