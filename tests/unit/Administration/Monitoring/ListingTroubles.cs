using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Tests.Monitoring;

public class ListingTroubles
{
    private static readonly DateTimeOffset now = TestClock.Now;
    private static readonly DatabaseFacts database = new("3", 1, TimeSpan.Zero, new(0, null), now, now, Erasures: null)
    {
        Backups = BackupState.Recent,
        FirstEvent = now.AddYears(-1),
    };
    private static readonly InstallationStatus healthy = new(
        Silos: [],
        Grains: [],
        DatabaseEngine.Sqlite,
        database,
        MailState.Working,
        MailTrouble: null,
        HasDashboard: false
    );

    [Fact]
    public void faults_of_the_database_disk_clock_backups_erasures_and_mail_are_urgent()
    {
        AssertUrgent(TroubleKind.DatabaseUnavailable, With(null));
        AssertUrgent(TroubleKind.DiskFull, healthy with { Disk = new(DiskState.Full, 0) });
        AssertUrgent(TroubleKind.DiskLow, healthy with { Disk = new(DiskState.Low, 5_000_000) });
        AssertUrgent(TroubleKind.ClockDoubted, healthy with { Clock = new(now, now, IsDoubted: true) });
        AssertUrgent(TroubleKind.BackupOld, With(database with { Backups = BackupState.Old }));
        AssertUrgent(TroubleKind.BackupsLackRoom, With(database with { BackupShortfall = 1 }));
        AssertUrgent(TroubleKind.ErasureOverdue, With(database with { Erasures = new(1, now, IsOverdue: true) }));
        AssertUrgent(TroubleKind.MailFailing, healthy with { Mail = MailState.Failing });
    }

    [Fact]
    public void no_mail_server_and_backups_elsewhere_are_no_trouble()
    {
        Assert.Empty(TroubleRules.FindTroubles(healthy with { Mail = MailState.Off }, now));
        Assert.Empty(TroubleRules.FindTroubles(With(database with { Backups = BackupState.Elsewhere }), now));
    }

    [Theory, InlineData(0, false), InlineData(48, false), InlineData(49, true), InlineData(-1000, true)]
    public void a_missing_backup_is_urgent_except_in_the_first_two_days(int hours, bool isUrgent)
    {
        var status = With(database with { Backups = BackupState.Missing, FirstEvent = now.AddHours(-hours) });

        Assert.Equal(isUrgent, Assert.Single(TroubleRules.FindTroubles(status, now)).IsUrgent());
    }

    [Theory, InlineData(48, false), InlineData(49, true), InlineData(-1000, true)]
    public void two_days_after_the_last_recorded_copy_are_an_urgent_trouble(int hours, bool isTrouble)
    {
        var status = With(database with { LastBackupCopy = now.AddHours(-hours) });

        TroubleKind[] expected = isTrouble ? [TroubleKind.BackupCopyOld] : [];
        Assert.Equal(expected, TroubleRules.FindTroubles(status, now).Where(it => it.IsUrgent()));
    }

    [Fact]
    public void a_lost_silo_and_a_wrong_proxy_are_listed_but_not_urgent()
    {
        SiloView dead = new("silo", SiloState.Dead, Version: null, Started: null, Grains: null);
        ProxyFaults faults = new(TestClock.Provider);
        faults.RecordFault(ProxyFault.Host);

        var troubles = faults
            .WithProxyTroubleIfAny(TroubleRules.FindTroubles(healthy with { Silos = [dead] }, now))
            .ToArray();

        Assert.Equal([TroubleKind.SiloLost, TroubleKind.ProxyMisconfigured], troubles);
        Assert.DoesNotContain(troubles, it => it.IsUrgent());
    }

    private static InstallationStatus With(DatabaseFacts? facts) => healthy with { Database = facts };

    private static void AssertUrgent(TroubleKind expected, InstallationStatus status)
    {
        Assert.Equal(expected, Assert.Single(TroubleRules.FindTroubles(status, now)));
        Assert.True(expected.IsUrgent());
    }
}
