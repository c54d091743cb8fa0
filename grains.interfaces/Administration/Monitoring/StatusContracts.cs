using NetworkBackend.Hearings;
using NetworkBackend.Notifications;
using NetworkBackend.Restores;

namespace NetworkBackend.Monitoring;

/// <summary>The state of a silo.</summary>
public enum SiloState
{
    /// <summary>It is a member of the cluster, and has just responded.</summary>
    Active,

    /// <summary>It is starting, and has no grains yet.</summary>
    Joining,

    /// <summary>
    /// It is a member of the cluster, but did not respond in time. If that lasts, the others declare it dead.
    /// </summary>
    Unresponsive,

    /// <summary>It was told to stop, and hands its grains over.</summary>
    Stopping,

    /// <summary>It has stopped, or the others have declared it dead.</summary>
    Dead,
}

/// <summary>The database system.</summary>
public enum DatabaseEngine
{
    /// <summary>A file in the data folder.</summary>
    Sqlite,

    /// <summary>A PostgreSQL server.</summary>
    Postgres,
}

/// <summary>Whether e-mail is sent.</summary>
public enum MailState
{
    /// <summary>No mail server is configured.</summary>
    Off,

    /// <summary>The mail server accepted the last message, or a connection and its sign-in.</summary>
    Working,

    /// <summary>The mail server accepts nothing.</summary>
    Failing,

    /// <summary>The mail server has not answered yet, or the silo that sends e-mail did not respond in time.</summary>
    Unknown,
}

/// <summary>A silo, as the cluster knows it.</summary>
/// <param name="Address">Its IP address and its port for other silos.</param>
/// <param name="Version">The release that it runs; null for one that does not say it.</param>
/// <param name="Started">When its process started; null for a release that does not say it.</param>
/// <param name="Grains">The number of its activations; null unless it is active.</param>
[GenerateSerializer, Immutable, Alias("silo-view")]
public sealed partial record SiloView(
    string Address,
    SiloState State,
    string? Version,
    DateTimeOffset? Started,
    int? Grains
);

/// <summary>The activations of one grain type on all active silos.</summary>
/// <param name="Type">The grain type, e.g. <c>update</c>.</param>
/// <param name="Activations">Their number.</param>
[GenerateSerializer, Immutable, Alias("grain-count")]
public sealed partial record GrainCount(string Type, int Activations);

/// <summary>The messages that were recorded with an event, and are not delivered yet.</summary>
/// <param name="Messages">Their number.</param>
/// <param name="Oldest">When the oldest was recorded; null if there is none.</param>
[GenerateSerializer, Immutable, Alias("outbox-backlog")]
public sealed partial record OutboxBacklog(long Messages, DateTimeOffset? Oldest);

/// <summary>Erasures whose rows may still be in PostgreSQL's files, which are written anew at night.</summary>
/// <param name="Waiting">Their number.</param>
/// <param name="Oldest">When the oldest was made; null if there is none, or its time is unknown.</param>
/// <param name="IsOverdue">True if a night has passed without removing it.</param>
[GenerateSerializer, Immutable, Alias("erasure-backlog")]
public sealed partial record ErasureBacklog(long Waiting, DateTimeOffset? Oldest, bool IsOverdue);

/// <summary>What a database that responds says about itself.</summary>
/// <param name="Version">The version of the database system.</param>
/// <param name="Bytes">Its size on disk.</param>
/// <param name="RoundTrip">How long a query without work took.</param>
/// <param name="Outbox">The undelivered messages.</param>
/// <param name="LastBackup">When the last complete backup by the server began; null if there was none.</param>
/// <param name="LastTrialRestore">When a trial restore last succeeded; null if none has.</param>
/// <param name="Erasures">Null on SQLite, which overwrites what is erased.</param>
[GenerateSerializer, Immutable, Alias("database-facts")]
public sealed partial record DatabaseFacts(
    string Version,
    long Bytes,
    TimeSpan RoundTrip,
    OutboxBacklog Outbox,
    DateTimeOffset? LastBackup,
    DateTimeOffset? LastTrialRestore,
    ErasureBacklog? Erasures
)
{
    /// <summary>Whether there is a recent backup.</summary>
    [Id(0)]
    public BackupState Backups { get; init; }

    /// <summary>The bytes that the disk with the backups lacked for those to come, at the last backup.</summary>
    [Id(1)]
    public long BackupShortfall { get; init; }

    /// <summary>When the first event was recorded; null if there is none.</summary>
    [Id(2)]
    public DateTimeOffset? FirstEvent { get; init; }

    /// <summary>
    /// When the backups were last copied to another machine; null if no copy is recorded, or copying has been stopped.
    /// </summary>
    [Id(3)]
    public DateTimeOffset? LastBackupCopy { get; init; }

    /// <summary>The operator's duties; null if they are unknown.</summary>
    [Id(4)]
    public DutyFacts? Duties { get; init; }

    /// <summary>True if a copy to another machine is recorded, or other programs make the backups.</summary>
    public bool HasCopying => LastBackupCopy is not null || Backups == BackupState.Elsewhere;
}

/// <summary>The state of the installation. It has no secrets, no ids and nothing that staff or visitors wrote.</summary>
/// <param name="Silos">
/// The silos, by address. One that is dead stays for a day, or until another starts at its address.
/// </param>
/// <param name="Grains">The grains in memory, the most frequent type first.</param>
/// <param name="Engine">The database system.</param>
/// <param name="Database">Null if the database did not respond in time.</param>
/// <param name="Mail">Whether e-mail is sent.</param>
/// <param name="MailTrouble">Why none is sent; null unless <paramref name="Mail"/> is failing.</param>
/// <param name="HasDashboard">True if every active silo collects figures for Orleans' dashboard.</param>
[GenerateSerializer, Immutable, Alias("installation-status")]
public sealed partial record InstallationStatus(
    ImmutableArray<SiloView> Silos,
    ImmutableArray<GrainCount> Grains,
    DatabaseEngine Engine,
    DatabaseFacts? Database,
    MailState Mail,
    MailServerTrouble? MailTrouble,
    bool HasDashboard
)
{
    /// <summary>The disk of the silo that responded.</summary>
    [Id(0)]
    public DiskStatus Disk { get; init; } = new(DiskState.Sufficient, Free: null);

    /// <summary>Null if the database did not respond in time.</summary>
    [Id(1)]
    public ClockStatus? Clock { get; init; }

    /// <summary>What the last restore has lost; null if there was none.</summary>
    [Id(2)]
    public LostPeriod? LastRestore { get; init; }

    /// <summary>
    /// The lists and pages of hearings that cannot be read. Also empty if their silo did not respond in time.
    /// </summary>
    [Id(3)]
    public ImmutableArray<HearingFailure> HearingFailures { get; init; } = [];

    /// <summary>What needs the operator's attention. The other members have the details.</summary>
    [Id(4)]
    public ImmutableArray<TroubleKind> Troubles { get; init; } = [];

    /// <summary>What will need the operator's attention after an upgrade; null if nothing will.</summary>
    [Id(5)]
    public TroubleNotice? Notice { get; init; }
}
