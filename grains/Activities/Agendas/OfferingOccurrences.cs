using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Selections;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>An offering with its centre and its place on the map.</summary>
internal sealed class PlacedOffering
{
    private const int AllWeekdays = 0b111_1111;

    /// <summary>A week, and the day before it, whose dates can last past midnight.</summary>
    private const int DaysKept = 8;

    /// <summary>By their distance from yesterday. Concurrent readers may compute a day twice.</summary>
    private readonly CachedDay?[] _keptDays = new CachedDay?[DaysKept];

    /// <summary>A bit for each weekday on which it can have a date.</summary>
    private readonly int _weekdays;

    /// <param name="centre">
    /// The centre whose premises it names, or else its own; null if that has been closed for good.
    /// </param>
    public PlacedOffering(OfferingView view, CentreWithHours? centre)
    {
        var place = view.Facts.Place;
        var times = view.Facts.Times;
        View = view;
        VenueCentre = centre;
        Audience = [.. view.Facts.ForWhom.Union(SuggestedTag.PeopleIn(view.Facts.Tags ?? []))];
        MapPosition = place.Town is null ? null : CentrePremisesMatching.LocateOnMap(centre, place.Town, place.Address);
        IsAtCentre = place.Location is { } location
            ? location.Kind == LocationKind.House
            : centre is not null && CentrePremisesMatching.IsAtCentre(centre, place, MapPosition);
        var isElsewhere =
            !IsAtCentre && (place.Location is not null || (place.Address is not null && centre?.Address is not null));
        DisplayedPlace = new(
            place.Town,
            place.Venue,
            place.Address,
            IsOnline: place.Town is null,
            IsElsewhere: isElsewhere
        );
        if (view.State == OfferingState.Published)
        {
            var usual = times.Times.SelectMany(it => it.Days).Aggregate(0, (all, day) => all | (1 << (int)day));
            _weekdays = times.Exceptions.IsEmpty ? usual : AllWeekdays;
        }
    }

    public OfferingView View { get; }

    public CentreWithHours? VenueCentre { get; }

    /// <summary>Whom it is for, also by its tags.</summary>
    public ImmutableArray<ForWhom> Audience { get; }

    /// <summary>Null if it is online or on the telephone.</summary>
    public Place? MapPosition { get; }

    public OccurrencePlace DisplayedPlace { get; }

    public bool IsAtCentre { get; }

    /// <summary>True if its venue can be a room at the centre, or another building in the same town.</summary>
    public bool IsVenueAmbiguous =>
        IsAtCentre && View.Facts.Place is { Location: null, Address: null, Venue: not null };

    /// <summary>The dates that have left its schedule, where they were asked for.</summary>
    public ImmutableArray<DroppedDate> DroppedFromSchedule { get; init; } = [];

    /// <summary>
    /// False if it certainly has no date on a day. Most offerings have none on most days, and this finds out quickly.
    /// </summary>
    public bool MayBeOn(DateOnly day) => (_weekdays & (1 << (int)day.DayOfWeek)) != 0;

    /// <summary>
    /// The dates that start on a day. Those of the coming week are kept, because most pages need them.
    /// </summary>
    public IEnumerable<Occurrence> OccurrencesStartingOn(DateOnly day, DateOnly today)
    {
        var index = day.DayNumber - today.DayNumber + 1;
        if (index is < 0 or >= DaysKept)
        {
            return OfferingOccurrences.DatesOn(this, day, today);
        }

        var knownDay = _keptDays[index];
        if (knownDay is null || knownDay.Day != day)
        {
            knownDay = new(day, [.. OfferingOccurrences.DatesOn(this, day, today)]);
            _keptDays[index] = knownDay;
        }

        return knownDay.Occurrences;
    }

    /// <summary>
    /// The first day from one on that is within its season or an exception with times; null if it has no more dates.
    /// </summary>
    public DateOnly? FirstPossibleDayFrom(DateOnly day)
    {
        if (View.State != OfferingState.Published)
        {
            return null;
        }

        var times = View.Facts.Times;
        DateOnly? season = times.Times.IsEmpty || times.Until < day ? null : times.From ?? day;
        var first = times
            .Exceptions.Where(it => !it.Times.IsEmpty && it.Last >= day)
            .Select(it => (DateOnly?)it.Date)
            .Append(season)
            .Min();
        return first < day ? day : first;
    }

    /// <summary>True if nobody has confirmed it for so long that it may have stopped meeting.</summary>
    public bool IsInDoubt(DateOnly today) => View.IsUncheckedFor(OfferingView.DaysUntilDoubt, today);

    private sealed record CachedDay(DateOnly Day, IReadOnlyList<Occurrence> Occurrences);
}

/// <summary>The dates of an offering, each with its state. Pure.</summary>
internal static class OfferingOccurrences
{
    /// <summary>
    /// The dates that start on a day. One that is cancelled is among them; a public holiday has none.
    /// </summary>
    public static IEnumerable<Occurrence> DatesOn(PlacedOffering offering, DateOnly day, DateOnly today)
    {
        var view = offering.View;
        var week = offering.View.Facts.Times;
        var planned = week.ScheduleOn(day);
        var isReasonOfOthers = planned.Exception?.Cancelled is not null;
        foreach (var (number, (time, isCalledOff)) in week.ListedTimesOn(planned).Index())
        {
            var (starts, ends) = WeeklyDates.StartAndEndInstants(day, time);
            Occurrence occurrence = new(
                OccurrenceIdOf(view, day, number),
                starts,
                ends,
                [view.Owner],
                offering.DisplayedPlace,
                view.Way
            )
            {
                Offering = view,
                Day = day,
                Reason = isReasonOfOthers && !isCalledOff ? null : planned.Exception?.Reason,
                Modified =
                    offering.VenueCentre?.LastChanged > view.Changed ? offering.VenueCentre.LastChanged : view.Changed,
            };
            yield return isCalledOff
                ? occurrence.AsCancelled(OccurrenceCause.CalledOff, occurrence.Reason)
                : WithOccurrenceState(occurrence, offering, planned.Exception, today);
        }
    }

    public static IEnumerable<Occurrence> DroppedOccurrences(PlacedOffering offering) =>
        from date in offering.DroppedFromSchedule
        let view = offering.View
        select new Occurrence(
            OccurrenceIdOf(view, date.Day, date.Number),
            date.Starts,
            date.Ends,
            [view.Owner],
            offering.DisplayedPlace,
            view.Way
        )
        {
            Offering = view,
            Day = date.Day,
            Modified = view.Changed,
        }.AsCancelled(OccurrenceCause.CalledOff, reason: null);

    private static string OccurrenceIdOf(OfferingView offering, DateOnly day, int number) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{offering.Id.Value}-{day:yyyyMMdd}{(number == 0 ? "" : $"-{number + 1}")}"
        );

    /// <summary>The strongest reason against a date decides.</summary>
    private static Occurrence WithOccurrenceState(
        Occurrence occurrence,
        PlacedOffering offering,
        WeeklyException? exception,
        DateOnly today
    )
    {
        var week = offering.View.Facts.Times;
        var hours = offering.VenueCentre?.Hours;
        var wasVisited = hours?.WasClosedDuringVisit(offering.View.Id, occurrence.Day, occurrence.Starts) == true;
        var closing =
            wasVisited || exception is { DespiteClosing: true }
                ? null
                : VenueClosings.FindFor(offering.VenueCentre, occurrence.Day, occurrence.Starts, occurrence.Ends);
        return closing switch
        {
            _ when offering is { IsAtCentre: true, VenueCentre: null } => occurrence.AsCancelled(
                OccurrenceCause.CentreClosed,
                reason: null
            ),
            { Cause: OccurrenceCause.CentreClosed } when offering.IsAtCentre => occurrence.AsCancelled(
                closing.Cause,
                closing.Reason
            ),
            _ when offering.View.IsHouseDeclined => occurrence.AsRingFirst(
                OccurrenceCause.HostDeclined,
                occurrence.Reason
            ),
            { Cause: OccurrenceCause.CentreClosed } => occurrence.AsRingFirst(closing.Cause, closing.Reason),
            not null when offering.IsAtCentre => occurrence.AsRingFirst(closing.Cause, closing.Reason),
            _ when offering.View.IsUnconfirmed => occurrence.AsRingFirst(
                OccurrenceCause.Unconfirmed,
                occurrence.Reason
            ),
            _ when offering.IsInDoubt(today) => occurrence.AsRingFirst(OccurrenceCause.Unchecked, occurrence.Reason),
            _ when !week.OnHolidays && OpeningDays.IsHolidayEveWithUnknownHours(week, occurrence.Day) =>
                occurrence.AsRingFirst(OccurrenceCause.Eve, occurrence.Reason),
            _ => occurrence,
        };
    }
}
