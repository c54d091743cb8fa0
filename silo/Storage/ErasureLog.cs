using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Copies the tables <c>erasure</c> and <c>removal</c> to <c>erased.log</c> in the data folder, which survives the loss
/// of the database: at once after those of this process, and every minute for those of other silos. Each silo therefore
/// has all of them.
/// </summary>
/// <remarks>
/// <para>What stands in for an erased text after a restore:</para>
/// <list type="bullet">
/// <item>title of an activity: "Uten tittel" (untitled), without a summary, a programme, a price and links</item>
/// <item>profile of a centre: the centre's id as its name</item>
/// <item>minutes, questions and notes: "Slettet" (erased), with the reason</item>
/// <item>section of a response, text of an update: empty</item>
/// <item>caption and credit of a picture: empty</item>
/// <item>byline, original URL, or list of files and films of an update: all of these are missing, because they are
/// stored as one text</item>
/// <item>title of an offering or a page: "Uten tittel"</item>
/// <item>price of an offering: "Spør oss om prisen" (ask us about the price)</item>
/// <item>answer in an evaluation from which words were removed: the answer's text is left out, but the evaluation's
/// counts do not change</item>
/// <item>other texts of offerings, pages and opening hours, reasons, receipts: empty</item>
/// <item>help words (the search terms for which the site shows where to get help): the default list</item>
/// </list>
/// <para>
/// For some items, every edit erases the previous text. These items are offerings, opening hours, the profiles of
/// networks and members, help words, and pages that are changed through the API. If staff removed a word from a field
/// of such an item after the backup, a restore empties that field, because the word may have been a name. The whole
/// list of help words counts as one field.
/// </para>
/// <para>
/// A task at the desk names the emptied fields. The item's other fields get their values from the backup, and an
/// offering stays in the agenda. If the backup has unsaved text from the item's forms, the restore removes the erased
/// words from that text, or deletes it.
/// </para>
/// </remarks>
internal sealed partial class ErasureLog(
    StorageOptions options,
    StorageStart start,
    IDatabase database,
    TimeProvider clock,
    ILogger<ErasureLog> log
) : BackgroundService
{
    private const int Page = 1000;
    private static readonly TimeSpan pollInterval = TimeSpan.FromMinutes(1);
    private readonly Channel<bool> _due = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private readonly ErasureFile _file = new(Path.Combine(options.DataFolder, DataFiles.Erased));
    private long? _last;
    private long? _lastRemoval;
    private readonly SemaphoreSlim _writing = new(1);

    /// <summary>Called after something was erased.</summary>
    public void RequestWrite() => _due.Writer.TryWrite(true);

    /// <summary>Adds the erasures that the file lacks.</summary>
    public async Task WriteMissingEntries(CancellationToken cancellation)
    {
        await _writing.WaitAsync(cancellation);
        try
        {
            await AppendNewEntries(cancellation);
        }
        finally
        {
            _writing.Release();
        }
    }

    private async Task AppendNewEntries(CancellationToken cancellation)
    {
        // The folder may become the real server's, which must not repeat what was only rehearsed.
        if (Rehearsal.IsMarked(options.DataFolder))
        {
            return;
        }

        // Also without any erasure, so that a missing file shows that somebody has left it behind.
        if (!_file.Exists)
        {
            _file.AppendLines([]);
            _last = 0;
            _lastRemoval = 0;
        }

        _last ??= _file.ReadErasures().Select(it => it.SequenceNumber).DefaultIfEmpty().Max();
        while (await ReadErasuresAfter(_last.Value, cancellation) is [.., var newest] some)
        {
            _file.AppendLines(some.Select(it => it.LogLine));
            _last = newest.SequenceNumber;
        }

        _lastRemoval ??= _file.ReadRemovals().Select(it => it.SequenceNumber).DefaultIfEmpty().Max();
        while (await ReadRemovalsAfter(_lastRemoval.Value, cancellation) is [.., var newest] some)
        {
            _file.AppendLines(some.Select(it => it.LogLine));
            _lastRemoval = newest.SequenceNumber;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        while (true)
        {
            try
            {
                await WriteMissingEntries(stoppingToken);
            }
            catch (Exception error) when (error is StorageException or IOException or UnauthorizedAccessException)
            {
                _last = null;
                _lastRemoval = null;
                NotWritten(error);
            }

            await WaitUntilDue(stoppingToken);
        }
    }

    private async Task WaitUntilDue(CancellationToken cancellation)
    {
        await using var timer = clock.CreateTimer(
            _ => _due.Writer.TryWrite(true),
            null,
            pollInterval,
            Timeout.InfiniteTimeSpan
        );
        await _due.Reader.ReadAsync(cancellation);
    }

    private async Task<IReadOnlyList<Erasure>> ReadErasuresAfter(long after, CancellationToken cancellation) =>
        await database.Read(
            Statement.Of(
                $"SELECT number, kind, owner, id FROM erasure WHERE number > {after} AND unlogged <> number ORDER BY number LIMIT {(long)Page}"
            ),
            Erasure.Of,
            cancellation
        );

    private async Task<IReadOnlyList<LoggedRemoval>> ReadRemovalsAfter(long after, CancellationToken cancellation) =>
        await database.Read(
            Statement.Of(
                $"SELECT number, stream, step, reversed FROM removal WHERE number > {after} ORDER BY number LIMIT {(long)Page}"
            ),
            LoggedRemoval.Of,
            cancellation
        );

    [LoggerMessage(LogLevel.Error, "erased.log could not be written. Check the database and the data folder")]
    private partial void NotWritten(Exception error);
}
