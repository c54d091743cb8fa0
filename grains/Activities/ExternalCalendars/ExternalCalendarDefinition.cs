namespace NetworkBackend.ExternalCalendars;

/// <summary>
/// Defines a centre's calendar. It has no read model: its tasks come from <see cref="CalendarPolls"/>.
/// </summary>
internal sealed class ExternalCalendarDefinition : IAggregateDefinition<ExternalCalendar, ExternalCalendarEvent>
{
    public string GrainTypeName => "calendar";

    public char KeyPrefix => 'k';

    public ExternalCalendar InitialState => ExternalCalendar.None;

    public ImmutableArray<string> ReadModelTableNames => [];

    public int SnapshotFormatVersion => 2;

    public ExternalCalendar With(ExternalCalendar state, ExternalCalendarEvent change) => state.With(change);

    public string AuditSentence(string id, ExternalCalendarEvent change) =>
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
        AppliedEvent<ExternalCalendar, ExternalCalendarEvent> applied
    ) => [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<ExternalCalendar, ExternalCalendarEvent> applied) => [];
}
