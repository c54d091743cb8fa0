namespace NetworkBackend.Monitoring;

/// <summary>How the last trial restore of the newest backup ended.</summary>
public enum TrialOutcome
{
    /// <summary>It succeeded, or none was tried.</summary>
    None,

    /// <summary>The backup could not be restored.</summary>
    Failed,

    /// <summary>It was skipped, because there was no backup.</summary>
    NoBackup,

    /// <summary>It was skipped, because PostgreSQL needs a scratch database, and none was named.</summary>
    NoScratchDatabase,

    /// <summary>It was skipped, because the disk lacked room for the copy.</summary>
    NoRoom,
}

/// <summary>What is known about the operator's duties: the copy, the trial restore, and deleting old data.</summary>
/// <param name="IsExempt">True for the demo and the sandbox, which have no data worth keeping.</param>
/// <param name="FirstCentre">When the first centre was added; null if there is none.</param>
/// <param name="Upgraded">
/// When a release that watches these duties replaced one that did not; null for a newer installation.
/// </param>
/// <param name="LastTrial">How the last trial restore ended.</param>
/// <param name="KeptTooLong">The folders and databases that the jobs have found overdue, also in the copy.</param>
/// <param name="AreSecretsStored">True if an operator has confirmed a copy of the present secrets.</param>
[GenerateSerializer, Immutable, Alias("duty-facts")]
public sealed partial record DutyFacts(
    bool IsExempt,
    DateTimeOffset? FirstCentre,
    DateTimeOffset? Upgraded,
    TrialOutcome LastTrial,
    ImmutableArray<string> KeptTooLong,
    bool AreSecretsStored
)
{
    /// <summary>What the copy has and the machine lacks; null if the machine has not gone back.</summary>
    [Id(0)]
    public GoneBackFacts? GoneBack { get; init; }

    /// <summary>True if something has polled the overall health check, or an operator watches in another way.</summary>
    [Id(1)]
    public bool IsWatched { get; init; }

    /// <summary>Null if there is no copy job, or the operator has pasted the secret that encrypts the copy.</summary>
    [Id(2)]
    public UnconfirmedSecretFacts? UnconfirmedSecret { get; init; }
}

/// <summary>How backups are copied to the other machine.</summary>
public enum CopyMode
{
    /// <summary>Nothing is sent.</summary>
    NotStarted,

    /// <summary>The receiver can read them.</summary>
    Plain,

    /// <summary>They can be opened only with <c>keys.secret</c>.</summary>
    Encrypted,
}

/// <summary>What the copy job does until the operator has shown that she has saved <c>keys.secret</c>.</summary>
/// <param name="Mode">How it copies meanwhile.</param>
/// <param name="NeedEarlierSecret">The copied backups that only a replaced secret opens, as rsync takes them.</param>
[GenerateSerializer, Immutable, Alias("unconfirmed-secret-facts")]
public sealed partial record UnconfirmedSecretFacts(CopyMode Mode, ImmutableArray<string> NeedEarlierSecret);

/// <summary>How a machine is behind its copy, as after a provider's snapshot was put back.</summary>
/// <param name="Copy">The machine's subfolder of the copy, as rsync takes it.</param>
/// <param name="LacksErasures">True if the copy records erasures that the server does not repeat by itself.</param>
/// <param name="NewerBackups">The names of the newer backups in the copy, newest first.</param>
/// <param name="LastAgreed">When the machine last agreed with its copy; null if that is unknown.</param>
[GenerateSerializer, Immutable, Alias("gone-back-facts")]
public sealed partial record GoneBackFacts(
    string Copy,
    bool LacksErasures,
    ImmutableArray<string> NewerBackups,
    DateTimeOffset? LastAgreed
)
{
    /// <summary>The subfolder with the newer backups, if that is not the present one; otherwise null.</summary>
    [Id(0)]
    public string? LaterCopy { get; init; }

    /// <summary>True if the copy's signed anchor or erasures prove that changes were lost.</summary>
    [Id(1)]
    public bool LacksEvents { get; init; }
}

/// <summary>The undone duties that are no troubles yet, in the first week after an upgrade.</summary>
/// <param name="Kinds">The troubles that they will be.</param>
/// <param name="Ends">When that happens.</param>
[GenerateSerializer, Immutable, Alias("trouble-notice")]
public sealed partial record TroubleNotice(ImmutableArray<TroubleKind> Kinds, DateTimeOffset Ends);
