using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>An activity with its days, its place on the map, and the centre on whose premises it is.</summary>
internal sealed class PlacedActivity
{
    /// <param name="offering">The offering that it names, if that is public.</param>
    public PlacedActivity(ActivityView view, Func<OrganisationId, CentreWithHours?> findCentre, OfferingView? offering)
    {
        View = view;
        OrganisingCentres =
        [
            .. view
                .Organisers.Where(it => it.Consent == ConsentState.Accepted)
                .Select(it => it.Id)
                .Prepend(view.Owner)
                .Distinct(),
        ];
        LinkedOffering = offering is not null && OrganisingCentres.Contains(offering.Owner) ? offering : null;

        // An address in the place still means the premises of a centre that has declined.
        var hosts = OrganisingCentres.AddRange(view.Declined);
        (DisplayedPlace, VenueCentre, MapPosition) = ActivityPlace.Of(
            view.Format,
            view.Profile.Place,
            view.Profile.Location,
            hosts,
            findCentre
        );
        PlacesOfHeldDays = (view.History?.Held ?? [])
            .DistinctBy(it => Oslo.DayOf(it.Starts))
            .ToImmutableDictionary(
                it => Oslo.DayOf(it.Starts),
                it => ActivityPlace.Of(it.Format, it.Place, it.Location, OrganisingCentres, findCentre).Displayed
            );
        (Precision, MeetingDays) = ActivityOccurrences.PrecisionAndDaysOf(view);
        Starts = MeetingDays.Min(it => it.Starts);
        Ends = MeetingDays.Max(it => it.Ends);
    }

    public ActivityView View { get; }

    public ImmutableArray<OrganisationId> OrganisingCentres { get; }

    /// <summary>The offering whose dates it gives seats.</summary>
    public OfferingView? LinkedOffering { get; }

    /// <summary>Null if it is only online, or if nobody knows where it is.</summary>
    public Place? MapPosition { get; }

    /// <summary>The centre whose closings apply; null if it is elsewhere.</summary>
    public CentreWithHours? VenueCentre { get; }

    public OccurrencePlace DisplayedPlace { get; }

    public TimePrecision Precision { get; }

    /// <summary>When it meets, at least once.</summary>
    public ImmutableArray<ActivityDay> MeetingDays { get; }

    public DateTimeOffset Starts { get; }

    public DateTimeOffset Ends { get; }

    /// <summary>True if its days take the place of dates of an offering.</summary>
    public bool ReplacesOfferingDates => LinkedOffering is not null && Precision == TimePrecision.Exact;

    /// <summary>True if the calendar that it follows, or that its offering follows, may say something else.</summary>
    public bool IsUnconfirmed => View.Doubts.IsUnconfirmed || LinkedOffering is { IsUnconfirmed: true };

    /// <summary>True if all of it is cancelled because its offering has lost the dates.</summary>
    public bool IsCancelledWithOffering =>
        View.State == ActivityState.Cancelled
        && (View.Doubts.CancelledWithOffering ?? []).Any(it => it.Day == MeetingDays[^1].Day);

    /// <summary>The places of days that were held before the course changed.</summary>
    public ImmutableDictionary<DateOnly, OccurrencePlace> PlacesOfHeldDays { get; }

    /// <summary>
    /// True if people cannot tell from what staff have entered where it is, or whether they can just drop in.
    /// </summary>
    public bool IsPlaceOrJoiningUnclear
    {
        get
        {
            var profile = View.Profile;
            var isGuessed =
                profile.Location is null
                && DisplayedPlace.House is null
                && (VenueCentre is not null || MapPosition is null);
            var mayBeWalkIn = profile is { Access: null, SignUpUrl: null } && View.Pools.All(it => it.Capacity is null);
            var isMisplaced =
                profile.Location is { } location
                && ActivityPlace.PlaceWarningFor(location, profile.Place, VenueCentre)
                    is PlaceDoubt.NoTown
                        or PlaceDoubt.OutsideHouse;
            return View.Format != ActivityFormat.Digital && (isGuessed || isMisplaced || mayBeWalkIn);
        }
    }

    /// <summary>
    /// True if it gives seats to a date of an offering, and does not say where in the town that is. An offering that is
    /// paused, or for members, is not known here.
    /// </summary>
    public bool IsAddressOnContact
    {
        get
        {
            if (View.Profile.Offering is null || DisplayedPlace is not { House: null, Venue: { } line })
            {
                return false;
            }

            if (LinkedOffering is null)
            {
                return line == DisplayedPlace.Town;
            }

            return LinkedOffering.Facts.Place.IsAddressWithheld && !CentrePremisesMatching.HasStreetBesidesRooms(line);
        }
    }

    /// <summary>True if it is on a centre's premises, and its own line has that centre's address.</summary>
    public bool HasAddressOf(CentreWithHours? centre) =>
        centre is not null
        && DisplayedPlace.House == centre.Id
        && CentrePremisesMatching.MatchesCentreAddress(centre, DisplayedPlace.Venue);

    /// <summary>False if only member organisations organise it.</summary>
    public bool HasOrganisingCentre => OrganisingCentres.Length > 1 || View.Members.All(it => it.Id != View.Owner);
}

/// <summary>One day of an activity's programme, or the whole activity.</summary>
internal readonly record struct ActivityDay(DateOnly Day, DateTimeOffset Starts, DateTimeOffset Ends);

/// <summary>The occurrences of an activity, each with its state. Pure.</summary>
internal static class ActivityOccurrences
{
    /// <summary>
    /// One for each day of its programme if that has several, so that a course on eight Tuesdays does not fill seven
    /// weeks. Otherwise one.
    /// </summary>
    public static (TimePrecision Precision, ImmutableArray<ActivityDay> Days) PrecisionAndDaysOf(ActivityView activity)
    {
        if (activity is { Starts: { } starts, Ends: { } ends })
        {
            return (
                TimePrecision.Exact,
                PlannedDays.MeetingDays(new PlannedTime(starts, ends, Period: null), activity.Programme)
            );
        }

        if (!Period.TryParse(activity.Period, out var period))
        {
            return (TimePrecision.Rough, [new(Oslo.DayOf(activity.Dated), activity.Dated, activity.Dated)]);
        }

        var precision = activity.Period!.Length >= "yyyy-MM-dd".Length ? TimePrecision.Days : TimePrecision.Rough;
        return (precision, [new(period.FirstDay, period.Begins, period.Ends)]);
    }

    public static IEnumerable<Occurrence> Of(PlacedActivity activity, DateTimeOffset now) =>
        activity.MeetingDays.Select(day => Of(activity, OccurrenceIdOf(activity, day.Day), day, now));

    /// <summary>The days about which people should ring first.</summary>
    public static IEnumerable<Occurrence> DaysInDoubt(PlacedActivity activity, DateTimeOffset now) =>
        Of(activity, now).Where(it => it.State == OccurrenceState.RingFirst && it.MattersAt(now));

    /// <summary>The days that have left its programme, as cancelled.</summary>
    public static IEnumerable<Occurrence> DroppedDays(PlacedActivity activity, DateTimeOffset now) =>
        from date in activity.View.History?.Dropped ?? []
        let occurrence = Of(
            activity,
            OccurrenceIdOf(activity, date.Day),
            new ActivityDay(date.Day, date.Starts, date.Ends),
            now
        )
        select occurrence.AsCancelled(OccurrenceCause.CalledOff, reason: null);

    /// <summary>The coming days that calendars have shown, and that were dropped or moved, as cancelled.</summary>
    public static IEnumerable<Occurrence> FormerDays(PlacedActivity activity, DateTimeOffset now)
    {
        var moved =
            from day in activity.View.History?.Moved ?? []
            let times = new ActivityDay(Oslo.DayOf(day.Starts), day.Starts, day.Ends)
            let occurrence = Of(activity, DatedIdOf(activity, day.DayInId), times, now)
            select occurrence.AsCancelled(OccurrenceCause.CalledOff, reason: null);
        return DroppedDays(activity, now).Concat(moved).Where(it => it.Ends > now);
    }

    /// <summary>The activity from its first day to its last, as one entry.</summary>
    public static Occurrence AsSingleOccurrence(PlacedActivity activity, DateTimeOffset now) =>
        Of(
            activity,
            activity.View.Id.Value,
            new ActivityDay(activity.MeetingDays[0].Day, activity.Starts, activity.Ends),
            now
        );

    /// <summary>The first day has the id of the activity, and later ones their date too.</summary>
    private static string OccurrenceIdOf(PlacedActivity activity, DateOnly day)
    {
        var first = activity.View.History?.DroppedFirstDay ?? activity.MeetingDays[0].Day;
        return day == first ? activity.View.Id.Value : DatedIdOf(activity, day);
    }

    private static string DatedIdOf(PlacedActivity activity, DateOnly day) =>
        string.Create(CultureInfo.InvariantCulture, $"{activity.View.Id.Value}-{day:yyyyMMdd}");

    private static Occurrence Of(PlacedActivity activity, string id, ActivityDay day, DateTimeOffset now)
    {
        var view = activity.View;
        DateTimeOffset?[] changes = [view.Changed, view.LastPublicChange, activity.VenueCentre?.LastChanged];
        Occurrence occurrence = new(
            id,
            day.Starts,
            day.Ends,
            activity.OrganisingCentres,
            activity.DisplayedPlace,
            WayToJoinOf(view, now)
        )
        {
            Activity = view,
            Offering = activity.LinkedOffering,
            Precision = activity.Precision,
            Day = day.Day,
            IsAddressOnContact = activity.IsAddressOnContact,
            Modified = changes.Max() ?? view.Changed,
        };
        var ofOffering = activity.ReplacesOfferingDates
            ? activity.LinkedOffering!.Facts.Times.ScheduleOn(day.Day).Exception
            : null;
        return view.State switch
        {
            _ when day.Ends < activity.Ends && activity.PlacesOfHeldDays.TryGetValue(day.Day, out var place) =>
                occurrence with
                {
                    Place = place,
                },
            _ when activity.IsCancelledWithOffering && ofOffering is { IsClosing: true, Reason: { } reason } =>
                occurrence.AsCancelled(OccurrenceCause.CalledOff, reason),
            ActivityState.Cancelled => occurrence.AsCancelled(OccurrenceCause.CalledOff, view.Reason),
            ActivityState.Postponed => occurrence.AsCancelled(OccurrenceCause.Postponed, view.Reason),
            ActivityState.Held or ActivityState.Reported => occurrence,

            _ when view.Doubts.IsScheduleLost => occurrence.AsRingFirst(OccurrenceCause.ScheduleLost, reason: null),
            _ when activity.DisplayedPlace.House is { } house && view.Declined.Contains(house) =>
                occurrence.AsRingFirst(OccurrenceCause.HostDeclined, reason: null),

            // It has begun, or its organisers have planned it for a date that is cancelled.
            _ when ofOffering is { IsClosing: true } => occurrence.AsRingFirst(
                OccurrenceCause.CalledOff,
                ofOffering.Reason
            ),

            // A closing cancels no activity. A centre may even close in order to hold it.
            _ when activity is { DisplayedPlace.House: not null, VenueCentre: null } => occurrence.AsRingFirst(
                OccurrenceCause.CentreClosed,
                reason: null
            ),
            _ when ofOffering is not { DespiteClosing: true }
                    && VenueClosingOn(activity, day, Oslo.DayOf(now)) is { } closing => occurrence.AsRingFirst(
                closing.Cause,
                closing.Reason
            ),
            _ when activity.IsUnconfirmed => occurrence.AsRingFirst(OccurrenceCause.Unconfirmed, reason: null),
            _ => occurrence,
        };
    }

    /// <summary>
    /// An entry over many days is in doubt as long as the centre is closed on one of those that are left.
    /// </summary>
    private static VenueClosing? VenueClosingOn(PlacedActivity activity, ActivityDay day, DateOnly today)
    {
        if (
            activity.VenueCentre is not { } centre
            || activity.View.Doubts.Overruled.Contains(new OverruledClosing(centre.Id, day.Day))
        )
        {
            return null;
        }

        if (activity.Precision == TimePrecision.Exact && day.Ends - day.Starts < TimeSpan.FromDays(1))
        {
            return VenueClosings.FindFor(activity.VenueCentre, day.Day, day.Starts, day.Ends);
        }

        Period left = new(day.Day < today ? today : day.Day, Oslo.DayOf(day.Ends.AddTicks(-1)));
        return activity.Precision == TimePrecision.Rough
            ? null
            : VenueClosings.FirstClosingDuring(activity.VenueCentre, left);
    }

    /// <summary>People just come only if staff have said so. Online they need the link, so they cannot.</summary>
    private static WayToJoin WayToJoinOf(ActivityView activity, DateTimeOffset now) =>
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
