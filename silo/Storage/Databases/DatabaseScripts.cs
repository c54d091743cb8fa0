namespace NetworkBackend.Silo.Storage.Databases;

internal static class DatabaseScripts
{
    /// <summary>Runs SQL of one database in its own transaction, without the usual time-out.</summary>
    public static Task RunScript(this IDatabase database, string script) =>
        database.RunInTransaction(
            async session =>
            {
                await session.RunScript(script);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );
}
