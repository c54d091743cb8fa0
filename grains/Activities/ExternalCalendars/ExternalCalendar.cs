using NetworkBackend.Centres;

namespace NetworkBackend.ExternalCalendars;

/// <summary>The state of a centre's calendar.</summary>
internal sealed record ExternalCalendar
{
    public static ExternalCalendar None { get; } = new();

    public bool IsFollowed { get; init; }

    /// <summary>In the order in which they were made.</summary>
    public ImmutableArray<CalendarLink> Links { get; init; } = [];

    /// <summary>The keys of the entries that staff have left unticked. Nothing else is stored of those.</summary>
    public ImmutableArray<string> Declined { get; init; } = [];

    public static Refusal? CheckIsEditor(Caller by, OrganisationId centre) =>
        by.MayEditFor(centre) ? null : ExternalCalendarRefusals.NotAnEditor;

    public static Refusal? CheckCentre(bool isCentre, bool isClosed)
    {
        if (!isCentre)
        {
            return CentreRefusals.NotFound;
        }

        return isClosed ? CentreRefusals.Closed : null;
    }

    public Refusal? CheckIsFollowed() => IsFollowed ? null : ExternalCalendarRefusals.NotFollowed;

    /// <summary>The links of items whose coming dates depend on the calendar.</summary>
    public IEnumerable<CalendarLink> LinksInUse(DateOnly today) =>
        Links.Where(it => it is { Keys.IsEmpty: false, IsOff: false, IsKept: false } && !it.IsOver(today));

    /// <param name="storeAddress">Stores the address outside the event log, because it can be a secret.</param>
    public static Decision<ExternalCalendarEvent> Subscribe(Statement storeAddress) =>
        Decision.Of<ExternalCalendarEvent>(new CalendarFollowed()).Writing(storeAddress);

    public Decision<ExternalCalendarEvent> Unsubscribe(OrganisationId centre, DateTimeOffset now) =>
        StopFollowing().Writing(CalendarPolls.EraseAddress(centre, now));

    public Decision<ExternalCalendarEvent> StopFollowing() => IsFollowed ? new CalendarStopped() : Decision.AlreadySo;

    /// <summary>Stores those of the links that are new or differ.</summary>
    public Decision<ExternalCalendarEvent> LinkItems(IEnumerable<CalendarLink> links)
    {
        var stored = Links.ToDictionary(it => it.Item);
        var changed = links.Where(it => !stored.TryGetValue(it.Item, out var earlier) || !earlier.IsSameAs(it));
        return changed.Select(ExternalCalendarEvent (it) => new CalendarItemLinked(it)).ToImmutableArray();
    }

    public Decision<ExternalCalendarEvent> ReleaseItems(IEnumerable<string> items) =>
        items
            .Intersect(Links.Select(it => it.Item))
            .Select(ExternalCalendarEvent (it) => new CalendarItemReleased(it))
            .ToImmutableArray();

    /// <summary>Replaces the declined entries.</summary>
    public Decision<ExternalCalendarEvent> ReplaceDeclinedEntries(IEnumerable<string> keys)
    {
        ImmutableArray<string> sorted = [.. keys.Distinct().Order(StringComparer.Ordinal)];
        return sorted.SequenceEqual(Declined) ? Decision.AlreadySo : new CalendarEntriesDeclined(sorted);
    }

    public ExternalCalendar With(ExternalCalendarEvent change) =>
        change switch
        {
            CalendarFollowed => this with { IsFollowed = true },
            CalendarStopped => this with { IsFollowed = false, Declined = [] },
            CalendarItemLinked linked => WithLink(linked.Link),
            CalendarItemReleased released => this with { Links = Links.RemoveAll(it => it.Item == released.Item) },
            CalendarEntriesDeclined declined => this with { Declined = declined.Keys },
            _ => this,
        };

    private ExternalCalendar WithLink(CalendarLink link)
    {
        var earlier = Links.FirstOrDefault(it => it.Item == link.Item);
        return this with { Links = earlier is null ? Links.Add(link) : Links.Replace(earlier, link) };
    }
}
