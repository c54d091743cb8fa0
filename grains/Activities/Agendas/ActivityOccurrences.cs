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
    public PlacedActivity(ActivityView view, Func<OrganisationId, CentreWithHours?> houses, OfferingView? offering)
    {
        View = view;
        Centres =
        [
            .. view
                .Organisers.Where(it => it.Consent == ConsentState.Accepted)
                .Select(it => it.Id)
                .Prepend(view.Owner)
                .Distinct(),
        ];
        Offering = offering is not null && Centres.Contains(offering.Owner) ? offering : null;

        // An address in the place still means the house of a centre that has said no.
        var hosts = Centres.AddRange(view.Declined);
        (Place, Host, OnMap) = ActivityPlace.Of(view.Format, view.Profile.Place, view.Profile.Location, hosts, houses);
        HeldAt = (view.History?.Held ?? [])
            .DistinctBy(it => Oslo.DayOf(it.Starts))
            .ToImmutableDictionary(
                it => Oslo.DayOf(it.Starts),
                it => ActivityPlace.Of(it.Format, it.Place, it.Location, Centres, houses).Shown
            );
        (Precision, Days) = ActivityOccurrences.DaysOf(view);
        Starts = Days.Min(it => it.Starts);
        Ends = Days.Max(it => it.Ends);
    }

    public ActivityView View { get; }

    public ImmutableArray<OrganisationId> Centres { get; }

    /// <summary>The offering whose dates it gives seats.</summary>
    public OfferingView? Offering { get; }

    /// <summary>Null if it is only online, or if nobody knows where it is.</summary>
    public Place? OnMap { get; }

    /// <summary>The centre whose closings apply; null if it is elsewhere.</summary>
    public CentreWithHours? Host { get; }

    public OccurrencePlace Place { get; }

    public TimePrecision Precision { get; }

    /// <summary>When it meets, at least once.</summary>
    public ImmutableArray<ActivityDay> Days { get; }

    public DateTimeOffset Starts { get; }

    public DateTimeOffset Ends { get; }

    /// <summary>True if its days take the place of dates of an offering.</summary>
    public bool IsStandIn => Offering is not null && Precision == TimePrecision.Exact;

    /// <summary>The places of days that were held before the course changed.</summary>
    public ImmutableDictionary<DateOnly, OccurrencePlace> HeldAt { get; }

    /// <summary>True if people cannot tell from what staff have said where it is, or whether they can just come.</summary>
    public bool IsUnclear
    {
        get
        {
            var profile = View.Profile;
            var isGuessed = profile.Location is null && Place.House is null && (Host is not null || OnMap is null);
            var mayBeWalkIn = profile is { Access: null, SignUpUrl: null } && View.Pools.All(it => it.Capacity is null);
            var isMisplaced =
                profile.Location is { } location
                && ActivityPlace.WarningFor(location, profile.Place, Host)
                    is PlaceDoubt.NoTown
                        or PlaceDoubt.OutsideHouse;
            return View.Format != ActivityFormat.Digital && (isGuessed || isMisplaced || mayBeWalkIn);
        }
    }

    /// <summary>True if it is in a house, and its own line has that house's address.</summary>
    public bool HasAddressOf(CentreWithHours? house) =>
        house is not null && Place.House == house.Id && Premises.HasAddress(house, Place.Venue);

    /// <summary>False if only member organisations stand behind it.</summary>
    public bool HasCentre => Centres.Length > 1 || View.Members.All(it => it.Id != View.Owner);
}

/// <summary>One day of an activity's programme, or the whole activity.</summary>
internal readonly record struct ActivityDay(DateOnly Day, DateTimeOffset Starts, DateTimeOffset Ends);

/// <summary>The occurrences of an activity, each with its state. Pure.</summary>
internal static class ActivityOccurrences
{
    /// <summary>One for each day of its programme if that has several, so that a course on eight Tuesdays does not fill seven weeks. Otherwise one.</summary>
    public static (TimePrecision Precision, ImmutableArray<ActivityDay> Days) DaysOf(ActivityView activity)
    {
        if (activity is { Starts: { } starts, Ends: { } ends })
        {
            return (TimePrecision.Exact, PlannedDays.Meetings(new(starts, ends, Period: null), activity.Programme));
        }

        if (!Period.TryParse(activity.Period, out var period))
        {
            return (TimePrecision.Rough, [new(Oslo.DayOf(activity.Dated), activity.Dated, activity.Dated)]);
        }

        var precision = activity.Period!.Length >= "yyyy-MM-dd".Length ? TimePrecision.Days : TimePrecision.Rough;
        return (precision, [new(period.First, period.Begins, period.Ends)]);
    }

    public static IEnumerable<Occurrence> Of(PlacedActivity activity, DateTimeOffset now) =>
        activity.Days.Select(day => Of(activity, IdOf(activity, day.Day), day, now));

    /// <summary>The days about which people should ring first.</summary>
    public static IEnumerable<Occurrence> InDoubt(PlacedActivity activity, DateTimeOffset now) =>
        Of(activity, now).Where(it => it.State == OccurrenceState.RingFirst && it.MattersAt(now));

    /// <summary>The days that have left its programme, as cancelled.</summary>
    public static IEnumerable<Occurrence> Dropped(PlacedActivity activity, DateTimeOffset now) =>
        from date in activity.View.History?.Dropped ?? []
        let day = Of(activity, IdOf(activity, date.Day), new(date.Day, date.Starts, date.Ends), now)
        select day.Cancelled(OccurrenceCause.CalledOff, reason: null);

    /// <summary>The activity from its first day to its last, as one entry.</summary>
    public static Occurrence Whole(PlacedActivity activity, DateTimeOffset now) =>
        Of(activity, activity.View.Id.Value, new(activity.Days[0].Day, activity.Starts, activity.Ends), now);

    /// <summary>The first day has the id of the activity, and later ones their date too.</summary>
    private static string IdOf(PlacedActivity activity, DateOnly day)
    {
        var id = activity.View.Id.Value;
        var first = activity.View.History?.DroppedFirstDay ?? activity.Days[0].Day;
        return day == first ? id : string.Create(CultureInfo.InvariantCulture, $"{id}-{day:yyyyMMdd}");
    }

    private static Occurrence Of(PlacedActivity activity, string id, ActivityDay day, DateTimeOffset now)
    {
        var view = activity.View;
        Occurrence occurrence = new(id, day.Starts, day.Ends, activity.Centres, activity.Place, WayTo(view, now))
        {
            Activity = view,
            Offering = activity.Offering,
            Precision = activity.Precision,
            Day = day.Day,
            Modified = activity.Host is { } host && host.Changed > view.Changed ? host.Changed : view.Changed,
        };
        var ofOffering = activity.IsStandIn ? activity.Offering!.Facts.Times.On(day.Day).Exception : null;
        return view.State switch
        {
            _ when day.Ends < activity.Ends && activity.HeldAt.TryGetValue(day.Day, out var place) => occurrence with
            {
                Place = place,
            },
            ActivityState.Cancelled => occurrence.Cancelled(OccurrenceCause.CalledOff, view.Reason),
            ActivityState.Postponed => occurrence.Cancelled(OccurrenceCause.Postponed, view.Reason),
            ActivityState.Held or ActivityState.Reported => occurrence,

            _ when view.Doubts.IsScheduleLost => occurrence.InDoubt(OccurrenceCause.ScheduleLost, reason: null),
            _ when activity.Place.House is { } house && view.Declined.Contains(house) => occurrence.InDoubt(
                OccurrenceCause.HostDeclined,
                reason: null
            ),

            // Only its organisers cancel an activity, because participants have to be told. A centre may even close in order to hold it.
            _ when ofOffering is { IsClosing: true } => occurrence.InDoubt(
                OccurrenceCause.CalledOff,
                ofOffering.Reason
            ),
            _ when activity is { Place.House: not null, Host: null } => occurrence.InDoubt(
                OccurrenceCause.CentreClosed,
                reason: null
            ),
            _ when ofOffering is { DespiteClosing: true } => occurrence,
            _ => ClosingOf(activity, day, Oslo.DayOf(now)) is { } closing
                ? occurrence.InDoubt(closing.Cause, closing.Reason)
                : occurrence,
        };
    }

    /// <summary>An entry over many days is in doubt as long as the centre is closed on one of those that are left.</summary>
    private static Closing? ClosingOf(PlacedActivity activity, ActivityDay day, DateOnly today)
    {
        if (activity.Host is not { } house || activity.View.Doubts.Overruled.Contains(new(house.Id, day.Day)))
        {
            return null;
        }

        if (activity.Precision == TimePrecision.Exact && day.Ends - day.Starts < TimeSpan.FromDays(1))
        {
            return Closings.Of(activity.Host, day.Day, day.Starts, day.Ends);
        }

        Period left = new(day.Day < today ? today : day.Day, Oslo.DayOf(day.Ends.AddTicks(-1)));
        return activity.Precision == TimePrecision.Rough ? null : Closings.During(activity.Host, left);
    }

    /// <summary>People just come only if staff have said so. Online they need the link, so they cannot.</summary>
    private static WayToJoin WayTo(ActivityView activity, DateTimeOffset now) =>
        activity switch
        {
            { State: not (ActivityState.Confirmed or ActivityState.Open or ActivityState.Full) } => WayToJoin.NotOpen,
            { Profile.Access: OfferingAccess.Referral } => WayToJoin.Referral,
            { Profile.Access: OfferingAccess.ContactFirst } => WayToJoin.ContactFirst,
            {
                Profile.Access: OfferingAccess.WalkIn,
                Format: not ActivityFormat.Digital,
                State: not ActivityState.Full
            } => WayToJoin.WalkIn,
            _ when !activity.TakesSignUps(now) => WayToJoin.NotOpen,
            { State: ActivityState.Full } => WayToJoin.WaitingList,
            _ => WayToJoin.SignUp,
        };
}
