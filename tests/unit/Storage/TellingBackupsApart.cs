using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Choosing;

namespace NetworkBackend.Tests.Storage;

/// <summary>One folder has the backups of an old server and of its successor.</summary>
public class TellingBackupsApart
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly PastRestore move = new(Position: 50, noon.AddHours(1));
    private static readonly BackupCandidate old = BackupOf("old", events: 50);

    [Theory, InlineData("new", 0), InlineData("new", null), InlineData(null, 0), InlineData(null, null)]
    public void a_new_machines_backup_is_skipped_before_and_after_the_move(string? firstAnchor, int? centres)
    {
        var empty = BackupOf(firstAnchor, events: 2);
        BackupLineage before = new([empty, old], new("new", []), centres);
        BackupLineage after = new([empty, old], new("old", [move]), centres + 3);

        Assert.All([before, after], lineage =>
        {
            Assert.True(lineage.IsOfNewMachine(empty));
            Assert.False(lineage.IsOfNewMachine(old));
            Assert.Null(lineage.DescribeAmbiguity(old));
        });
    }

    [Fact]
    public void a_server_with_a_centre_never_skips_its_own_backup_for_a_larger_foreign_one()
    {
        var own = BackupOf("new", events: 9);
        BackupLineage lineage = new([own, old], own.History, centres: 1);

        Assert.False(lineage.IsOfNewMachine(own));
        Assert.True(lineage.IsStray(old));
        Assert.Contains("another installation", lineage.DescribeAmbiguity(own), StringComparison.Ordinal);
    }

    [Theory, InlineData(3), InlineData(null)]
    public void a_backup_made_after_the_anchors_were_removed_is_chosen(int? centres)
    {
        var later = BackupOf("later", events: 60);
        BackupLineage lineage = new([later, old], later.History, centres);

        Assert.False(lineage.IsOfNewMachine(later));
        Assert.Null(lineage.DescribeAmbiguity(later));
    }

    [Fact]
    public void a_backup_of_an_old_server_that_kept_running_makes_the_choice_unclear_on_a_third_machine()
    {
        var forgotten = BackupOf("old", events: 70);
        var moved = BackupOf("old", events: 60, move);
        BackupLineage lineage = new([forgotten, moved, old], new("third", []), centres: 0);

        Assert.Contains("earlier restore", lineage.DescribeAmbiguity(forgotten), StringComparison.Ordinal);
    }

    [Fact]
    public void an_abandoned_backup_without_anchors_makes_the_choice_unclear()
    {
        var abandoned = BackupOf(firstAnchor: null, events: 60);
        BackupLineage lineage = new([abandoned, old], new("old", [move]), centres: 3);

        Assert.Contains("earlier restore", lineage.DescribeAmbiguity(abandoned), StringComparison.Ordinal);
    }

    private static BackupCandidate BackupOf(string? firstAnchor, long events, params PastRestore[] restores)
    {
        JournalState journal = new(Schema: 1, Position: events, events);
        Manifest manifest = new(1, noon, "sqlite", journal, ImmutableSortedDictionary<string, string>.Empty);
        return new($"{firstAnchor}-{events}", manifest, new(firstAnchor, restores));
    }
}
