using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Storage;

public class StartingOnAFullDisk
{
    private static readonly StorageOptions sqlite = new() { DataFolder = "/data" };
    private static readonly StorageOptions postgres = sqlite with { PostgresConnectionString = "Host=db" };
    private static readonly StartRefusedException fullDatabase = new("No.", DatabaseFault.Full.ToException());
    private static readonly IOException fullFolder = new("No space left on device", hresult: 28);

    [Fact]
    public void only_a_full_disk_counts_as_the_cause()
    {
        Assert.True(FullDisk.IsCauseOf(fullDatabase));
        Assert.True(FullDisk.IsCauseOf(fullFolder));
        Assert.False(FullDisk.IsCauseOf(DatabaseFault.Unavailable.ToException()));
    }

    [Fact]
    public void the_message_names_the_disk_that_is_full()
    {
        Assert.Matches("'/data' is full", FullDisk.StartError(sqlite, fullDatabase).Message);
        Assert.Matches("'/data' is full", FullDisk.StartError(postgres, fullFolder).Message);
        Assert.Matches("PostgreSQL's disk is full", FullDisk.StartError(postgres, fullDatabase).Message);
    }
}
