using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Activities;

/// <summary>Says when and where an activity is, and how many seats it has left.</summary>
internal static class TakingPart
{
    extension(SiteWords words)
    {
        public string JustCome => words["Bare kom", "Berre kom", "Just come"];
        public string WhereYouAre => words["Der du er, på nett", "Der du er, på nett", "Online, wherever you are"];
        public string UnderWay => words["pågår", "i gang", "under way"];
        public string Until => words["til", "til", "until"];

        /// <summary>Where somebody has to go, with the street if it is known; null if nothing is.</summary>
        public string? WhereTo(OccurrencePlace place) =>
            (place.Line ?? place.Town, place.IsOnline) switch
            {
                (null, true) => words.Online,
                ({ } line, true) => $"{line}, {words.AlsoOnline}",
                var (line, _) => line,
            };

        /// <summary>When it is, with all its days; null if only a period is known.</summary>
        public string? TimesOf(ActivityView activity, DateTimeOffset now) =>
            activity is { Starts: { } starts, Ends: { } ends }
                ? words.Meetings(activity, now) ?? NorwegianDates.Span(starts, ends, words, now)
                : null;

        /// <summary>
        /// When a course meets that has days without it in between, e.g. "8 ganger, tirsdag 7. september kl. 18–20 til 26. oktober"; null for others.
        /// </summary>
        private string? Meetings(ActivityView activity, DateTimeOffset now)
        {
            var days = activity.CourseDays;
            if (
                days.Zip(days.Skip(1))
                    .All(pair => Nights(pair.First.Ends - ActivityView.Night, pair.Second.Starts) <= 1)
            )
            {
                return null;
            }

            return $"{days.Length} {words["ganger", "gonger", "sessions"]}, "
                + $"{NorwegianDates.Span(days[0].Starts, days[0].Ends, words, now)} "
                + $"{words.Until} {NorwegianDates.Day(days[^1].Ends - ActivityView.Night, words, now)}";

            static int Nights(DateTimeOffset from, DateTimeOffset to) =>
                (NorwegianDates.Local(to).Date - NorwegianDates.Local(from).Date).Days;
        }

        /// <summary>Says that it was moved, until it begins; null for others.</summary>
        public string? Moved(ActivityView activity, DateTimeOffset now) =>
            activity
                is { MovedFrom: { } was, State: ActivityState.Confirmed or ActivityState.Open or ActivityState.Full }
            && activity.Starts > now
                ? $"{words["Flyttet fra", "Flytta frå", "Moved from"]} {NorwegianDates.DayAndTime(was, words, now)}."
                : null;

        /// <summary>How many seats are left, e.g. "4 plasser igjen"; null if there is no limit.</summary>
        public string? SeatsLeft(ActivityView activity)
        {
            if (
                activity.Profile.SignUpUrl is not null
                || activity.Pools.IsEmpty
                || activity.Pools.Any(pool => pool.Capacity is null)
            )
            {
                return null;
            }

            var left = activity.Pools.Sum(FreeIn);
            return left == 1
                ? words["1 plass igjen", "1 plass igjen", "1 seat left"]
                : $"{left} {words["plasser igjen", "plassar igjen", "seats left"]}";
        }
    }

    /// <summary>The number of seats that anybody can have. Those held for people of the organisers are not among them.</summary>
    public static int FreeIn(PoolView pool) =>
        Math.Max(0, (pool.Capacity ?? 0) - pool.Taken - pool.Offered - pool.Held);

    /// <summary>
    /// Where to go, e.g. "Sagatun Recovery, Hamar" if people know the town only. On the centre's own page its name and town would say nothing.
    /// </summary>
    public static string? PlaceOf(ActivityView activity, SiteContext at, OrganisationId? here = null)
    {
        if (activity.Profile.Location is { } location)
        {
            return location.Centre is { } house && house != here
                ? at.InHouse(house, activity.Profile.Place)
                : activity.Profile.Place;
        }

        var town = at.Centres.FirstOrDefault(centre => centre.Id == activity.Owner)?.Profile.Place;
        var place = activity.Profile.Place ?? town;
        if (!string.Equals(place, town, StringComparison.OrdinalIgnoreCase))
        {
            return place;
        }

        if (activity.Owner == here)
        {
            return null;
        }

        var owner = at.NameOf(activity.Owner);
        return place is null || owner.Contains(place, StringComparison.OrdinalIgnoreCase) ? owner : $"{owner}, {place}";
    }

    /// <summary>A centre's name with a room and its town, e.g. "Sagatun Recovery, Storstua, Hamar".</summary>
    public static string InHouse(this SiteContext at, OrganisationId centre, string? room)
    {
        var line = room is null ? at.NameOf(centre) : $"{at.NameOf(centre)}, {room}";
        var town = at.Centres.FirstOrDefault(it => it.Id == centre)?.Profile.Place;
        return town is null || line.Contains(town, StringComparison.OrdinalIgnoreCase) ? line : $"{line}, {town}";
    }
}
