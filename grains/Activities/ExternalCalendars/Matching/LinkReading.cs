using NetworkBackend.Agendas;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Whether a calendar has what an item follows.</summary>
internal enum LinkPresence
{
    Present,

    /// <summary>Of an offering's several series, some are missing.</summary>
    PartlyMissing,

    Missing,
    Unreadable,
    Private,

    /// <summary>A part of a split series is private. That part has no dates, so the item's may be among them.</summary>
    PartlyPrivate,

    /// <summary>The activity lies in the past.</summary>
    Over,
}

/// <summary>What a calendar says now about one item. Pure.</summary>
/// <param name="Series">For an offering: its series that are present, earliest first.</param>
/// <param name="Date">For an activity: its date, if that is present.</param>
internal sealed record LinkReading(
    CalendarLink Link,
    LinkPresence Presence,
    ImmutableArray<PublishedEntry> Series,
    EntryDate? Date,
    DateOnly Today
)
{
    /// <summary>Null if the calendar has none, as between two terms.</summary>
    public string? Title => Date?.Title ?? Series.LastOrDefault()?.Title;

    public string? Place => Date?.Place ?? Series.LastOrDefault()?.Place;

    public bool IsCancelled => Date?.IsCancelled ?? (!Series.IsEmpty && Series.All(it => it.IsCancelled));

    /// <summary>The texts that have changed since staff last saw them. An empty place changes nothing.</summary>
    public IEnumerable<ProgrammeField> UnansweredTexts
    {
        get
        {
            if (Link.IsOff && IsCancelled)
            {
                yield break;
            }

            if (Title is not null && CalendarLink.DigestOf(Title) != Link.TitleDigest)
            {
                yield return ProgrammeField.Title;
            }

            if (Place is not null && CalendarLink.DigestOf(Place) != Link.PlaceDigest)
            {
                yield return ProgrammeField.Place;
            }

            if (NoteDigests.Except(Link.PublishedNotes).Except(Link.DeclinedNotes).Any())
            {
                yield return ProgrammeField.Dates;
            }
        }
    }

    /// <summary>An offering's times with the dates that differ. Only ticked notes are among them.</summary>
    public WeeklyTimes Week
    {
        get
        {
            var held = IsCancelled ? Series : Series.RemoveAll(it => it.IsCancelled);
            return new(SeriesTimes.TimesOf(held, Today), SeriesTimes.ExceptionsOf(held, Link.PublishedNotes, Today));
        }
    }

    /// <summary>The places of an offering's single dates that staff have ticked.</summary>
    public ImmutableArray<DateNote> PlaceNotes => SeriesTimes.PlaceNotesOf(Series, Link.PublishedNotes, Today);

    private IEnumerable<string> NoteDigests => SeriesTimes.NotesOf(Series, Today).Select(it => it.Digest);

    public static LinkReading Of(CalendarLink link, CalendarContents contents)
    {
        var found = link.Keys.Select(contents.Find).OfType<PublishedEntry>().ToList();
        var usable = found.Where(it => it.Kind == EntryKind.Readable && CalendarContents.ShapeOf(it) == link.Shape);
        LinkReading reading = new(link, LinkPresence.Present, Series: [], Date: null, contents.Today);
        if (link.Shape == EntryShape.Weekly)
        {
            reading = reading with { Series = [.. usable.OrderBy(it => it.Rhythm!.From)] };
        }
        else
        {
            var dates = usable
                .SelectMany(it => it.Dates)
                .Where(it => link.UsualDay is null || it.UsualDay == link.UsualDay);
            reading = reading with { Date = dates.OrderBy(it => it.IsCancelled).FirstOrDefault() };
        }

        return reading with
        {
            Presence = reading.PresenceAmong(found),
        };
    }

    /// <summary>True if the calendar still has the entry of a past activity, and no part of that is private.</summary>
    public bool IsPastEntryPublic(CalendarContents contents)
    {
        var found = Link.Keys.Select(contents.Find).OfType<PublishedEntry>().ToList();
        return found.Count > 0
            && found.TrueForAll(it => it.Kind == EntryKind.Readable && CalendarContents.ShapeOf(it) == Link.Shape);
    }

    /// <summary>The reading of entries that no item follows yet, as if staff had ticked them.</summary>
    public static LinkReading OfNewSeries(string item, IEnumerable<PublishedEntry> series, DateOnly today)
    {
        CalendarLink link = new(item, EntryShape.Weekly, Keys: [], TitleDigest: "", PlaceDigest: "");
        ImmutableArray<PublishedEntry> ordered = [.. series.OrderBy(it => it.Rhythm!.From)];
        return new LinkReading(link, LinkPresence.Present, ordered, Date: null, today).Answered(isTicked: true);
    }

    /// <inheritdoc cref="OfNewSeries"/>
    public static LinkReading OfNewDate(string item, PublishedEntry entry, EntryDate date, DateOnly today)
    {
        CalendarLink link = new(item, CalendarContents.ShapeOf(entry), [entry.Key], TitleDigest: "", PlaceDigest: "")
        {
            UsualDay = entry.IsSeries ? date.UsualDay : null,
            LastDay = ProgrammeItem.LastDayOf(date.Ends),
        };
        return new LinkReading(link, LinkPresence.Present, Series: [], date, today).Answered(isTicked: true);
    }

    /// <summary>
    /// The reading after its item has followed. A series that has had its last date is let go, so that it is not missed
    /// when Outlook drops it.
    /// </summary>
    public LinkReading Followed()
    {
        var over = Series.Where(it => it.Rhythm!.Until < Today && it.Dates.IsEmpty).Select(it => it.Key);
        return this with { Link = Link with { Keys = Link.Keys.RemoveRange(over) } };
    }

    /// <summary>The link of an offering that follows only its series that are not private.</summary>
    public CalendarLink WithoutPrivateSeries(CalendarContents contents) =>
        Link with
        {
            Keys = Link.Keys.RemoveAll(it => contents.Find(it) is { Kind: EntryKind.Private }),
        };

    /// <summary>Takes in the item's state. A text that the item has already needs no answer.</summary>
    public LinkReading Observing(ProgrammeItem item) =>
        this with
        {
            Link = Link with
            {
                IsOff = item.Facts.IsOff,
                IsKept = Link.IsKept && Presence != LinkPresence.Present,
                LastDay = item.LastDay,
                TitleDigest = Title == item.Facts.Title ? CalendarLink.DigestOf(Title) : Link.TitleDigest,
                PlaceDigest = Place is not null && item.IsAt(Place) ? CalendarLink.DigestOf(Place) : Link.PlaceDigest,
            },
        };

    /// <summary>The reading after staff have seen its row. Ticked or not, they are not asked about it again.</summary>
    public LinkReading Answered(bool isTicked)
    {
        if (Presence is not (LinkPresence.Present or LinkPresence.PartlyMissing))
        {
            return this with { Link = Link with { IsKept = true } };
        }

        var published = isTicked ? NoteDigests.Except(Link.DeclinedNotes) : NoteDigests.Intersect(Link.PublishedNotes);
        var link = Link with
        {
            TitleDigest = Title is null ? Link.TitleDigest : CalendarLink.DigestOf(Title),
            PlaceDigest = Title is null ? Link.PlaceDigest : CalendarLink.DigestOf(Place),
            Keys = Link.Shape == EntryShape.Weekly ? [.. Series.Select(it => it.Key)] : Link.Keys,
            PublishedNotes = [.. published],
            DeclinedNotes = [.. NoteDigests.Except(published)],
        };
        return this with { Link = link, Presence = LinkPresence.Present };
    }

    public CalendarFacts ToFacts(string titleIfNone) =>
        new(Title ?? titleIfNone, Place)
        {
            Week = Link.Shape == EntryShape.Weekly ? Week : null,
            Dates = Date is null ? [] : [new(Date.Starts, Date.Ends, Date.IsWholeDays)],
            IsOff = IsCancelled,
            Notes = PlaceNotes,
        };

    private LinkPresence PresenceAmong(List<PublishedEntry> found)
    {
        var isWhole = Link.Shape == EntryShape.Weekly ? Series.Length == Link.Keys.Length : Date is not null;
        var isPrivate = found.Count > 0 && found.TrueForAll(it => it.Kind == EntryKind.Private);
        var isDatePrivate = Link.UsualDay is { } day && found.Exists(it => it.PrivateDays.Contains(day));
        return this switch
        {
            _ when isPrivate || (Date?.IsPrivate ?? isDatePrivate) => LinkPresence.Private,
            _ when !isWhole && found.Exists(it => it.Kind == EntryKind.Private) => LinkPresence.PartlyPrivate,
            _ when Link.IsOver(Today) => LinkPresence.Over,
            _ when isWhole => LinkPresence.Present,
            _ when found.Exists(it => it.Kind == EntryKind.Unreadable) => LinkPresence.Unreadable,
            { Series.IsEmpty: false } => LinkPresence.PartlyMissing,
            _ => LinkPresence.Missing,
        };
    }
}
