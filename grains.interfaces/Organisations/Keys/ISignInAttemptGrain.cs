namespace NetworkBackend.Keys;

/// <summary>
/// Stores a WebAuthn challenge for some minutes, so that each response counts once on any gateway. Keyed by an
/// unguessable name.
/// </summary>
[Alias("sign-in-attempt")]
public interface ISignInAttemptGrain : IGrainWithStringKey
{
    /// <summary>Stores the challenge, in memory only. If the silo stops, the person has to try again.</summary>
    [Alias("begin")]
    Task StoreChallenge(string asked, CancellationToken cancellation);

    /// <summary>Returns the challenge once; null from then on, and after five minutes.</summary>
    [Alias("end")]
    Task<string?> ConsumeChallenge(CancellationToken cancellation);
}
