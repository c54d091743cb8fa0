namespace NetworkBackend.Changes;

/// <summary>
/// Remembers for which <see cref="PublicVersion"/> a copy in memory was compared with the database, so that the other
/// responses of that version need not ask again. A gateway's version includes every acknowledged write.
/// </summary>
public sealed class VersionCheck
{
    internal const string ContextKey = "public-version";

    /// <summary>
    /// The version also stands still while the database is out of reach, and readers must notice that.
    /// </summary>
    private static readonly TimeSpan maxAge = TimeSpan.FromSeconds(1);

    private readonly PublicVersion _version;
    private readonly DateTimeOffset _begun;

    private VersionCheck(PublicVersion version, DateTimeOffset begun)
    {
        _version = version;
        _begun = begun;
    }

    /// <summary>Says that the calling async method, and the queries that it calls, need nothing newer.</summary>
    public static void ReadAt(PublicVersion version) => RequestContext.Set(ContextKey, version);

    /// <summary>Begins a check, which counts once the copy is up to date. Null if this call has no version.</summary>
    public static VersionCheck? Begin(DateTimeOffset now) =>
        RequestContext.Get(ContextKey) is PublicVersion version ? new(version, now) : null;

    /// <summary>True if a finished check makes this one unnecessary.</summary>
    public bool IsCoveredBy(VersionCheck? finished) =>
        finished is not null
        && finished._version.Activation == _version.Activation
        && finished._version.Position >= _version.Position
        && (_begun - finished._begun).Duration() < maxAge;
}

/// <summary>
/// Passes a reader's version on to query grains only. Other grains decide and write, also when a read activates them,
/// so they always need the newest data.
/// </summary>
public sealed class VersionCheckFilter : IOutgoingGrainCallFilter
{
    /// <inheritdoc/>
    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (
            RequestContext.Get(VersionCheck.ContextKey) is null
            || context.InterfaceName.EndsWith("Queries", StringComparison.Ordinal)
        )
        {
            return context.Invoke();
        }

        return InvokeWithoutVersion(context);
    }

    /// <summary>Async, so that the caller keeps its own context.</summary>
    private static async Task InvokeWithoutVersion(IOutgoingGrainCallContext context)
    {
        RequestContext.Remove(VersionCheck.ContextKey);
        await context.Invoke();
    }
}
