using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.ExternalCalendars;

/// <summary>A title or a place that only one date of a series has.</summary>
internal sealed record SeriesDateRemark(DateOnly Day, string? Title, string? Place)
{
    public string Digest => CalendarLink.DigestOf($"{Day.DayNumber} {Title} · {Place}");
}

/// <summary>Turns the series that an offering follows into its weekly times and the dates that differ. Pure.</summary>
internal static class SeriesTimes
{
    /// <summary>A series that has begun needs its first day only to count every second week.</summary>
    public static ImmutableArray<WeeklyTime> TimesOf(ImmutableArray<PublishedEntry> series, DateOnly today) =>
        [
            .. from entry in series
            let time = entry.Rhythm!
            select time.From <= today && time.Every == 1 ? time with { From = null } : time,
        ];

    public static IEnumerable<SeriesDateRemark> NotesOf(ImmutableArray<PublishedEntry> series, DateOnly today) =>
        from entry in series
        from date in entry.Dates
        where !date.IsCancelled && date.Day >= today
        let title = date.Title == entry.Title ? null : date.Title
        let place = date.Place == entry.Place ? null : date.Place
        where title is not null || place is not null
        select new SeriesDateRemark(date.Day, title, place);

    /// <summary>
    /// The published places of single dates. They become notes, which also reach calendars that hide the group's name.
    /// </summary>
    public static ImmutableArray<DateNote> PlaceNotesOf(
        ImmutableArray<PublishedEntry> series,
        ImmutableArray<string> publishedNotes,
        DateOnly today
    ) =>
        [
            .. from remark in NotesOf(series, today)
            where remark.Place is not null && publishedNotes.Contains(remark.Digest)
            group remark.Place by remark.Day into places
            orderby places.Key
            let line = $"Oppmøte: {string.Join(" / ", places.Distinct())}" // the same in Bokmål and Nynorsk
            select new DateNote(places.Key, Shorten(line, DateNoteLimits.Text)),
        ];

    /// <summary>The coming days on which a date is cancelled, moved to or from, or has a published title.</summary>
    public static ImmutableArray<WeeklyException> ExceptionsOf(
        ImmutableArray<PublishedEntry> series,
        ImmutableArray<string> publishedNotes,
        DateOnly today
    )
    {
        var notes = NotesOf(series, today)
            .Where(it => it.Title is not null && publishedNotes.Contains(it.Digest))
            .ToLookup(it => it.Day);
        var held = series.SelectMany(it => it.Dates).Where(it => !it.IsCancelled).ToLookup(it => it.Day);
        var changedDays = series.SelectMany(ChangedDaysOf).Where(it => it >= today).ToHashSet();
        return [.. changedDays.Union(notes.Select(it => it.Key)).Order().Select(ExceptionOn)];

        WeeklyException ExceptionOn(DateOnly day)
        {
            var isUsual = !changedDays.Contains(day);
            var times = held[day].Select(TimeOf).Distinct().OrderBy(it => it.Starts);
            var note = notes[day].Select(it => Shorten(it.Title!, WeeklyExceptionLimits.Reason)).FirstOrDefault();
            return new(day, Until: null, isUsual ? [] : [.. times], AsUsual: isUsual, Reason: note);
        }
    }

    /// <summary>One long note must not keep a whole series from being published.</summary>
    private static string Shorten(string note, int maxLength)
    {
        if (note.Length <= maxLength)
        {
            return note;
        }

        var end = char.IsLowSurrogate(note[maxLength - 1]) ? maxLength - 2 : maxLength - 1;
        return $"{note[..end]}…";
    }

    private static IEnumerable<DateOnly> ChangedDaysOf(PublishedEntry entry)
    {
        WeeklyTimes usual = new([entry.Rhythm!], Exceptions: []);
        foreach (var date in entry.Dates)
        {
            var isAsUsual = date.Day == date.UsualDay && usual.UsualTimesOn(date.Day).Contains(PlainTimeOf(date));
            if (date.IsCancelled || !isAsUsual)
            {
                yield return date.UsualDay;
                yield return date.Day;
            }
        }
    }

    private static TimeOfDay PlainTimeOf(EntryDate date) =>
        new(TimeOnly.FromDateTime(date.Starts), TimeOnly.FromDateTime(date.Ends));

    /// <summary>A calendar has the day of the end too, so a night is no slip.</summary>
    private static TimeOfDay TimeOf(EntryDate date)
    {
        var time = PlainTimeOf(date);
        return time with { Overnight = time.LooksLikeSlip };
    }
}
