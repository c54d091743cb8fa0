using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// The connections for Orleans. They overwrite what they delete: a grain's snapshot can have texts that are erased
/// later.
/// </summary>
internal sealed class SecureDeleteDataSource(string connectionString) : DbDataSource
{
    public override string ConnectionString => connectionString;

    protected override DbConnection CreateDbConnection() => new SecureDeleteConnection(connectionString);

    private sealed class SecureDeleteConnection(string connectionString) : SqliteConnection(connectionString)
    {
        public override void Open()
        {
            base.Open();
            using var command = CreateCommand();
            command.CommandText = "PRAGMA secure_delete = ON";
            command.ExecuteNonQuery();
        }
    }
}
