using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;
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
        var occurrences =
            from occurrence in Agenda.OccurrencesInPeriod(
                inHouses,
                sources.Activities,
                sources.DatesReplacedByActivities,
                new Period(today, today),
                now
            )
            where occurrence is { State: OccurrenceState.On, Way: WayToJoin.WalkIn, Precision: TimePrecision.Exact }
            where occurrence.Ends > now && VenueCentreOf(occurrence) is not null
            select occurrence;
        return occurrences.ToLookup(it => VenueCentreOf(it)!.Value, ToWalkInItem);
    }

    private static OrganisationId? VenueCentreOf(Occurrence occurrence) =>
        occurrence.Activity is null ? AgendaSources.VenueCentreOf(occurrence.Offering!) : occurrence.Place.House;

    private static WalkInItem ToWalkInItem(Occurrence occurrence)
    {
        ImmutableArray<UpdateText> titles = occurrence.Activity is { Profile: var profile }
            ? [new(profile.Language, profile.Title, "")]
            : [.. occurrence.Offering!.Facts.Texts.Select(it => new UpdateText(it.Language, it.Title, ""))];
        return new(
            occurrence.Starts,
            occurrence.Ends,
            titles,
            occurrence.ForWhom(),
            occurrence.Centres[0],
            occurrence.Offering?.Id,
            occurrence.Activity?.Id
        );
    }
}
