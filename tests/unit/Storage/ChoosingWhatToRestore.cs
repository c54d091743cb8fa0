using NetworkBackend.Silo.Backups;

namespace NetworkBackend.Tests.Storage;

public class ChoosingWhatToRestore
{
    private static readonly string[] own =
    [
        "5; 2615 16390 SCHEMA - network network",
        "260; 1255 16700 FUNCTION network remember_erasure() network",
        "217; 1259 16400 TABLE network journal_head network",
        "3500; 0 16400 TABLE DATA network journal_head network",
        "3300; 2606 16410 CONSTRAINT network journal_head journal_head_pkey network",
        "3400; 2620 16701 TRIGGER network person person_erased network",
    ];

    [Fact]
    public void a_restore_takes_only_the_event_logs_schema_and_lists_foreign_objects()
    {
        string[] added =
        [
            "2; 3079 16385 EXTENSION - postgis ",
            "3600; 0 0 COMMENT - EXTENSION postgis ",
            "3501; 0 16386 TABLE DATA network spatial_ref_sys postgres",
            "6; 2615 16391 SCHEMA - provider postgres",
            "218; 1259 16500 TABLE provider heartbeat postgres",
            "3502; 0 16500 TABLE DATA provider heartbeat postgres",
            "3450; 6106 16801 PUBLICATION TABLE network reports centre_row postgres",
            "3200; 3466 16800 EVENT TRIGGER - watch postgres",
        ];

        var (kept, others) = ArchiveContents.PartitionEntriesByServerOwnership(
            string.Join('\n', [";", "; Selected TOC Entries:", .. added, .. own, ""])
        );

        Assert.Equal(own, kept);
        Assert.Equal(["EXTENSION postgis", "SCHEMA provider", "EVENT TRIGGER watch"], others);
    }

    [Fact]
    public void a_restore_takes_everything_if_the_schema_cannot_be_identified()
    {
        string[] lines =
        [
            "217; 1259 16400 TABLE our network journal_head network",
            "3500; 0 16400 TABLE DATA our network journal_head network",
        ];

        Assert.Equal(lines, ArchiveContents.PartitionEntriesByServerOwnership(string.Join('\n', lines)).Own);
    }
}
