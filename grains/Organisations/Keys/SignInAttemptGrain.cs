namespace NetworkBackend.Keys;

/// <summary>Holds a WebAuthn challenge in memory for some minutes, so that each response counts once.</summary>
[GrainType("sign-in-attempt")]
internal sealed class SignInAttemptGrain(TimeProvider clock) : Grain, ISignInAttemptGrain
{
    private static readonly TimeSpan maxLifetime = TimeSpan.FromMinutes(5);

    private string? _asked;
    private long _since;

    public Task StoreChallenge(string asked, CancellationToken cancellation)
    {
        _asked = asked;
        _since = clock.GetTimestamp();
        DelayDeactivation(maxLifetime);
        return Task.CompletedTask;
    }

    public Task<string?> ConsumeChallenge(CancellationToken cancellation)
    {
        var answer = clock.GetElapsedTime(_since) < maxLifetime ? _asked : null;
        _asked = null;
        DeactivateOnIdle();
        return Task.FromResult(answer);
    }
}
