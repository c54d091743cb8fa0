namespace NetworkBackend.Keys;

/// <summary>Holds a WebAuthn challenge in memory for some minutes, so that each response counts once.</summary>
[GrainType("sign-in-attempt")]
internal sealed class SignInAttemptGrain(TimeProvider clock) : Grain, ISignInAttemptGrain
{
    private static readonly TimeSpan longest = TimeSpan.FromMinutes(5);

    private string? asked;
    private long since;

    public Task Begin(string asked, CancellationToken cancellation)
    {
        this.asked = asked;
        since = clock.GetTimestamp();
        DelayDeactivation(longest);
        return Task.CompletedTask;
    }

    public Task<string?> End(CancellationToken cancellation)
    {
        var answer = clock.GetElapsedTime(since) < longest ? asked : null;
        asked = null;
        DeactivateOnIdle();
        return Task.FromResult(answer);
    }
}
