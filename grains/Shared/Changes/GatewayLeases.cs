namespace NetworkBackend.Changes;

/// <summary>
/// The gateways that have a cache. Each may serve it for a lease after it sent the last call that was answered. So a
/// change has reached everybody when each gateway has called again, or its lease has expired. One for each activation.
/// </summary>
internal sealed class GatewayLeases(TimeSpan lease, TimeProvider clock)
{
    private readonly Dictionary<string, GatewayLease> _followers = new(StringComparer.Ordinal);
    private TaskCompletionSource _changed = new();

    /// <param name="ServedVersion">The version that it serves.</param>
    /// <param name="RenewedAt">When its last call arrived. Never earlier than it was sent.</param>
    private sealed record GatewayLease(long ServedVersion, long RenewedAt);

    public bool IsEmpty => _followers.Count == 0;

    /// <summary>A gateway has called. It serves this version and nothing older.</summary>
    public void Renew(string gateway, long version)
    {
        _followers[gateway] = new(version, clock.GetTimestamp());
        WakeWaiters();
    }

    /// <summary>A gateway no longer serves its copy.</summary>
    public void Release(string gateway)
    {
        _followers.Remove(gateway);
        WakeWaiters();
    }

    /// <summary>Waits until no gateway can serve anything older than a version.</summary>
    public async Task WaitUntilGatewaysServeVersion(long version)
    {
        while (_followers.Where(it => it.Value.ServedVersion < version).ToArray() is { Length: > 0 } behind)
        {
            var (gateway, last) = behind.MinBy(it => it.Value.RenewedAt);
            var left = lease - clock.GetElapsedTime(last.RenewedAt);
            if (left <= TimeSpan.Zero)
            {
                _followers.Remove(gateway);
                continue;
            }

            await _changed
                .Task.WaitAsync(left, clock)
                .ConfigureAwait(
                    ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing
                );
        }
    }

    private void WakeWaiters()
    {
        var changed = _changed;
        _changed = new();
        changed.SetResult();
    }
}
