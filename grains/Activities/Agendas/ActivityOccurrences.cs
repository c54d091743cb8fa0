using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>An activity with its days, its place on the map, and the centre in whose house it is.</summary>
internal sealed class PlacedActivity
{
    /// <param name="view">The activity.</param>
    /// <param name="houses">The centres.</param>
    /// <param name="offering">The offering that it names, if that is public.</param>
    public PlacedActivity(ActivityView view, IReadOnlyDictionary<OrganisationId, House> houses, OfferingView? offering)
    {
        var (line, owner) = (view.Profile.Place, houses.GetValueOrDefault(view.Owner));
        var named = line is null ? null : Premises.Locate(owner, null, line);
        var isNamed = named is not null || (line is not null && Premises.HasStreet(line));
        var isOnSite = view.Format != ActivityFormat.Digital;
        View = view;
        Centres = [.. view.Organisers.Where(it => it.Consent == ConsentState.Accepted).Select(it => it.Id).Prepend(view.Owner).Distinct()];
        Offering = offering is not null && Centres.Contains(offering.Owner) ? offering : null;
        OnMap = isOnSite ? named ?? owner?.Place : null;

        // A line that does not say where it is, such as a room's name, means the owner's house.
        Host = !isOnSite ? null : !isNamed ? owner
            : Centres.Select(houses.GetValueOrDefault).FirstOrDefault(it => it is not null && Premises.Contain(it, line!, OnMap));
        Place = new(OnMap?.Name, isOnSite ? line : null, Address: null, IsOnline: view.Format != ActivityFormat.Physical, isNamed);
        (Precision, Days) = ActivityOccurrences.DaysOf(view);
        (Starts, Ends) = (Days.Min(it => it.Starts), Days.Max(it => it.Ends));
    }

    public ActivityView View { get; }

    public ImmutableArray<OrganisationId> Centres { get; }

    /// <summary>The offering whose dates it gives seats.</summary>
    public OfferingView? Offering { get; }

    /// <summary>Null if it is only online, or if nobody knows where its centre is.</summary>
    public Place? OnMap { get; }

    /// <summary>The centre in whose house it is; null if it is elsewhere.</summary>
    public House? Host { get; }

    public OccurrencePlace Place { get; }

    public TimePrecision Precision { get; }

    /// <summary>When it meets, at least once.</summary>
    public ImmutableArray<ActivityDay> Days { get; }

    public DateTimeOffset Starts { get; }

    public DateTimeOffset Ends { get; }

    /// <summary>True if its days take the place of dates of an offering.</summary>
    public bool IsStandIn => Offering is not null && Precision == TimePrecision.Exact;
}

/// <summary>One day of an activity's programme, or the whole activity.</summary>
internal readonly record struct ActivityDay(DateOnly Day, DateTimeOffset Starts, DateTimeOffset Ends);

/// <summary>The occurrences of an activity, each with its state. Pure.</summary>
internal static class ActivityOccurrences
{
    /// <summary>One for each day of its programme if that has several, so that a course on eight Tuesdays does not fill seven weeks. Otherwise one.</summary>
    public static (TimePrecision Precision, ImmutableArray<ActivityDay> Days) DaysOf(ActivityView activity)
    {
        if (activity is not { Starts: { } starts, Ends: { } ends })
        {
            return Period.TryParse(activity.Period, out var period)
                ? (activity.Period!.Length >= "yyyy-MM-dd".Length ? TimePrecision.Days : TimePrecision.Rough, [new(period.First, period.Begins, period.Ends)])
                : (TimePrecision.Rough, [new(Oslo.DayOf(activity.Dated), activity.Dated, activity.Dated)]);
        }

        ImmutableArray<ActivityDay> days =
        [
            .. from day in activity.Programme.GroupBy(it => PlannedDays.Of(it.Starts, starts))
               orderby day.Key
               let first = day.Min(it => it.Starts)
               select new ActivityDay(Oslo.DayOf(first), first, day.Max(it => it.Ends)),
        ];
        return (TimePrecision.Exact, days.DistinctBy(it => it.Day).Count() == days.Length && days.Length > 1 ? days : [new(Oslo.DayOf(starts), starts, ends)]);
    }

    /// <summary>The first one has the id of the activity, and later ones their date too.</summary>
    public static IEnumerable<Occurrence> Of(PlacedActivity activity, DateTimeOffset now) => activity.Days.Select((day, number) => Of(
        activity, number == 0 ? activity.View.Id.Value : string.Create(CultureInfo.InvariantCulture, $"{activity.View.Id.Value}-{day.Day:yyyyMMdd}"),
        day, now));

    /// <summary>The activity from its first day to its last, as one entry.</summary>
    public static Occurrence Whole(PlacedActivity activity, DateTimeOffset now) =>
        Of(activity, activity.View.Id.Value, new(activity.Days[0].Day, activity.Starts, activity.Ends), now);

    private static Occurrence Of(PlacedActivity activity, string id, ActivityDay day, DateTimeOffset now)
    {
        var view = activity.View;
        Occurrence occurrence = new(id, day.Starts, day.Ends, activity.Centres, activity.Place, WayTo(view, now))
        {
            Activity = view, Offering = activity.Offering, Precision = activity.Precision, Day = day.Day,
            Modified = activity.Host is { Hours: not null } host && host.Changed > view.Changed ? host.Changed : view.Changed,
        };
        var ofOffering = activity.IsStandIn ? activity.Offering!.Facts.Times.On(day.Day).Exception : null;
        return view.State switch
        {
            ActivityState.Cancelled => occurrence.Cancelled(OccurrenceCause.CalledOff, view.Reason),
            ActivityState.Postponed => occurrence.Cancelled(OccurrenceCause.Postponed, view.Reason),
            ActivityState.Held or ActivityState.Reported => occurrence,

            // Only its organisers cancel an activity, because participants have to be told. A centre may even close in order to hold it.
            _ when ofOffering is { IsClosing: true } => occurrence.InDoubt(OccurrenceCause.CalledOff, ofOffering.Reason),
            _ when ofOffering is { DespiteClosing: true } => occurrence,
            _ => ClosingOf(activity, day, Oslo.DayOf(now)) is { } closing ? occurrence.InDoubt(closing.Cause, closing.Reason) : occurrence,
        };
    }

    /// <summary>An entry over many days is in doubt as long as the centre is closed on one of those that are left.</summary>
    private static Closing? ClosingOf(PlacedActivity activity, ActivityDay day, DateOnly today)
    {
        if (activity.Precision == TimePrecision.Exact && day.Ends - day.Starts < TimeSpan.FromDays(1))
        {
            return Closings.Of(activity.Host, day.Day, day.Starts, day.Ends);
        }

        Period left = new(day.Day < today ? today : day.Day, Oslo.DayOf(day.Ends.AddTicks(-1)));
        return activity.Precision == TimePrecision.Rough ? null : Closings.During(activity.Host, left);
    }

    /// <summary>Online, people need the link, so they cannot just come. Nobody can sign up once it has begun.</summary>
    private static WayToJoin WayTo(ActivityView activity, DateTimeOffset now) => activity.State switch
    {
        ActivityState.Full when !(activity.Starts <= now) => WayToJoin.WaitingList,
        ActivityState.Open or ActivityState.Confirmed
            when activity.Format != ActivityFormat.Digital && activity.Pools.All(it => it.Capacity is null) => WayToJoin.WalkIn,
        ActivityState.Open when !(activity.Starts <= now) => WayToJoin.SignUp,
        _ => WayToJoin.NotOpen,
    };
}
