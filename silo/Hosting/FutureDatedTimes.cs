using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Stored "last" and "next" times that only a wrong clock can have written. Their work would wait until then.
/// </summary>
internal static class FutureDatedTimes
{
    /// <summary>No attempt or poll is planned further ahead.</summary>
    private static readonly TimeSpan maxWait = TimeSpan.FromHours(30);

    public static ImmutableArray<Statement> CorrectionStatements(DateTimeOffset now)
    {
        var latestLast = now + ClockWatch.Tolerance;
        var latestNext = now + maxWait;
        var today = (long)Oslo.DayOf(latestLast).DayNumber;
        return
        [
            Statement.Of(
                $"UPDATE mail SET next = {now} WHERE next > {latestNext} OR (attempts = 0 AND next > {latestLast})"
            ),
            Statement.Of($"DELETE FROM mail_position WHERE name = 'reminders' AND seq > {today}"),
            Statement.Of($"UPDATE attention SET mailed = NULL WHERE mailed > {latestLast}"),
            Statement.Of($"UPDATE registrant SET link_resent = NULL WHERE link_resent > {latestLast}"),
            Statement.Of($"UPDATE source_poll SET next = {now} WHERE next > {latestNext}"),
            Statement.Of($"UPDATE calendar_poll SET next = {now} WHERE next > {latestNext}"),
            Statement.Of($"UPDATE webhook_delivery SET next = {now} WHERE next > {latestNext}"),
            Statement.Of($"DELETE FROM webhook_health WHERE rests > {latestNext} OR failing > {latestLast}"),
            Statement.Of($"UPDATE push_request SET next = {now} WHERE next > {latestNext}"),
            Statement.Of($"UPDATE push_subscription SET next = {now} WHERE next > {latestNext}"),
            Statement.Of($"UPDATE hearing_seen SET looked = {now} WHERE looked > {latestLast}"),
            Statement.Of($"UPDATE key_use SET at = {now} WHERE at > {latestLast}"),
            Statement.Of($"UPDATE unsaved_text SET at = {now} WHERE at > {latestLast}"),
        ];
    }
}
