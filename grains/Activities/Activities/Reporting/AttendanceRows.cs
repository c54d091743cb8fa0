using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>
/// The read-model rows of a held activity, one for each centre that organised it then. Before that there are none;
/// afterwards recording attendance costs one statement.
/// </summary>
internal static class AttendanceRows
{
    public const string Table = "attendance";

    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var organisers = ListCountedCentres(applied.After);
        var earlierOrganisers = ListCountedCentres(applied.Before);
        if (!organisers.SequenceEqual(earlierOrganisers))
        {
            var rows = organisers.Select(centre =>
                InsertRowStatement(applied.Id, applied.After, centre, organisers.Length > 1)
            );
            return [Statement.Of($"DELETE FROM attendance WHERE activity = {applied.Id}"), .. rows];
        }

        if (organisers.Length == 0)
        {
            return [];
        }

        var counts = AttendanceFigures.Of(applied.After);
        return counts == AttendanceFigures.Of(applied.Before) ? [] : [UpdateCountsStatement(applied.Id, counts)];
    }

    private static OrganisationId[] ListCountedCentres(Activity activity) =>
        activity.Phase >= ActivityPhase.Held
            ? [.. activity.OrganisingCentres, .. activity.CoOrganiserConsents.LeftAfterHeldIds]
            : [];

    private static Statement InsertRowStatement(string id, Activity activity, OrganisationId centre, bool isJoint)
    {
        var dated = ActivityRows.SortDate(activity.Times);
        long year = Oslo.DayOf(dated).Year;
        var joint = isJoint ? 1L : 0L;
        var counts = AttendanceFigures.Of(activity);
        return Statement.Of(
            $"""
            INSERT INTO attendance (centre, year, kind, activity, dated, joint, taken_physical, taken_digital, attended_physical, attended_digital)
            VALUES ({centre.Value}, {year}, {activity.Facts!.Profile.Kind.LowerCaseName()}, {id}, {dated}, {joint},
              {counts.PhysicalSeatsTaken}, {counts.DigitalSeatsTaken}, {counts.AttendedPhysical}, {counts.AttendedDigital})
            """
        );
    }

    private static Statement UpdateCountsStatement(string id, AttendanceFigures to) =>
        Statement.Of(
            $"""
            UPDATE attendance SET taken_physical = {to.PhysicalSeatsTaken}, taken_digital = {to.DigitalSeatsTaken}, attended_physical = {to.AttendedPhysical}, attended_digital = {to.AttendedDigital}
            WHERE activity = {id}
            """
        );

    private readonly record struct AttendanceFigures(
        long PhysicalSeatsTaken,
        long DigitalSeatsTaken,
        long AttendedPhysical,
        long AttendedDigital
    )
    {
        /// <summary>The figures are public, so they must agree with the activity's public numbers.</summary>
        public static AttendanceFigures Of(Activity activity)
        {
            var pools = PoolViews.Of(activity).ToDictionary(it => it.Mode);
            var physical = pools.GetValueOrDefault(AttendanceMode.Physical);
            var digital = pools.GetValueOrDefault(AttendanceMode.Digital);
            return new(physical?.Taken ?? 0, digital?.Taken ?? 0, physical?.Attended ?? 0, digital?.Attended ?? 0);
        }
    }
}
