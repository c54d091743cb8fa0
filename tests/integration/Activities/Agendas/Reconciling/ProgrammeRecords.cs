using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>What the server has recorded about one centre's offerings and activities.</summary>
internal sealed class ProgrammeRecords(RunningGateway gateway, string centre)
{
    public static DateOnly Today => Oslo.DayOf(TestClock.Now);

    private IReadModel Rows => gateway.Services.GetRequiredService<IReadModel>();

    public async Task<long> CountEvents()
    {
        var counts = await Rows.Query(
            $"""
            SELECT COUNT(*) AS events FROM journal WHERE stream IN (
              SELECT 'offering/v:' || id FROM offering_row WHERE owner = {centre}
              UNION SELECT 'activity/a:' || id FROM activity_row WHERE owner = {centre})
            """,
            row => row.Long("events"),
            default
        );
        return counts.Single();
    }

    /// <summary>How often each participant was told of a change.</summary>
    public async Task<Dictionary<string, long>> CountNotices()
    {
        var counts = await Rows.Query(
            $"""
            SELECT n.registration AS id, COUNT(*) AS notices
            FROM registration_notice n JOIN activity_row a ON a.id = n.activity
            WHERE a.owner = {centre} GROUP BY n.registration
            """,
            row => (row.Text("id"), row.Long("notices")),
            default
        );
        return counts.ToDictionary();
    }

    /// <summary>Other tests of the same server read the first page of what is on near Hamar.</summary>
    public async Task EndOfferings()
    {
        var ids = await Rows.Query(
            $"SELECT id FROM offering_row WHERE owner = {centre} AND state = 'Published'",
            row => row.Text("id"),
            default
        );
        foreach (var id in ids)
        {
            await gateway.Operator.Post($"/v1/offerings/{id}/end", null).IsStatus(200);
        }
    }

    /// <summary>The dates that are not cancelled, in the public agenda.</summary>
    public async Task<AgendaDate[]> ReadAgenda(DateOnly first, DateOnly last)
    {
        var agenda = await gateway
            .Public.Get($"/v1/agenda?centre={centre}&from={first:O}&to={last:O}&limit=100")
            .IsStatus(200);
        var dates =
            from item in agenda.Items
            where !item.GetProperty("state").ValueEquals("cancelled")
            let starts = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(
                item.GetProperty("starts").GetDateTimeOffset(),
                "Europe/Oslo"
            )
            let id = item.GetProperty("activity").GetString() ?? item.GetProperty("offering").GetString()
            select new AgendaDate(
                item.GetProperty("title").GetString()!,
                DateOnly.FromDateTime(starts.DateTime),
                starts.Hour,
                id!
            );
        return [.. dates];
    }
}

/// <param name="Id">The id of its offering or activity.</param>
internal sealed record AgendaDate(string Title, DateOnly Day, int Hour, string Id);
