using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Schema;

/// <summary>Migrates a database to the schema of this server, or refuses it.</summary>
/// <remarks>
/// <para>The server creates Orleans' tables and queries itself, as part of its own schema. It does not use Orleans'
/// setup script for PostgreSQL, whose table of grain states has no unique key. With that script, two concurrent first
/// writes can insert two rows for one grain, which can then never be activated again. The server's replacement queries
/// must behave as Orleans expects, so compare them with the source of Orleans' ADO.NET providers before each upgrade of
/// Orleans.</para>
/// <para>The server applies its migrations when it starts, in one transaction. A released migration has a checksum and
/// never changes, so a correction needs a new migration.</para>
/// <para>Migrations that raise the compatibility level or rebuild the read model are applied only while no other server
/// runs. Older servers tolerate all other migrations, which allows a rolling upgrade.</para>
/// <para>Rejected alternative: Orleans' scripts. They allow duplicate rows for one grain, and Orleans has no SQLite
/// scripts for cluster membership or reminders.</para>
/// </remarks>
internal sealed class Migrations(IDatabase database, ImmutableArray<MigrationScript> scripts, TimeProvider clock)
{
    /// <summary>
    /// The schema compatibility level of this server. Raise it with each release after which a migration may remove
    /// something that the previous release needs. That migration names the level in its first line, and the database
    /// then refuses older servers, also after a rollback.
    /// </summary>
    public const int Form = 21;

    private static readonly TimeSpan between = TimeSpan.FromMilliseconds(100);

    /// <summary>How long to wait for processes that are about to end.</summary>
    public TimeSpan OtherServersStopTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Applies all missing migrations in one transaction, in one process at a time.</summary>
    /// <param name="tell">Called with each applied migration, before the commit.</param>
    /// <param name="progress">Is notified of each migration before it runs, unless the database is empty.</param>
    /// <returns>The schema version, and whether the database was empty.</returns>
    /// <exception cref="StartRefusedException">
    /// The database has other migrations than this server, or one needs all other servers to stop.
    /// </exception>
    public Task<(int Version, bool Fresh)> ApplyMissing(
        Action<MigrationScript>? tell = null,
        PreparationProgress? progress = null
    ) =>
        database.RunInTransaction(
            async session =>
            {
                await session.LockSchema();
                await session.RunScript(
                    database.TranslateScript(
                        "CREATE TABLE IF NOT EXISTS schema_script (number {int} NOT NULL PRIMARY KEY, name {text} NOT NULL, checksum {text} NOT NULL, form {int} NOT NULL, applied_at {time} NOT NULL)"
                    )
                );
                var applied = await session.Query(
                    $"SELECT number, name, checksum, form FROM schema_script ORDER BY number",
                    row =>
                        (
                            Script: new MigrationScript((int)row.Long("number"), row.Text("name"), string.Empty),
                            Checksum: row.Text("checksum"),
                            Form: row.Long("form")
                        )
                );
                foreach (var (script, checksum, form) in applied)
                {
                    VerifyAppliedMigration(script, checksum, form);
                }

                var last = applied.IsEmpty ? 0 : applied[^1].Script.Number;
                var missing = scripts
                    .Where(script => !applied.Any(one => one.Script.Number == script.Number))
                    .ToImmutableArray();
                var needsDowntime = missing.FirstOrDefault(script =>
                    !applied.IsEmpty
                    && (script.NeedsRebuild || script.CompatibilityLevel > applied.Max(one => one.Form))
                );
                if (needsDowntime is not null)
                {
                    await WaitForOtherServersToStop(session, needsDowntime);
                }

                foreach (var script in missing)
                {
                    if (script.Number < last)
                    {
                        throw new StartRefusedException(
                            $"The schema migration {script.Number:D4}-{script.Name} comes before {last:D4}, which the database already has."
                        );
                    }

                    if (!applied.IsEmpty)
                    {
                        progress?.OnStep($"Applying the schema migration {script.Number:D4}-{script.Name}.");
                    }

                    await session.RunScript(database.TranslateScript(script.Sql));
                    if (script.Number == PictureEncryption.Migration)
                    {
                        await PictureEncryption.EncryptAll(database, session);
                    }

                    if (script.Number == PictureDigests.Migration)
                    {
                        await PictureDigests.FillAll(session);
                    }

                    await session.Execute(
                        $"INSERT INTO schema_script (number, name, checksum, form, applied_at) VALUES ({script.Number}, {script.Name}, {script.Checksum}, {script.CompatibilityLevel}, {clock.GetUtcNow()})"
                    );
                    tell?.Invoke(script);
                }

                if (!applied.IsEmpty && missing.Any(script => script.NeedsRebuild))
                {
                    await session.Execute(
                        $"INSERT INTO installation (name, value) VALUES ({ReadModelRebuild.Due}, {"1"}) ON CONFLICT (name) DO NOTHING"
                    );
                }

                await session.Commit();
                return (scripts.IsEmpty ? 0 : scripts[^1].Number, applied.IsEmpty);
            },
            hasNoTimeLimit: true
        );

    /// <summary>Waits until no other server runs: a running one would continue to write rows in the old form.</summary>
    private async ValueTask WaitForOtherServersToStop(ISession session, MigrationScript script)
    {
        var began = clock.GetTimestamp();
        while (await session.ReadOtherLockHolders() is { IsEmpty: false } others)
        {
            if (clock.GetElapsedTime(began) > OtherServersStopTimeout)
            {
                throw new StartRefusedException(
                    $"The schema migration {script.Number:D4}-{script.Name} cannot be applied while older servers run: stop every server on this PostgreSQL database first. Other servers: {others.Length}, on {string.Join(", ", others.Distinct())}."
                );
            }

            // The others may already have ended; nothing signals when the database notices.
            await Task.Delay(between, clock);
        }
    }

    /// <summary>
    /// Accepts newer migrations unless their compatibility level is higher, so that servers can be upgraded one at a
    /// time.
    /// </summary>
    private void VerifyAppliedMigration(MigrationScript applied, string checksum, long form)
    {
        var last = scripts.IsEmpty ? 0 : scripts[^1].Number;
        var sentence = scripts.FirstOrDefault(script => script.Number == applied.Number) switch
        {
            null when applied.Number < last =>
                $"The database has the schema migration {applied.Number:D4}-{applied.Name}, which this version lacks.",
            null when form > Form =>
                $"The database has the schema migration {applied.Number:D4}-{applied.Name} of a newer version, and needs compatibility level {form}; this version has {Form}.",
            { } knownScript when knownScript.Checksum != checksum =>
                $"The schema migration {knownScript.Number:D4}-{knownScript.Name} was changed after it was applied.",
            _ => null,
        };
        StartRefusedException.ThrowIfReasonGiven(sentence);
    }
}
