namespace NetworkBackend.Silo.Storage.Databases;

internal static class DatabaseScripts
{
    /// <summary>Runs SQL of one database in its own transaction, without the usual time-out.</summary>
    public static Task Run(this IDatabase database, string script) =>
        database.Write(
            async session =>
            {
                await session.Script(script);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );
}
