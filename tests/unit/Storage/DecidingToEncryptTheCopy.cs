using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups.Copying;

namespace NetworkBackend.Tests.Storage;

public class DecidingToEncryptTheCopy
{
    private const string Present = "0000aaaa";
    private const string Earlier = "1111bbbb";

    [Theory]
    [InlineData(Present, null, CopyMode.Encrypted, true)]
    [InlineData(null, null, CopyMode.NotStarted, false)]
    [InlineData(Earlier, null, CopyMode.NotStarted, false)]
    [InlineData(null, "network.db", CopyMode.Plain, true)]
    [InlineData(Earlier, "network.db", CopyMode.Encrypted, false)]
    [InlineData(null, $"network.db.{Present}.age", CopyMode.Encrypted, false)]
    public void the_mode_follows_from_the_pasted_secret_and_the_existing_copy(
        string? savedKey,
        string? copiedFile,
        CopyMode mode,
        bool mayDelete
    )
    {
        CopyEncryption encryption = new(Present, savedKey, copiedFile is null ? [] : [CopyWith(copiedFile)]);

        Assert.Equal(mode, encryption.Mode);
        Assert.Equal(mayDelete, encryption.MayDelete);
        Assert.Equal(savedKey == Present, encryption.FindUnconfirmedSecret() is null);
    }

    [Fact]
    public void only_backups_under_another_key_need_the_earlier_secret()
    {
        var copy = CopyWith("network.db", $"network.db.{Earlier}.age", $"network.db.{Present}.age");

        var facts = new CopyEncryption(Present, Earlier, [copy]).FindUnconfirmedSecret()!;

        Assert.Equal(["nas:copy/own/backups/1"], facts.NeedEarlierSecret.ToArray());
    }

    /// <summary>One backup for each file, named by its index.</summary>
    private static ReceivedCopy CopyWith(params string[] files)
    {
        var lines = files.Select((file, index) => $"9 2026/11/03 03:15:00 own/backups/{index}/{file}");
        return new("nas:copy/own", ReceiverListing.Parse(lines).ListBackups("own"));
    }
}
