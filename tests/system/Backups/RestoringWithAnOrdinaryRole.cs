using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

[Collection(Server.Scripts)]
public class RestoringWithAnOrdinaryRole
{
    [PostgresFact]
    [Trait("Size", "long")]
    public async Task a_restore_skips_and_reports_extensions_and_publications_added_by_an_administrator()
    {
        await using var from = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await using var to = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await using (var server = await from.Start())
        {
            (await Story.PutCentre(server.Operator, "kbt")).EnsureSuccessStatusCode();
        }

        await Databases.Administer(
            await Databases.AsSuperuser(from.Connection!),
            "CREATE EXTENSION pg_stat_statements; CREATE PUBLICATION reports FOR TABLE centre_row"
        );
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await from.RunCommand("--backup-to", backup, "--with-secrets")).Code);

        var (code, said) = await to.RunCommand("--real-server", "--restore-from", backup);

        Assert.True(code == 0, said);
        Assert.Contains(
            "left them out: EXTENSION pg_stat_statements, PUBLICATION reports.",
            said,
            StringComparison.Ordinal
        );
        await using var restored = await to.Start();
        (await restored.Client.GetAsync("/v1/centres/kbt")).EnsureSuccessStatusCode();
    }
}
