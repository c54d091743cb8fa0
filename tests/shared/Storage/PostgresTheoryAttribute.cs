namespace NetworkBackend.Tests.Storage;

/// <summary>A theory that needs PostgreSQL, and is skipped with the reason where there is none.</summary>
public sealed class PostgresTheoryAttribute : TheoryAttribute
{
    public PostgresTheoryAttribute() => Skip = Databases.HasPostgres ? null : PostgresServer.Missing;
}
