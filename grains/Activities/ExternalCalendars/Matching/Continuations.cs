using NetworkBackend.Formats.CalendarReading;

namespace NetworkBackend.ExternalCalendars;

/// <summary>
/// Finds new UIDs that continue a followed entry: they have its title, and it has ended or vanished. Calendars make one
/// for «this and all following», and when somebody deletes an entry and types it again. Pure.
/// </summary>
internal static class Continuations
{
    /// <summary>A series that moves to an earlier weekday can begin before the last date of its predecessor.</summary>
    private const int MaxDaysOfOverlap = 6;

    /// <summary>Returns the links in which a new entry has joined or replaced an earlier one.</summary>
    public static IEnumerable<CalendarLink> Find(ExternalCalendar calendar, CalendarContents contents)
    {
        var known = calendar.Links.SelectMany(it => it.Keys).Concat(calendar.Declined).ToHashSet();
        var after = calendar;
        foreach (var entry in contents.Coming.Where(it => !known.Contains(it.Key)))
        {
            var title = CalendarLink.DigestOf(entry.Title);
            var shape = CalendarContents.ShapeOf(entry);
            var namesakes = after.Links.Where(it => it.TitleDigest == title && it.Shape == shape && !it.IsOff).ToList();
            var continued = shape switch
            {
                EntryShape.Weekly => ContinueOffering(namesakes, entry, contents),
                EntryShape.Dated => ContinueDates(namesakes, entry, contents),
                _ => ContinueAppointment(namesakes, entry, contents),
            };
            after = continued.Aggregate(after, (state, link) => state.With(new CalendarItemLinked(link)));
        }

        return after.Links.Except(calendar.Links);
    }

    private static IEnumerable<CalendarLink> ContinueOffering(
        List<CalendarLink> namesakes,
        PublishedEntry entry,
        CalendarContents contents
    )
    {
        if (namesakes.FindAll(it => HasOpenEnd(it, entry, contents)) is not [var link])
        {
            return [];
        }

        var vanished = link.Keys.Where(it => contents.Find(it) is null).Take(1);
        return [link with { Keys = [.. link.Keys.Except(vanished), entry.Key] }];
    }

    /// <summary>True if one of its series has ended or vanished, and no other one has taken its place yet.</summary>
    private static bool HasOpenEnd(CalendarLink link, PublishedEntry entry, CalendarContents contents)
    {
        var series = link.Keys.Select(contents.Find).OfType<PublishedEntry>().ToList();
        if (link.Keys.IsEmpty || series.Count < link.Keys.Length)
        {
            return true;
        }

        var ending = series.FindAll(it => EndsBefore(it, entry));
        var successors = series.Count(later => ending.Exists(it => it != later && EndsBefore(it, later)));
        return ending.Count > successors;
    }

    private static IEnumerable<CalendarLink> ContinueDates(
        List<CalendarLink> namesakes,
        PublishedEntry entry,
        CalendarContents contents
    )
    {
        var recently = contents.Today.AddMonths(-CalendarReader.MonthsAhead);
        var lastKeys = namesakes.Where(it => !it.IsOver(recently)).Select(it => it.Keys[^1]).Distinct();
        var ended = lastKeys.Where(key => contents.Find(key) is not { } earlier || EndsBefore(earlier, entry));
        return ended.ToList() is [var predecessor]
            ? namesakes.Where(it => it.Keys[^1] == predecessor).Select(it => it with { Keys = it.Keys.Add(entry.Key) })
            : [];
    }

    /// <summary>
    /// An appointment that has taken place is not continued: the next one with its title is asked about.
    /// </summary>
    private static IEnumerable<CalendarLink> ContinueAppointment(
        List<CalendarLink> namesakes,
        PublishedEntry entry,
        CalendarContents contents
    )
    {
        var awaited = namesakes.FindAll(it => !it.IsOver(contents.Today) && !it.IsKept);
        var vanished = awaited.FindAll(it => contents.Find(it.Keys[0]) is null);
        var onSameDay = vanished.FindAll(it => it.LastDay == ProgrammeItem.LastDayOf(entry.Dates[0].Ends));
        return (onSameDay.Count > 0 ? onSameDay : vanished) is [var link] ? [link with { Keys = [entry.Key] }] : [];
    }

    private static bool EndsBefore(PublishedEntry earlier, PublishedEntry later)
    {
        var firstDay = later.Rhythm?.From ?? later.Dates.FirstOrDefault()?.Day;
        return earlier.LastDay <= firstDay?.AddDays(MaxDaysOfOverlap);
    }
}
