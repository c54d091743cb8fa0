using System.Globalization;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Detects at the start that the database was replaced by an older copy. Followers of changes may have seen events that no longer exist, so a new epoch has to
/// begin, which makes them resync (docs/design/storage.md#restores).
/// </summary>
internal sealed class Restore(
    StorageOptions options,
    IDatabase database,
    DatabaseClaim claim,
    RestoreDue due,
    RestoreErasures erasures,
    MissedErasures missed,
    RestoreRecord record,
    TimeProvider clock
)
{
    /// <inheritdoc cref="RestoreDue.DemandWhole"/>
    public void DemandWhole() => due.DemandWhole();

    /// <summary>
    /// After a declared restore, erases again what was erased since the copy was made, and begins a new epoch. Otherwise checks that the event log is the
    /// known one.
    /// </summary>
    /// <exception cref="StartRefusedException">The event log differs, and no restore was declared.</exception>
    public async Task Prepare(CancellationToken cancellation)
    {
        if (await due.IsFirstStartAfterRestore(cancellation) || options.Restored)
        {
            // The files are written last. If the process dies before that, the next start repeats these steps.
            await erasures.Repeat(cancellation);
            if (options.Restored || !due.IsOnlyNewKey)
            {
                await record.Begin(cancellation);
            }
            else if (await CommitLoss.IsMarked(database, cancellation))
            {
                throw new StartRefusedException(CommitLoss.Sentence);
            }

            var epoch = await Raise();
            FailurePoint.TriggerIfSelected("restore-raised");
            await claim.Known.BeginAnew(epoch, cancellation);
            due.Done();
        }
        else
        {
            await due.DemandBegun(cancellation);
            await missed.DemandNone(cancellation);
            await claim.Known.Begin(cancellation);
        }

        await record.Load(cancellation);
    }

    /// <summary>The same before <c>--prepare</c>. It leaves the new epoch to the start, because each declared restore begins one.</summary>
    /// <exception cref="StartRefusedException">The event log differs, and no restore was declared.</exception>
    public async Task CheckBeforePreparation(CancellationToken cancellation)
    {
        if (!await due.IsFirstStartAfterRestore(cancellation) && !options.Restored)
        {
            await Prepare(cancellation);
        }
    }

    /// <summary>
    /// An epoch is the second in which it began. A counter could repeat: the copy may be older than another restore, whose epoch it does not know.
    /// </summary>
    private Task<long> Raise() =>
        database.Write(async session =>
        {
            var rows = await session.Query($"SELECT value FROM installation WHERE name = {"epoch"}", row =>
                row.Text("value")
            );
            var known = rows[0];
            var epoch = Math.Max(
                long.Parse(known, CultureInfo.InvariantCulture) + 1,
                clock.GetUtcNow().ToUnixTimeSeconds()
            );
            await session.Execute(
                $"UPDATE installation SET value = {epoch.ToString(CultureInfo.InvariantCulture)} WHERE name = {"epoch"}"
            );
            await session.Execute([RestoreDue.Begun, CommitLoss.Accept(claim.Name)]);
            await session.Commit();
            return epoch;
        });
}
