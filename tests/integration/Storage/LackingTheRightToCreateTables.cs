using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Storage;

public class LackingTheRightToCreateTables
{
    [PostgresFact]
    public async Task a_role_without_the_create_privilege_is_refused_with_a_working_grant_statement()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var administrator = await Databases.AsSuperuser(database.Options.PostgresConnectionString!);
        await Databases.Administer(
            administrator,
            "DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC"
        );

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            PostgresInspection.InspectAndReadLimits(database.Options, default)
        );

        await Databases.Administer(administrator, refused.Message.Split("run ")[1].Split(" in that")[0]);
        await PostgresInspection.InspectAndReadLimits(database.Options, default);
    }
}
