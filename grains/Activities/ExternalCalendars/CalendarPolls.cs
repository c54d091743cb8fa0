using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.ExternalCalendars;

/// <summary>The result of a calendar's last poll.</summary>
/// <param name="Succeeded">When it last gave a readable answer.</param>
internal sealed record CalendarPoll(DateTimeOffset Succeeded)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(30);

    /// <summary>After so long without a readable answer, staff get a task.</summary>
    private static readonly TimeSpan untilTask = TimeSpan.FromHours(3);

    /// <summary>After so long, the site asks visitors to ring first.</summary>
    private static readonly TimeSpan untilDoubt = TimeSpan.FromDays(1);

    /// <summary>When it last gave no readable answer; null if it has given one since.</summary>
    public DateTimeOffset? Failed { get; init; }

    /// <summary>For each row that waits for staff, the key of its entry or the id of its item.</summary>
    public ImmutableArray<string> Questions { get; init; } = [];

    /// <summary>Rises whenever there is a new question, so that staff hear of it.</summary>
    public int Round { get; init; }

    public bool IsFailing() => Failed - Succeeded >= untilTask;

    public bool IsInDoubt() => Failed - Succeeded >= untilDoubt;

    public CalendarPoll AfterReading(DateTimeOffset at, ImmutableArray<string> questions) =>
        new(at) { Questions = questions, Round = questions.Except(Questions).Any() ? Round + 1 : Round };
}

/// <summary>
/// Stores each calendar's address and last poll beside the event log. The address is encrypted, because anybody who has
/// it can read the calendar.
/// </summary>
internal sealed class CalendarPolls(IEventStore store, IReadModel readModel, SealedSecrets secrets) : ISingleton
{
    /// <summary>The next poll follows at once, and releases the items.</summary>
    public static Statement EraseAddress(OrganisationId centre, DateTimeOffset now) =>
        Statement.OfErasure($"UPDATE calendar_poll SET address = NULL, next = {now} WHERE centre = {centre.Value}");

    /// <summary>Erases the address, but the polls go on, and fail until staff paste one.</summary>
    public static Statement MarkAddressAsLost(OrganisationId centre) =>
        Statement.OfErasure(
            $"UPDATE calendar_poll SET address = '' WHERE centre = {centre.Value} AND address IS NOT NULL"
        );

    /// <summary>It erases an earlier address.</summary>
    public Statement StoreAddress(OrganisationId centre, Uri address, DateTimeOffset now)
    {
        var encrypted = secrets.Encrypt(address.AbsoluteUri, PurposeFor(centre));
        var data = JournalJson.Write(new CalendarPoll(now));
        return Statement.OfErasure(
            $"""
            INSERT INTO calendar_poll (centre, address, next, data) VALUES ({centre.Value}, {encrypted}, {now}, {data})
            ON CONFLICT (centre) DO UPDATE SET address = excluded.address, next = excluded.next
            """
        );
    }

    /// <summary>Returns null if there is none, or if the server's secret has been replaced.</summary>
    public async Task<Uri?> ReadAddress(OrganisationId centre)
    {
        var rows = await readModel.Query(
            $"SELECT address FROM calendar_poll WHERE centre = {centre.Value} AND address IS NOT NULL",
            row => secrets.TryDecrypt(row.Text("address"), PurposeFor(centre)),
            CancellationToken.None
        );
        return rows is [{ } address] ? new(address) : null;
    }

    /// <summary>Returns null if the centre follows no calendar.</summary>
    public async Task<CalendarPoll?> Read(OrganisationId centre, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            $"SELECT data FROM calendar_poll WHERE centre = {centre.Value} AND address IS NOT NULL",
            row => JournalJson.Read<CalendarPoll>(row.Text("data")),
            cancellation
        );
        return rows.FirstOrDefault();
    }

    /// <summary>Sets the time of the next poll; returns false if this one is not due.</summary>
    public async Task<bool> TryBegin(OrganisationId centre, DateTimeOffset now)
    {
        var due = await readModel.Query(
            $"SELECT centre FROM calendar_poll WHERE centre = {centre.Value} AND next <= {now}",
            _ => true,
            CancellationToken.None
        );
        if (!due.IsEmpty)
        {
            var next = now + CalendarPoll.Interval;
            await Write(Statement.Of($"UPDATE calendar_poll SET next = {next} WHERE centre = {centre.Value}"), now);
        }

        return !due.IsEmpty;
    }

    public Task Save(OrganisationId centre, CalendarPoll poll, DateTimeOffset now)
    {
        var data = JournalJson.Write(poll);
        var next = now + CalendarPoll.Interval;
        return Write(
            Statement.Of($"UPDATE calendar_poll SET data = {data}, next = {next} WHERE centre = {centre.Value}"),
            now
        );
    }

    public Task Delete(OrganisationId centre, DateTimeOffset now) =>
        Write(Statement.OfErasure($"DELETE FROM calendar_poll WHERE centre = {centre.Value}"), now);

    private Task Write(Statement statement, DateTimeOffset now) =>
        store.Write([statement], now, CancellationToken.None);

    private static string PurposeFor(OrganisationId centre) => $"calendar of {centre}";
}
