using NetworkBackend.OpenDoors;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>What people can drop in to on the centres' premises today, whatever the opening hours say. Pure.</summary>
internal static class WalkIns
{
    /// <summary>For each centre, the items that are on and not over.</summary>
    public static ILookup<OrganisationId, WalkInItem> RemainingTodayByCentre(AgendaSources sources, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var inHouses = sources.Offerings.RemoveAll(it => !it.IsAtCentre || it.View.Way != WayToJoin.WalkIn);
        var found =
            from date in Agenda.OccurrencesInPeriod(
                inHouses,
                sources.Activities,
                sources.DatesReplacedByActivities,
                new Period(today, today),
                now
            )
            where date is { State: OccurrenceState.On, Way: WayToJoin.WalkIn, Precision: TimePrecision.Exact }
            where date.Ends > now && VenueCentreOf(date) is not null
            select date;
        return found.ToLookup(it => VenueCentreOf(it)!.Value, ToWalkInItem);
    }

    private static OrganisationId? VenueCentreOf(Occurrence date) =>
        date.Activity is null ? AgendaSources.VenueCentreOf(date.Offering!) : date.Place.House;

    private static WalkInItem ToWalkInItem(Occurrence date)
    {
        ImmutableArray<UpdateText> titles = date.Activity is { Profile: var profile }
            ? [new(profile.Language, profile.Title, "")]
            : [.. date.Offering!.Facts.Texts.Select(it => new UpdateText(it.Language, it.Title, ""))];
        return new(
            date.Starts,
            date.Ends,
            titles,
            date.ForWhom(),
            date.Centres[0],
            date.Offering?.Id,
            date.Activity?.Id
        );
    }
}
