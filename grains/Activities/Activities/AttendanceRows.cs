using NetworkBackend.Activities.Seating;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>
/// The read-model rows of a held activity, one for each organiser. Before that there are none; afterwards recording attendance costs one statement.
/// </summary>
internal static class AttendanceRows
{
    public const string Table = "attendance";

    public static IEnumerable<Statement> Of(AppliedEvent<Activity, ActivityEvent> applied)
    {
        OrganisationId[] organisers = applied.After.Phase >= ActivityPhase.Held ? [.. applied.After.Centres] : [];
        var earlierOrganisers = applied.Before.Phase >= ActivityPhase.Held ? applied.Before.Centres : [];
        if (!organisers.SequenceEqual(earlierOrganisers))
        {
            var rows = organisers.Select(centre => Row(applied.Id, applied.After, centre, organisers.Length > 1));
            return [Statement.Of($"DELETE FROM attendance WHERE activity = {applied.Id}"), .. rows];
        }

        if (organisers.Length == 0)
        {
            return [];
        }

        var counts = Counts.Of(applied.After);
        return counts == Counts.Of(applied.Before) ? [] : [Update(applied.Id, counts)];
    }

    private static Statement Row(string id, Activity activity, OrganisationId centre, bool isJoint)
    {
        var dated = ActivityRows.Dated(activity.Times);
        long year = Oslo.DayOf(dated).Year;
        var joint = isJoint ? 1L : 0L;
        var counts = Counts.Of(activity);
        return Statement.Of(
            $"""
            INSERT INTO attendance (centre, year, kind, activity, dated, joint, taken_physical, taken_digital, attended_physical, attended_digital)
            VALUES ({centre.Value}, {year}, {activity.Facts!.Profile.Kind.LowerCaseName()}, {id}, {dated}, {joint},
              {counts.TakenPhysical}, {counts.TakenDigital}, {counts.AttendedPhysical}, {counts.AttendedDigital})
            """
        );
    }

    private static Statement Update(string id, Counts to) =>
        Statement.Of(
            $"""
            UPDATE attendance SET taken_physical = {to.TakenPhysical}, taken_digital = {to.TakenDigital}, attended_physical = {to.AttendedPhysical}, attended_digital = {to.AttendedDigital}
            WHERE activity = {id}
            """
        );

    private readonly record struct Counts(
        long TakenPhysical,
        long TakenDigital,
        long AttendedPhysical,
        long AttendedDigital
    )
    {
        /// <summary>The figures are public, so they must agree with the activity's public numbers.</summary>
        public static Counts Of(Activity activity)
        {
            var pools = PoolViews.Of(activity).ToDictionary(it => it.Mode);
            var physical = pools.GetValueOrDefault(AttendanceMode.Physical);
            var digital = pools.GetValueOrDefault(AttendanceMode.Digital);
            return new(physical?.Taken ?? 0, digital?.Taken ?? 0, physical?.Attended ?? 0, digital?.Attended ?? 0);
        }
    }
}
