using System.Diagnostics.Metrics;
using NetworkBackend.Monitoring;

namespace NetworkBackend.Silo.Storage;

/// <summary>Measures disk space, backups and the doubt in the clock.</summary>
internal sealed class MaintenanceMetrics : IDisposable
{
    /// <summary>
    /// In bytes, enough for years of a national network. A small volume that only has the anchors may have less, so the
    /// share counts, too.
    /// </summary>
    private const long Little = 2L * 1024 * 1024 * 1024;
    private const double LittleOfAll = 0.1;
    private const long Nothing = 1024 * 1024;
    private static readonly TimeSpan fullFor = TimeSpan.FromMinutes(5);

    private readonly Meter _meter = new(Diagnostics.Name);
    private readonly string _folder;
    private readonly TimeProvider _clock;
    private long? _refused;

    public MaintenanceMetrics(StorageOptions options, TimeProvider clock)
    {
        _folder = options.DataFolder;
        _clock = clock;
        _meter.CreateObservableGauge<long>(
            "network.disk.free",
            () => MeasureDiskBytes(it => it.FreeBytes),
            "By",
            "Free space on the disk with the data folder."
        );
        _meter.CreateObservableGauge<long>(
            "network.disk.size",
            () => MeasureDiskBytes(it => it.TotalBytes),
            "By",
            "The size of the disk with the data folder."
        );
        _meter.CreateObservableGauge<double>(
            "network.backup.age",
            MeasureBackupAge,
            "s",
            "Time since the last backup of the database began."
        );
        _meter.CreateObservableGauge<int>(
            "network.backup.missing",
            () => CurrentBackupState is { } knownState ? MeasureFlag(knownState == BackupState.Missing) : [],
            "{flag}",
            "1 if there is no backup, and the operator has not declared that they are made elsewhere."
        );
        _meter.CreateObservableGauge(
            "network.backup.shortfall",
            () => BackupShortfallBytes,
            "By",
            "The disk space that was missing for future backups when the last backup ran."
        );
        _meter.CreateObservableGauge<int>(
            "network.disk.full",
            () => MeasureFlag(ReadDiskStatus().State == DiskState.Full),
            "{flag}",
            "1 if there is no room to write."
        );
        _meter.CreateObservableGauge<int>(
            "network.clock.doubted",
            () => MeasureFlag(IsClockDoubted),
            "{flag}",
            "1 while deadlines wait, because the clock has jumped ahead."
        );
    }

    /// <summary>When the last backup began; null if it is unknown.</summary>
    public DateTimeOffset? LastBackupStarted { get; set; }

    /// <summary>Null until it is known.</summary>
    public BackupState? CurrentBackupState { get; set; }

    /// <summary>The bytes that the disk with the backups lacks.</summary>
    public long BackupShortfallBytes { get; set; }

    public bool IsClockDoubted { get; set; }

    /// <summary>
    /// Called when the database refuses a write for lack of room. PostgreSQL's disk can be seen in no other way.
    /// </summary>
    public void NoteFullDisk() => _refused = _clock.GetTimestamp();

    public DiskStatus ReadDiskStatus()
    {
        var disk = DiskSpace.Measure(_folder);
        var state = disk switch
        {
            _ when _refused is { } refused && _clock.GetElapsedTime(refused) < fullFor => DiskState.Full,
            { FreeBytes: < Nothing } => DiskState.Full,
            { FreeBytes: < Little and var free, TotalBytes: var size } when free < LittleOfAll * size => DiskState.Low,
            _ => DiskState.Sufficient,
        };
        return new(state, disk?.FreeBytes);
    }

    public void Dispose() => _meter.Dispose();

    private IEnumerable<Measurement<long>> MeasureDiskBytes(Func<DiskSpace, long> selectBytes) =>
        DiskSpace.Measure(_folder) is { } disk ? [new(selectBytes(disk))] : [];

    private static IEnumerable<Measurement<int>> MeasureFlag(bool isSet) => [new(isSet ? 1 : 0)];

    /// <summary>A time from a wrong clock must not look recent until it has come.</summary>
    private IEnumerable<Measurement<double>> MeasureBackupAge() =>
        LastBackupStarted is { } last && CurrentBackupState != BackupState.Elsewhere
            ? [new((_clock.GetUtcNow() - last).Duration().TotalSeconds)]
            : [];
}
