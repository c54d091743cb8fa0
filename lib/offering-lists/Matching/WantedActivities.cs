using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Lists.Matching;

/// <summary>Says how dated rows want an activity to be.</summary>
internal static class WantedActivities
{
    /// <summary>An activity without a price has not said that it is free. The word is the same in Nynorsk.</summary>
    private const string Free = "Gratis";

    /// <summary>It takes no sign-ups here, so people get in touch if the list asks for one, or if it is online.</summary>
    public static WantedActivity ForNew(ListMatch match)
    {
        var row = match.FirstRow;
        var facts = row.Facts!;
        var text = facts.Texts[0];
        var needsContact = facts.Access == OfferingAccess.SignUp || facts.Place.Town is null;
        return WithPlace(facts.Place) with
        {
            Title = text.Title,
            Summary = text.Body.Length > 0 ? text.Body : null,
            Language = text.Language,
            Time = ActivityDates.ToActivityTime(row.Date!),
            Price = row.HasPrice ? facts.Price ?? Free : null,
            Access = needsContact ? OfferingAccess.ContactFirst : facts.Access,
            Tags = [.. SuggestedTag.All.Where(tag => facts.ForWhom.Any(it => it == tag.ForWhom)).Select(it => it.Tag)],
        };
    }

    /// <summary>Has only what the rows say, and what differs.</summary>
    public static WantedActivity ForExisting(ListMatch match)
    {
        var activity = match.Activity!;
        var row = match.FirstRow;
        if (row.Date is null || ActivityDates.HasSeveralDays(activity))
        {
            return WithMovedDays(match);
        }

        var facts = row.Facts!;
        var profile = activity.Profile;
        var wanted = RowComparison.HasSamePlace(row, activity) ? new() : WithPlace(facts.Place);
        var comesOnSite = activity.Format == ActivityFormat.Digital && wanted.Location is not null;
        return wanted with
        {
            Format = comesOnSite ? ActivityFormat.Physical : wanted.Format,
            Time = ActivityDates.DatesOf(activity).Contains(row.Date) ? null : ActivityDates.ToActivityTime(row.Date),
            Price = RowComparison.HasSamePrice(row, profile.Price) ? null : facts.Price ?? Free,
            Summary = RowComparison.HasSameDescription(row, profile.Summary) ? null : facts.Texts[0].Body,
        };
    }

    /// <summary>The dates that the rows give other hours, in their order.</summary>
    public static IEnumerable<ImportedRow> RowsWithNewTimes(ListMatch match) =>
        match.Rows.Where(it => it.Date is not null && !ActivityDates.DatesOf(match.Activity!).Contains(it.Date));

    /// <summary>A row changes the hours of its own day. The course's other days, place and price stay.</summary>
    private static WantedActivity WithMovedDays(ListMatch match)
    {
        var course = match.Activity!;
        var moved = RowsWithNewTimes(match).ToLookup(it => it.Date!.Day, it => ActivityDates.ToActivityTime(it.Date!));
        if (moved.Count == 0)
        {
            return new();
        }

        ImmutableArray<ProgrammeSession> sessions =
        [
            .. from session in course.Programme.OrderBy(it => it.Starts)
            let time = moved[ActivityDates.ToDatedTime(session.Starts, session.Ends).Day].FirstOrDefault()
            select new ProgrammeSession(
                time?.Starts ?? AtInstant(session.Starts),
                time?.Ends ?? AtInstant(session.Ends),
                session.Title,
                session.Track,
                session.Room,
                session.Speakers
            ),
        ];
        var starts = moved[course.CourseDays[0].Day].FirstOrDefault()?.Starts ?? AtInstant(course.Starts!.Value);
        var ends = moved[course.CourseDays[^1].Day].FirstOrDefault()?.Ends ?? AtInstant(course.Ends!.Value);
        return new() { Time = new(starts, ends, Period: null), Sessions = sessions };
    }

    private static WantedActivity WithPlace(OfferingPlace place)
    {
        if (place.Town is null)
        {
            return new() { Format = ActivityFormat.Digital };
        }

        if (place.Location is { Kind: LocationKind.House })
        {
            return new() { Place = place.Venue ?? "", Location = place.Location };
        }

        var hasTown = place.Address?.Contains(place.Town.Split(',')[0], StringComparison.OrdinalIgnoreCase) == true;
        string?[] parts = [place.Venue, place.Address, hasTown ? null : place.Town];
        return new() { Place = string.Join(", ", parts.OfType<string>()), Location = Location.Elsewhere };
    }

    private static Moment AtInstant(DateTimeOffset instant) => new(instant, Local: null);
}
