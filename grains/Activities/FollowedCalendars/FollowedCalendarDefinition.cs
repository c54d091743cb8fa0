namespace NetworkBackend.FollowedCalendars;

/// <summary>
/// Defines a centre's calendar. It has no read model: its tasks come from <see cref="CalendarPolls"/>.
/// </summary>
internal sealed class FollowedCalendarDefinition : IAggregateDefinition<FollowedCalendar, FollowedCalendarEvent>
{
    public string GrainTypeName => "calendar";

    public char KeyPrefix => 'k';

    public FollowedCalendar InitialState => FollowedCalendar.None;

    public ImmutableArray<string> ReadModelTableNames => [];

    public int SnapshotFormatVersion => 1;

    public FollowedCalendar With(FollowedCalendar state, FollowedCalendarEvent change) => state.With(change);

    public string AuditSentence(string id, FollowedCalendarEvent change) =>
        change switch
        {
            CalendarFollowed => $"entered the address of the calendar that {id} follows",
            CalendarStopped => $"stopped following the calendar of {id}",
            CalendarItemLinked linked => $"noted what {linked.Link.Item} follows in the calendar of {id}",
            CalendarItemReleased released => $"released {released.Item} from the calendar of {id}",
            CalendarEntriesDeclined declined => $"left {declined.Keys.Length} entries in the calendar of {id} unticked",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(
        AppliedEvent<FollowedCalendar, FollowedCalendarEvent> applied
    ) => [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<FollowedCalendar, FollowedCalendarEvent> applied) => [];
}
