using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Api.Monitoring;

/// <summary>A silo: a process that hosts grains.</summary>
/// <param name="Address">
/// Its IP address and its port for other silos. A single process has one too, but does not listen there.
/// </param>
/// <param name="State">
/// <c>active</c> has just responded, and <c>joining</c> is starting. <c>unresponsive</c> did not respond in time,
/// <c>stopping</c> hands its grains over, and <c>dead</c> has stopped or was declared dead.
/// </param>
/// <param name="Version">The release that it runs; null if the silo does not report it.</param>
/// <param name="Started">When its process started; null if the silo does not report it.</param>
/// <param name="Grains">The number of grains in its memory; null unless it is active.</param>
internal sealed record SiloResponse(
    string Address,
    SiloState State,
    string? Version,
    DateTimeOffset? Started,
    int? Grains
);

/// <summary>The grains of one type in the memory of all active silos.</summary>
/// <param name="Type">The grain type. Types may change with each release.</param>
/// <param name="Activations">Their number.</param>
internal sealed record GrainCountResponse(string Type, int Activations);

/// <summary>The database, as one silo sees it.</summary>
/// <param name="Engine">The database system.</param>
/// <param name="Available">
/// False if it did not respond to a read within two seconds. The following fields are null then.
/// </param>
/// <param name="Version">The version of the database system.</param>
/// <param name="Bytes">Its size on disk.</param>
/// <param name="Milliseconds">How long a small query took.</param>
internal sealed record DatabaseResponse(
    DatabaseEngine Engine,
    bool Available,
    string? Version,
    long? Bytes,
    double? Milliseconds
);

/// <summary>
/// Messages between grains that are recorded, but not delivered yet. Each usually waits for a few milliseconds.
/// </summary>
/// <param name="Messages">Their number.</param>
/// <param name="Oldest">When the oldest was recorded; null if there is none.</param>
internal sealed record OutboxResponse(long Messages, DateTimeOffset? Oldest);

/// <summary>The sending of e-mail.</summary>
/// <param name="State">Whether e-mail is sent.</param>
/// <param name="Since">The time of the first failure; null unless it is failing.</param>
/// <param name="Reason">What the mail server said, without addresses; null unless it is failing.</param>
internal sealed record MailStatusResponse(MailState State, DateTimeOffset? Since, string? Reason);

/// <summary>The backups that the server has made. It does not know of those by other programs.</summary>
/// <param name="Last">When the last complete one began; null if there was none.</param>
/// <param name="LastTrialRestore">When a backup was last restored on trial and found intact; null if none was.</param>
/// <param name="State">Whether there is a recent one.</param>
/// <param name="ShortfallBytes">The room that their disk lacked for the coming ones, at the last backup.</param>
/// <param name="LastCopy">When they were last copied to another machine; null if no copies are recorded.</param>
internal sealed record BackupResponse(
    DateTimeOffset? Last,
    DateTimeOffset? LastTrialRestore,
    BackupState State,
    long ShortfallBytes,
    DateTimeOffset? LastCopy
);

/// <summary>
/// The disk, as one silo sees it. A server with a full disk stays ready, because it can still be read.
/// </summary>
/// <param name="State">Whether there is room to write. It is also low while the backups lack room.</param>
/// <param name="FreeBytes">The free space on the disk with the data folder; null if it is unknown.</param>
internal sealed record DiskResponse(DiskState State, long? FreeBytes);

/// <summary>The clock of one silo.</summary>
/// <param name="Doubted">
/// True if it has jumped more than 30 days ahead. Deadlines and deletion by age then wait for the operator, or for a
/// day.
/// </param>
/// <param name="LastTrusted">The last time that the installation has trusted.</param>
internal sealed record ClockResponse(bool Doubted, DateTimeOffset LastTrusted);

/// <summary>Erasures whose rows may still be in PostgreSQL's files, which are written anew at night.</summary>
/// <param name="Waiting">Their number.</param>
/// <param name="Oldest">When the oldest was made; null if there is none, or its time is unknown.</param>
/// <param name="Overdue">True if a night has passed without removing it.</param>
internal sealed record ErasureBacklogResponse(long Waiting, DateTimeOffset? Oldest, bool Overdue);

/// <summary>Something that needs the operator's attention.</summary>
/// <param name="Kind">What is wrong.</param>
/// <param name="Urgent">True if it makes <c>/health/overall</c> fail.</param>
internal sealed record TroubleResponse(TroubleKind Kind, bool Urgent);

/// <summary>The state of the installation.</summary>
/// <param name="Silos">
/// The silos, by address. One that is dead stays for a day, or until another starts at its address.
/// </param>
/// <param name="Grains">The grains in memory, the most frequent type first.</param>
/// <param name="Database">Whether the database responds, how fast, and how large it is, as one silo sees it.</param>
/// <param name="Outbox">The outbox; null if the database is not available.</param>
/// <param name="Mail">The sending of e-mail.</param>
/// <param name="Backup">The backups; null if the database is not available.</param>
/// <param name="Erasures">
/// Erasures that wait for the night; null on SQLite, and if the database is not available.
/// </param>
/// <param name="Disk">Whether there is room to write on the disk with the data folder, as one silo sees it.</param>
/// <param name="Clock">The clock; null if the database is not available.</param>
/// <param name="Troubles">What needs the operator's attention; empty if all is well.</param>
internal sealed record StatusResponse(
    ImmutableArray<SiloResponse> Silos,
    ImmutableArray<GrainCountResponse> Grains,
    DatabaseResponse Database,
    OutboxResponse? Outbox,
    MailStatusResponse Mail,
    BackupResponse? Backup,
    ErasureBacklogResponse? Erasures,
    DiskResponse Disk,
    ClockResponse? Clock,
    ImmutableArray<TroubleResponse> Troubles
) : ISensitive
{
    public static StatusResponse From(InstallationStatus status, ProxyFaults proxyFaults)
    {
        var facts = status.Database;
        var disk = status.Disk.State;
        if (disk == DiskState.Sufficient && status.Troubles.Contains(TroubleKind.BackupsLackRoom))
        {
            disk = DiskState.Low;
        }

        return new(
            Silos:
            [
                .. status.Silos.Select(it => new SiloResponse(it.Address, it.State, it.Version, it.Started, it.Grains)),
            ],
            Grains: [.. status.Grains.Select(it => new GrainCountResponse(it.Type, it.Activations))],
            Database: new(
                status.Engine,
                facts is not null,
                facts?.Version,
                facts?.Bytes,
                facts is null ? null : Math.Round(facts.RoundTrip.TotalMilliseconds, 1)
            ),
            Outbox: facts is null ? null : new(facts.Outbox.Messages, facts.Outbox.Oldest),
            Mail: new(status.Mail, status.MailTrouble?.Since, status.MailTrouble?.Reason),
            Backup: facts is null
                ? null
                : new(
                    facts.LastBackup,
                    facts.LastTrialRestore,
                    facts.Backups,
                    facts.BackupShortfall,
                    facts.LastBackupCopy
                ),
            Erasures: facts?.Erasures is { } erasures
                ? new(erasures.Waiting, erasures.Oldest, erasures.IsOverdue)
                : null,
            Disk: new(disk, status.Disk.Free),
            Clock: status.Clock is { } clock ? new(clock.IsDoubted, clock.LastTrusted) : null,
            Troubles:
            [
                .. proxyFaults
                    .WithProxyTroubleIfAny(status.Troubles)
                    .Select(it => new TroubleResponse(it, it.IsUrgent())),
            ]
        );
    }
}
