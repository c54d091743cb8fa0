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
        var had = applied.Before.Phase >= ActivityPhase.Held ? applied.Before.Centres : [];
        return !organisers.SequenceEqual(had)
                ?
                [
                    Statement.Of($"DELETE FROM attendance WHERE activity = {applied.Id}"),
                    .. organisers.Select(centre => Row(applied.Id, applied.After, centre, organisers.Length > 1)),
                ]
            : organisers.Length > 0 && Counts.Of(applied.After) is var counts && counts != Counts.Of(applied.Before)
                ? [Update(applied.Id, counts)]
            : [];
    }

    private static Statement Row(string id, Activity of, OrganisationId centre, bool isJoint)
    {
        var dated = ActivityRows.Dated(of.Times);
        var counts = Counts.Of(of);
        return Statement.Of(
            $"""
            INSERT INTO attendance (centre, year, kind, activity, dated, joint, taken_physical, taken_digital, attended_physical, attended_digital)
            VALUES ({centre.Value}, {(long)Oslo.DayOf(dated).Year}, {of.Facts!.Profile.Kind.Word()}, {id}, {dated}, {(
                isJoint ? 1L : 0L
            )},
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
        public static Counts Of(Activity of)
        {
            var pools = PoolViews.Of(of).ToDictionary(it => it.Mode);
            var physical = pools.GetValueOrDefault(AttendanceMode.Physical);
            var digital = pools.GetValueOrDefault(AttendanceMode.Digital);
            return new(physical?.Taken ?? 0, digital?.Taken ?? 0, physical?.Attended ?? 0, digital?.Attended ?? 0);
        }
    }
}
