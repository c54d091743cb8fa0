using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>Backups are given by their age in days, in the order in which they were made.</summary>
public class ComparingWithTheCopy
{
    private static readonly DateTimeOffset now = new(2026, 11, 3, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public void a_backup_expires_only_if_it_is_gone_here_and_over_seven_days_old()
    {
        var comparison = Compare(received: [20, 8, 7, 1], here: [20, 1]);

        Assert.Null(comparison.FindGoneBack());
        Assert.Equal([NameOf(8)], comparison.ListExpired(now).ToArray());
    }

    [Fact]
    public void a_backup_from_the_future_expires_only_when_a_later_one_is_here()
    {
        Assert.Empty(Compare(received: [1, -365], here: [1]).ListExpired(now));
        Assert.Equal([NameOf(-365)], Compare(received: [1, -365], here: [1, 0]).ListExpired(now).ToArray());
    }

    [Fact]
    public void nothing_expires_without_a_trusted_clock() =>
        Assert.Empty(Compare(received: [8, 1], here: [1]).ListExpired(trustedNow: null));

    [Fact]
    public void the_newest_copy_stays_if_the_newer_backup_here_is_damaged()
    {
        var comparison = Compare(received: [9], here: [1]);

        var damaged = comparison with { Here = [comparison.Here[0] with { IsIntact = false }] };

        Assert.NotEmpty(comparison.ListExpired(now));
        Assert.Empty(damaged.ListExpired(now));
    }

    [Fact]
    public void an_emptied_folder_counts_as_gone_back_until_the_next_backup()
    {
        var emptied = Compare(received: [9, 8], here: []);
        var next = Compare(received: [9, 8], here: [0]) with { Memory = emptied.ToMemory(now) };

        Assert.Equal([NameOf(8), NameOf(9)], emptied.FindGoneBack()!.NewerBackups.ToArray());
        Assert.Empty(emptied.ListExpired(now));
        Assert.Null(next.FindGoneBack());
    }

    [Fact]
    public void a_backup_from_after_the_snapshot_stays_newer_than_the_machines_later_backups()
    {
        var snapshot = Compare(received: [10], here: [10]).ToMemory(now.AddDays(-10));
        var first = Compare(received: [10, 9], here: [10, 1]) with { Memory = snapshot };
        var second = Compare(received: [10, 9, 1], here: [1, 0]) with { Memory = first.ToMemory(now) };

        var facts = second.FindGoneBack()!;

        Assert.Equal([NameOf(9)], facts.NewerBackups.ToArray());
        Assert.Equal(now.AddDays(-10), facts.LastAgreed);
        Assert.Empty(second.ListExpired(now));
    }

    [Theory]
    [InlineData(8, true)]
    [InlineData(30, false)]
    [InlineData(-300, false)]
    public void the_backups_after_a_forgotten_restore_are_newer(int daysSinceRestore, bool isForgotten)
    {
        var other = SubfolderOf(daysSinceRestore);
        int[] ages = [10, 7, 6];
        var files = ages.Select(it => $"file {Line(it, $"{other}/backups/{NameOf(it)}/{Manifest.Name}")}");
        var report = CopyReport.Parse([
            "target nas:copy",
            "key 0123abcd",
            $"subfolder {SubfolderOf(20)}",
            $"mine {other}",
            .. files,
        ]);
        var comparison = Compare(received: [10, 9], here: [10, 9]) with
        {
            LaterCopies = report.ListLaterCopies(ahead: [], now),
        };

        var facts = comparison.FindGoneBack();

        Assert.Equal(isForgotten ? $"nas:copy/{other}" : null, facts?.LaterCopy);
        Assert.Equal(isForgotten ? [NameOf(6), NameOf(7)] : null, facts?.NewerBackups.ToArray());

        static string SubfolderOf(int age) =>
            FormattableString.Invariant($"{now.AddDays(-age):yyyy-MM-ddTHH-mm-ss}-vm");
    }

    [Fact]
    public void the_first_run_compares_the_times()
    {
        Assert.Null((Compare(received: [9, 2], here: [2]) with { Memory = null }).FindGoneBack());
        Assert.NotNull((Compare(received: [2, 1], here: [2]) with { Memory = null }).FindGoneBack());
    }

    [Fact]
    public void deleting_the_newest_named_backup_is_no_trouble()
    {
        var comparison = Compare(received: [1], here: [1]);
        var withNamed = comparison with
        {
            Received = [.. comparison.Received, Receive("before-move", now)],
            Memory = comparison.Memory! with { Backups = [NameOf(1), "before-move"] },
        };

        Assert.Null(withNamed.FindGoneBack());
    }

    [Fact]
    public void missing_erasures_stay_a_trouble_after_the_files_are_merged()
    {
        var found = Compare(received: [8, 1], here: [1]) with { HasUnknownErasures = true };

        var merged = found with { HasUnknownErasures = false, Memory = found.ToMemory(now) };

        Assert.True(merged.FindGoneBack()!.LacksErasures);
        Assert.Empty(merged.ListExpired(now));
    }

    [Fact]
    public void a_missing_anchor_stays_a_trouble_after_its_subfolder_is_deleted()
    {
        var found = Compare(received: [8, 1], here: [1]) with { IsBehind = true };

        var next = found with { IsBehind = false, Memory = found.ToMemory(now) };

        Assert.True(next.FindGoneBack() is { LacksEvents: true, LacksErasures: false });
        Assert.Empty(next.ListExpired(now));
    }

    [Fact]
    public void each_backup_in_another_subfolder_is_overdue_by_its_own_age()
    {
        var listing = ReceiverListing.Parse([
            Line(age: 5, "2026-old/erased.log"),
            Line(age: 5, $"2026-old/backups/{NameOf(31)}/network.db"),
            Line(age: 29, $"2026-old/backups/{NameOf(29)}/network.db"),
            Line(age: 31, "2026-old/backups/by hand/network.db"),
            Line(age: 40, "2026-abandoned/erased.log"),
            Line(age: -300, $"2026-abandoned/backups/{NameOf(-300)}/network.db"),
            Line(age: 0, "2026-running/erased.log"),
            Line(age: 31, $"2026-running/backups/{NameOf(31)}/network.db"),
            Line(age: 40, $"2026-own/backups/{NameOf(40)}/network.db"),
        ]);

        var overdue = listing.ListOtherBackups("2026-own", now).Where(it => it.IsOverdue(now));

        Assert.Equal(
            [$"2026-old/backups/{NameOf(31)}", "2026-old/backups/by hand", $"2026-abandoned/backups/{NameOf(-300)}"],
            overdue.Select(it => it.Folder)
        );
    }

    [Fact]
    public void an_unreadable_listing_is_refused() =>
        Assert.Throws<StartRefusedException>(() => ReceiverListing.Parse(["1,024 yesterday erased.log"]));

    [Fact]
    public void the_secrets_are_not_among_the_copied_files() =>
        Assert.Empty(CopiedFiles.Names.Intersect([DataFiles.JournalKey, DataFiles.KeysSecret]));

    [Fact]
    public void wildcards_in_a_name_delete_no_other_backup() =>
        Assert.Equal(["/a/", @"/a/\*\[1]/"], CopiedFiles.DeletionPatterns("a/*[1]").Take(2));

    [Fact]
    public void an_expired_backup_loses_its_encrypted_files_too() =>
        Assert.Contains(@"/a\\b/network.db.*.age", CopiedFiles.DeletionPatterns(@"a\b"));

    private static string NameOf(int age) => BackupOrder.FormatTimeAsName(now.AddDays(-age));

    private static string Line(int age, string path) =>
        FormattableString.Invariant($"4096 {now.AddDays(-age):yyyy/MM/dd HH:mm:ss} {path}");

    private static ReceivedBackup Receive(string name, DateTimeOffset written) =>
        new(name, ImmutableDictionary<string, FileStamp>.Empty.Add(Manifest.Name, new(1, written)));

    /// <summary>The machine remembers having made all that was received.</summary>
    private static CopyComparison Compare(int[] received, int[] here) =>
        new(
            "nas:copy/own",
            [.. here.Select(it => new LocalBackup(NameOf(it), now.AddDays(-it), IsIntact: true))],
            [.. received.Select(it => Receive(NameOf(it), now.AddDays(-it)))],
            new("nas:copy/own", [.. received.Select(NameOf)], LacksErasures: false, LastAgreed: null),
            HasUnknownErasures: false
        );
}
