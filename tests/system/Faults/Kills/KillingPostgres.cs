using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>The database's own server dies under a program that lives on.</summary>
[Trait("Size", "long")]
public class KillingPostgres
{
    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task killing_postgres_loses_no_write_and_the_server_recovers_without_a_restart(DatabaseKind kind)
    {
        var random = new Random(Trials.Seed);
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        await using var server = Server.Begin([
            "--data",
            postgres.Data,
            "--port",
            "0",
            "--empty",
            "--database",
            postgres.Connection,
            .. Rounds.Switches,
        ]);
        await server.WaitUntilStarted();
        using var rounds = await Rounds.Prepare(server, "postmaster");
        var writing = rounds.Write(server, int.MaxValue);
        await rounds.Ledger.WaitForAnswers(random.Next(20, 100), writing);

        await postgres.Kill();
        await writing;
        await postgres.StartAgain();

        Assert.False(server.HasExited);
        if (Trials.AreLong)
        {
            await rounds.WaitForFeeds(server);
        }

        Assert.Empty(await rounds.CheckSurvivor(server));
        Trials.Note($"kill -9 of the postmaster, {kind}: {rounds.Summary(Trials.Seed, 1)}");
    }
}
