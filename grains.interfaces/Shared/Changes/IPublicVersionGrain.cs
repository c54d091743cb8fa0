namespace NetworkBackend.Changes;

/// <summary>
/// The version of all public data. A cached response is valid only under the version that it was made for.
/// </summary>
/// <param name="Activation">
/// The activation that gave it out. Positions of two cannot be compared: a restore goes back.
/// </param>
/// <param name="Position">A position in the event log up to which everything is committed.</param>
[GenerateSerializer, Immutable, Alias("public-version")]
public sealed partial record PublicVersion(Guid Activation, long Position);

/// <summary>Tells gateways when their cached responses are outdated. There is one for the installation.</summary>
[Alias("public-version-grain"), GrainKey('q', "public-version")]
public interface IPublicVersionGrain : IGrainWithStringKey
{
    /// <summary>How long a gateway may serve its cache after it sent the last answered <see cref="RenewLease"/>.</summary>
    static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    /// <summary>How often the grain looks for commits that nobody has announced, such as sign-ups.</summary>
    static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns when no gateway can serve a response from before a committed position. Idempotent.</summary>
    [Alias("announce")]
    Task AnnouncePosition(long position, CancellationToken cancellation);

    /// <summary>Returns the version when it differs from the known one, or after a third of a lease.</summary>
    /// <param name="gateway">A name that no other gateway has.</param>
    /// <param name="known">The gateway serves nothing older than this; null if it serves nothing.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("follow")]
    Task<PublicVersion> RenewLease(string gateway, PublicVersion? known, CancellationToken cancellation);

    /// <summary>Ends the lease of a gateway that no longer serves its cache.</summary>
    [Alias("leave")]
    Task ReleaseLease(string gateway, CancellationToken cancellation);
}
