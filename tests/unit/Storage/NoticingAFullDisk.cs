using Microsoft.Data.Sqlite;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Storage;

public class NoticingAFullDisk
{
    /// <summary>SQLite calls a disk with almost no space an input or output error, when it opens a file.</summary>
    [Theory]
    [InlineData(13, 13, true)]
    [InlineData(10, 4874, true)]
    [InlineData(10, 266, false)]
    public void sqlite_error_codes_distinguish_a_full_disk_from_a_broken_disk(int code, int extended, bool isFull) =>
        Assert.Equal(
            isFull ? DatabaseFault.Full : DatabaseFault.Unavailable,
            SqliteDialect.ToFault(new SqliteException("disk I/O error", code, extended))
        );
}
