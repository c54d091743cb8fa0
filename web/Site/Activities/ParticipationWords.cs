using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Activities;

/// <summary>Says when and where an activity is, and how many seats it has left.</summary>
internal static class ParticipationWords
{
    extension(SiteWords words)
    {
        public string DropInLabel => words["Bare kom", "Berre kom", "Drop in"];
        public string WhereYouAre => words["Der du er, på nett", "Der du er, på nett", "Online, from anywhere"];
        public string UnderWayLabel => words["pågår", "i gang", "in progress"];
        public string Until => words["til", "til", "until"];

        /// <summary>Where somebody has to go, with the street if it is known; null if nothing is.</summary>
        public string? DescribeDestination(OccurrencePlace place) =>
            (place.Line ?? place.Town, place.IsOnline) switch
            {
                (null, true) => words.Online,
                ({ } line, true) => $"{line}, {words.AlsoOnline}",
                var (line, _) => line,
            };

        /// <summary>When it is, with all its days; null if only a period is known.</summary>
        public string? DescribeTimes(ActivityView activity, DateTimeOffset now) =>
            activity is { Starts: { } starts, Ends: { } ends }
                ? words.DescribeCourseMeetings(activity, now) ?? NorwegianDates.FormatDateTimeRange(starts, ends, words, now)
                : null;

        /// <summary>
        /// When a course meets that has days without it in between, e.g. "8 ganger. Første gang tirsdag 7. september
        /// kl. 18–20, siste gang 26. oktober"; null for others.
        /// </summary>
        private string? DescribeCourseMeetings(ActivityView activity, DateTimeOffset now)
        {
            var days = activity.CourseDays;
            if (
                days.Zip(days.Skip(1))
                    .All(pair => Nights(pair.First.Ends - ActivityView.Night, pair.Second.Starts) <= 1)
            )
            {
                return null;
            }

            var first = NorwegianDates.FormatDateTimeRange(days[0].Starts, days[0].Ends, words, now);
            var last = NorwegianDates.FormatDate(days[^1].Ends - ActivityView.Night, words, now);
            return words[
                $"{days.Length} ganger. Første gang {first}, siste gang {last}",
                $"{days.Length} gonger. Første gong {first}, siste gong {last}",
                $"{days.Length} sessions. The first is on {first}, the last on {last}"];

            static int Nights(DateTimeOffset from, DateTimeOffset to) =>
                (NorwegianDates.ToLocal(to).Date - NorwegianDates.ToLocal(from).Date).Days;
        }

        /// <summary>Says that it was moved, until it begins; null for others.</summary>
        public string? MovedNotice(ActivityView activity, DateTimeOffset now) =>
            activity
                is { MovedFrom: { } was, State: ActivityState.Confirmed or ActivityState.Open or ActivityState.Full }
            && activity.Starts > now
                ? $"{words["Flyttet fra", "Flytta frå", "Moved from"]} {NorwegianDates.FormatDateAndTime(was, words, now)}."
                : null;

        /// <summary>How many seats are left, e.g. "4 plasser igjen"; null if there is no limit.</summary>
        public string? SeatsLeftText(ActivityView activity)
        {
            if (
                activity.Profile.SignUpUrl is not null
                || activity.Pools.IsEmpty
                || activity.Pools.Any(pool => pool.Capacity is null)
            )
            {
                return null;
            }

            var left = activity.Pools.Sum(FreeSeatsIn);
            return left == 1
                ? words["1 plass igjen", "1 plass igjen", "1 place left"]
                : $"{left} {words["plasser igjen", "plassar igjen", "places left"]}";
        }
    }

    /// <summary>
    /// The number of seats that anybody can have. Those held for people of the organisers are not among them.
    /// </summary>
    public static int FreeSeatsIn(PoolView pool) =>
        Math.Max(0, (pool.Capacity ?? 0) - pool.Taken - pool.Offered - pool.Held);

    /// <summary>
    /// Where to go, e.g. "Sagatun Recovery, Hamar" if people know the town only. On the centre's own page its name and
    /// town would say nothing.
    /// </summary>
    public static string? DescribePlace(ActivityView activity, SiteContext at, OrganisationId? here = null)
    {
        if (activity.Profile.Location is { } location)
        {
            return location.Centre is { } house && house != here
                ? at.DescribeCentreVenue(house, activity.Profile.Place)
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
    public static string DescribeCentreVenue(this SiteContext at, OrganisationId centre, string? room)
    {
        var line = room is null ? at.NameOf(centre) : $"{at.NameOf(centre)}, {room}";
        var town = at.Centres.FirstOrDefault(it => it.Id == centre)?.Profile.Place;
        return town is null || line.Contains(town, StringComparison.OrdinalIgnoreCase) ? line : $"{line}, {town}";
    }
}
