using NetworkBackend.Changes;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>Maps the events of opening hours to state and read-model rows.</summary>
internal sealed class HoursDefinition : IAggregateDefinition<CentreOpeningHours, HoursEvent>
{
    public string GrainTypeName => "hours";

    public char KeyPrefix => 'o';

    public CentreOpeningHours InitialState => CentreOpeningHours.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["opening_hours", "change", DeadlineRows.Table];

    public ImmutableArray<string> EditEventTypes { get; } = ["hours.written", "hours.checked"];

    public int SnapshotFormatVersion => 2;

    public CentreOpeningHours With(CentreOpeningHours state, HoursEvent change) => state.With(change);

    public string AuditSentence(string id, HoursEvent change) =>
        change switch
        {
            HoursWritten => $"wrote the opening hours of {id}",
            HoursChecked => $"checked the opening hours of {id}",
            HoursFollowed => $"gave the opening hours of {id} the centre's telephone number or address",
            HoursTidied => $"forgot past exceptions of the opening hours of {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<CentreOpeningHours, HoursEvent> applied) =>
        [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<CentreOpeningHours, HoursEvent> applied) =>
        [
            Statement.Of(
                $"""
                INSERT INTO opening_hours (centre, version, hours)
                VALUES ({applied.Id}, {applied.Version}, {JournalJson.Write(applied.After.Hours)})
                ON CONFLICT (centre) DO UPDATE SET version = excluded.version, hours = excluded.hours
                """
            ),
            // The centre's contact details show the hours, so the centre has changed, although its own revision is the
            // same.
            PublicChanges.InsertPublicChangeStatement(
                "hours.changed",
                "centre",
                applied.Id,
                applied.Version,
                applied.At
            ),
            Statement.Of(
                $"UPDATE change SET revision = (SELECT version FROM centre_row WHERE id = {applied.Id}) WHERE seq = {EventPosition.OfThisEvent}"
            ),
            .. DeadlineRows.RowsForChange(
                $"hours/o:{applied.Id}",
                applied.Before.Hours?.Week.NextExpiryTime,
                applied.After.Hours?.Week.NextExpiryTime
            ),
        ];
}
