using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Selections;

namespace NetworkBackend.Activities;

/// <summary>
/// Counts activities that were held. Uses the index by centre or year, and reads one row per activity and organiser,
/// whatever the attendance.
/// </summary>
internal sealed class AttendanceQuery
{
    public AttendanceQuery(AttendanceFilter filter)
    {
        var from = filter.Selection.From;
        var to = filter.Selection.To;
        Conditions where = new(
            ("year >=", YearForIndexLookup(from)),
            ("year <=", YearForIndexLookup(to)),
            ("year =", (long?)filter.Year),
            ("dated >=", from),
            ("dated <", to)
        );
        foreach (
            var criterion in LabelCriterion
                .DirectCriteriaOf(filter.Selection)
                .Where(it => it.LabelKind is LabelCriterion.Centre or LabelCriterion.OfKind)
        )
        {
            where.Add(criterion.ColumnInValuesSql(column: criterion.LabelKind, where));
        }

        CountStatement = where.ToStatement(
            $"""
            SELECT e.centre AS centre, c.profile AS profile, e.year AS year, e.kind AS kind, e.activities AS activities, e.joint AS joint, e.counted AS counted,
              e.taken_physical AS taken_physical, e.taken_digital AS taken_digital, e.attended_physical AS attended_physical, e.attended_digital AS attended_digital
            FROM (
              SELECT centre, year, kind, COUNT(*) AS activities, {SumSql("joint")}, {SumSql("taken_physical")},
                {SumSql("taken_digital")}, {SumSql("attended_physical")}, {SumSql("attended_digital")},
                COUNT(CASE WHEN attended_physical + attended_digital > 0 THEN 1 END) AS counted
              FROM attendance WHERE {where} GROUP BY centre, year, kind) e
            LEFT JOIN centre_row c ON c.id = e.centre
            ORDER BY e.centre, e.year, e.kind
            """
        );
    }

    public Statement CountStatement { get; }

    public static AttendanceCount ReadCount(IRow row) =>
        new(
            new OrganisationId(row.Text("centre")),
            row.TextOrNull("profile") is { } profile
                ? JournalJson.Read<CentreProfile>(profile).Name
                : row.Text("centre"),
            (int)row.Long("year"),
            row.ReadEnum<ActivityKind>("kind"),
            row.Long("activities"),
            row.Long("joint"),
            new PeopleByMode(row.Long("taken_physical"), row.Long("taken_digital")),
            new PeopleByMode(row.Long("attended_physical"), row.Long("attended_digital"))
        )
        {
            Counted = row.Long("counted"),
        };

    /// <summary>PostgreSQL returns the sum of bigint values as numeric, hence the cast.</summary>
    private static string SumSql(string column) => $"CAST(SUM({column}) AS bigint) AS {column}";

    /// <summary>
    /// Narrows the search to the index by year: an activity that starts within the interval has a year within it.
    /// </summary>
    private static long? YearForIndexLookup(DateTimeOffset? time) => time is { } given ? Oslo.DayOf(given).Year : null;
}
