using NetworkBackend.Agendas;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Lists.Matching;

namespace NetworkBackend.ExternalCalendars;

/// <summary>A date of a followed series that has no activity yet.</summary>
/// <param name="Model">The series' latest activity with the same title and place, which staff have published.</param>
internal sealed record AddedDate(LinkReading Reading, CalendarLink Model);

/// <summary>Works out what to offer staff of the entries and dates that no item follows. Pure.</summary>
/// <param name="items">The centre's own offerings and activities.</param>
internal sealed class UnfollowedEntries(
    ExternalCalendar calendar,
    CalendarContents contents,
    IEnumerable<ProgrammeItem> items
)
{
    private readonly ILookup<string, CalendarLink> _linksByKey = calendar
        .Links.SelectMany(link => link.Keys, (link, key) => (link, key))
        .ToLookup(it => it.key, it => it.link);

    private readonly ILookup<string, ProgrammeItem> _namesakes = items
        .Where(it => !it.Facts.IsOff)
        .ToLookup(it => Names.Normalise(it.Facts.Title));

    private readonly HashSet<string> _declined = [.. calendar.Declined];

    /// <summary>The dates that are published without asking, because staff have ticked their series.</summary>
    public IEnumerable<AddedDate> AddedDates() =>
        from entry in contents.Coming
        from date in UnlinkedDatesOf(entry)
        let model = ModelFor(entry, date)
        where model is not null && !_namesakes[Names.Normalise(date.Title)].Any(it => IsOnlyOn(it, date))
        select new AddedDate(LinkReading.OfNewDate("", entry, date, contents.Today), model);

    public IEnumerable<CalendarProposal> Offers()
    {
        var offers = SeriesOffers().Concat(DateOffers()).Concat(UnreadableOffers());
        return offers.Select(it => it with { Row = it.Row with { IsDeclined = it.Keys.All(_declined.Contains) } });
    }

    /// <summary>Series with the same title and place are one group: a split series, or one for each weekday.</summary>
    private IEnumerable<CalendarProposal> SeriesOffers()
    {
        var groups = contents
            .Coming.Where(it => it.Rhythm is not null)
            .Where(it => !_linksByKey[it.Key].Any(link => link.Shape == EntryShape.Weekly))
            .GroupBy(it => (Name: Names.Normalise(it.Title), it.Place, IsDeclined: _declined.Contains(it.Key)))
            .ToList();
        var groupsByName = groups.ToLookup(it => (it.Key.Name, it.Key.IsDeclined));
        foreach (var group in groups)
        {
            var (name, place, isDeclined) = group.Key;
            var offerings = _namesakes[name].Where(it => it.Activity is null).ToList();
            var isOnlyPair = offerings.Count == 1 && groupsByName[(name, isDeclined)].Count() == 1;
            var matches = offerings.FindAll(it => IsMatch(it, place, isOnlyPair));
            var existing = matches is [var only] ? only : null;
            var series = group.Concat(SeriesFollowedBy(existing));
            var reading = LinkReading.OfNewSeries(existing?.Id ?? "", series, contents.Today);
            yield return Offer([.. group.Select(it => it.Key)], [reading], existing);
        }
    }

    /// <summary>The name is enough for one group and one entry. Otherwise the place has to agree too.</summary>
    private bool IsMatch(ProgrammeItem offering, string? place, bool isOnlyPair)
    {
        var followed = SeriesFollowedBy(offering).ToList();
        if (followed.Count > 0)
        {
            return followed[^1].Place == place;
        }

        return isOnlyPair || (place is not null && offering.IsAt(place));
    }

    private IEnumerable<PublishedEntry> SeriesFollowedBy(ProgrammeItem? offering) =>
        calendar.Links.Where(it => it.Item == offering?.Id).SelectMany(it => LinkReading.Of(it, contents).Series);

    /// <summary>A series is one row, apart from dates with texts of their own and dates that the centre has.</summary>
    private IEnumerable<CalendarProposal> DateOffers()
    {
        var taken = calendar.Links.Select(it => it.Item).ToHashSet();
        foreach (var entry in contents.Coming)
        {
            List<LinkReading> usual = [];
            foreach (var date in UnlinkedDatesOf(entry))
            {
                var existing = _namesakes[Names.Normalise(date.Title)]
                    .FirstOrDefault(it => IsOnlyOn(it, date) && !taken.Contains(it.Id));
                if (existing is not null)
                {
                    taken.Add(existing.Id);
                }

                var reading = LinkReading.OfNewDate(existing?.Id ?? "", entry, date, contents.Today);
                var isUsual = (date.Title, date.Place) == (entry.Title, entry.Place);
                if (existing is null && isUsual)
                {
                    usual.Add(reading);
                }
                else
                {
                    var key = entry.IsSeries ? KeyOf(entry, date) : entry.Key;
                    yield return Offer([key], [reading], existing);
                }
            }

            if (usual.Count > 0)
            {
                yield return Offer([entry.Key], [.. usual], existing: null);
            }
        }
    }

    /// <summary>Their key differs from the entry's, so that a mended entry is asked about again.</summary>
    private IEnumerable<CalendarProposal> UnreadableOffers() =>
        from entry in contents.Unreadable
        where !_linksByKey.Contains(entry.Key) && !_declined.Contains(entry.Key)
        let row = new CalendarRow(CalendarRowKind.Unreadable, InProgramme: null, new(entry.Title, Place: null))
        select new CalendarProposal(row, [CalendarLink.DigestOf($"{entry.Key} unreadable")], Readings: []);

    private CalendarProposal Offer(
        ImmutableArray<string> keys,
        ImmutableArray<LinkReading> readings,
        ProgrammeItem? existing
    )
    {
        var facts = readings[0].ToFacts("") with { Dates = [.. readings.SelectMany(it => it.ToFacts("").Dates)] };
        var sharesName = _namesakes[Names.Normalise(facts.Title)].Any(it => CouldDouble(it, facts));
        CalendarRow row = new(existing is null ? CalendarRowKind.New : CalendarRowKind.Existing, existing?.Facts, facts)
        {
            HasNamesake = existing is null && sharesName,
        };
        return new(row, keys, readings);
    }

    /// <summary>Activities with one name on different days do not double each other.</summary>
    private static bool CouldDouble(ProgrammeItem item, CalendarFacts entry) =>
        item.Facts.Dates is not [var span]
        || entry.Week is not null
        || entry.Dates.Any(it => it.Starts.Date <= span.Ends && span.Starts.Date <= it.Ends);

    /// <summary>One entry never stands for a course of several days.</summary>
    private static bool IsOnlyOn(ProgrammeItem item, EntryDate date) =>
        item.Facts.Dates is [var span]
        && span.Starts.Date == date.Starts.Date
        && ActivityOccurrences.PrecisionAndDaysOf(item.Activity!).Days.Length == 1;

    private static string KeyOf(PublishedEntry entry, EntryDate date) =>
        CalendarLink.DigestOf($"{entry.Key} {date.UsualDay.DayNumber}");

    private IEnumerable<EntryDate> UnlinkedDatesOf(PublishedEntry entry)
    {
        var shape = CalendarContents.ShapeOf(entry);
        var links = _linksByKey[entry.Key].Where(it => it.Shape == shape && !it.IsOver(contents.Today)).ToList();
        var dates = shape == EntryShape.Weekly ? [] : contents.ComingDatesOf(entry);
        return dates.Where(date => !links.Exists(it => it.UsualDay is null || it.UsualDay == date.UsualDay));
    }

    private CalendarLink? ModelFor(PublishedEntry entry, EntryDate date)
    {
        if (!entry.IsSeries || _declined.Contains(entry.Key) || _declined.Contains(KeyOf(entry, date)))
        {
            return null;
        }

        // Dates that have left the series may have moved to these days, so staff see both together.
        var links = _linksByKey[entry.Key].Where(it => it.Shape == EntryShape.Dated).ToList();
        var inUse = links.Where(it => !it.IsOff && !it.IsKept);
        if (inUse.Any(it => LinkReading.Of(it, contents).Presence == LinkPresence.Missing))
        {
            return null;
        }

        var latest = links
            .Where(it => it.TitleDigest == CalendarLink.DigestOf(date.Title))
            .Where(it => date.Place is null || it.PlaceDigest == CalendarLink.DigestOf(date.Place))
            .MaxBy(it => it.UsualDay);
        return latest is { IsOff: false, IsPrivate: false } ? latest : null;
    }
}
