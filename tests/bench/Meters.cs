using System.Globalization;
using Npgsql;

namespace NetworkBackend.Bench;

/// <summary>Reads the resources that a server and its PostgreSQL have used so far, both on this machine.</summary>
internal sealed class Meters(int server, string connection) : IAsyncDisposable
{
    private const double TicksInASecond = 100;

    // PostgreSQL's sessions report their statistics at most this long after they became idle.
    private static readonly TimeSpan untilTold = TimeSpan.FromSeconds(Scale.Of(11, tiny: 0));
    private readonly NpgsqlDataSource _source = NpgsqlDataSource.Create(connection);

    public async Task<Used> Read()
    {
        await Task.Delay(untilTold);
        await using var command = _source.CreateCommand(
            """
            SELECT pg_backend_pid(), pg_current_wal_insert_lsn() - '0/0', pg_database_size(current_database()),
                   (SELECT sum(n_tup_ins) FROM pg_stat_user_tables), (SELECT sum(n_tup_upd + n_tup_del) FROM pg_stat_user_tables)
            """
        );
        await using var row = await command.ExecuteReaderAsync();
        await row.ReadAsync();
        return new(
            Processor(server),
            Family(row.GetInt32(0)).Sum(Processor),
            (long)row.GetDecimal(1),
            row.GetInt64(2),
            (long)row.GetDecimal(3),
            (long)row.GetDecimal(4)
        );
    }

    public ValueTask DisposeAsync() => _source.DisposeAsync();

    /// <summary>The processor time in seconds, from <c>/proc</c>, including ended child processes.</summary>
    private static double Processor(int process) =>
        Fields(process) is { } fields
            ? fields[11..15].Sum(it => double.Parse(it, CultureInfo.InvariantCulture)) / TicksInASecond
            : 0;

    /// <summary>The postmaster of a session, and all its child processes.</summary>
    private static List<int> Family(int session)
    {
        var postmaster = int.Parse(Fields(session)![1], CultureInfo.InvariantCulture);
        return
        [
            .. Directory
                .GetDirectories("/proc")
                .Select(it => int.TryParse(Path.GetFileName(it), out var process) ? process : 0)
                .Where(it => it == postmaster || (it > 0 && Fields(it) is { } fields && fields[1] == $"{postmaster}")),
        ];
    }

    /// <summary>
    /// The fields of <c>/proc/…/stat</c> after the name, which can contain spaces. The first is the state.
    /// </summary>
    private static string[]? Fields(int process)
    {
        try
        {
            var text = File.ReadAllText($"/proc/{process}/stat");
            return text[(text.LastIndexOf(')') + 2)..].Split(' ');
        }
        catch (IOException)
        {
            return null;
        }
    }
}

/// <summary>The resources used up to a point in time: processor seconds, bytes, rows.</summary>
internal readonly record struct Used(double Server, double Postgres, long Log, long Size, long Inserted, long Changed)
{
    public Cost Since(Used before, long received, int number) =>
        new(
            (Server - before.Server) * 1000 / number,
            (Postgres - before.Postgres) * 1000 / number,
            (double)(Inserted - before.Inserted) / number,
            (double)(Changed - before.Changed) / number,
            (double)(Log - before.Log) / number,
            (double)(Size - before.Size) / number,
            (double)received / number
        );
}

/// <summary>The average cost of one operation: processor milliseconds, rows, bytes.</summary>
internal readonly record struct Cost(
    double Server,
    double Postgres,
    double Inserted,
    double Changed,
    double Log,
    double Growth,
    double Received
)
{
    public string Row(string what) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"| {what} | {Server:0.00} | {Postgres:0.00} | {Inserted:0.0} | {Changed:0.0} | {Log:0} | {Growth:0} | {Received:0} |"
        );
}
