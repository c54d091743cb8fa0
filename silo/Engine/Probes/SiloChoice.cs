using System.Net;

namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>
/// Which silos a gateway uses, decided anew after each round of probes (see <c>RespondingSilos</c>).
/// </summary>
internal sealed record SiloChoice
{
    /// <summary>As long as a call may take: a silo that is slower is of no use anyway.</summary>
    public static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// For a silo that is left out while others respond. It does not delay each round, and returns only when it is
    /// quick again.
    /// </summary>
    public static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(1);

    public static SiloChoice Initial { get; } = new();

    public ImmutableArray<IPEndPoint> UsedSilos { get; private init; } = [];

    /// <summary>
    /// False if no living silo responded in the last round, so that <see cref="UsedSilos"/> is a guess.
    /// </summary>
    public bool HasRespondingSilo { get; private init; }

    /// <summary>
    /// Kept for good: a dead silo never returns under its name, and the silo that reported it may be silent next time.
    /// </summary>
    private ImmutableHashSet<string> DeadSilos { get; init; } = [];

    public TimeSpan ProbeTimeoutFor(IPEndPoint silo) =>
        HasRespondingSilo && !UsedSilos.Contains(silo) ? ShortTimeout : LongTimeout;

    /// <summary>
    /// Uses the silos that responded and that none calls dead. If there is none, the gateway itself or all machines may
    /// be slow: it keeps the silos that it had, or else tries all.
    /// </summary>
    /// <param name="probes">The result for every silo that the names resolve to.</param>
    public SiloChoice ChooseFromProbeResults(IReadOnlyList<(IPEndPoint Silo, ProbeResult Result)> probes)
    {
        var dead = DeadSilos.Union(
            probes.Select(it => it.Result).OfType<ProbeResult.Responded>().SelectMany(it => it.DeadSilos)
        );
        var living = Where(it => it is ProbeResult.Responded responded && !dead.Contains(responded.SiloIdentity));
        if (!living.IsEmpty)
        {
            return new()
            {
                UsedSilos = living,
                HasRespondingSilo = true,
                DeadSilos = dead,
            };
        }

        var slow = Where(it => it is ProbeResult.TimedOut);
        ImmutableArray<IPEndPoint>[] guesses =
        [
            [.. slow.Intersect(UsedSilos)],
            slow,
            Where(_ => true),
        ];
        return new() { UsedSilos = guesses.FirstOrDefault(it => !it.IsEmpty, []), DeadSilos = dead };

        ImmutableArray<IPEndPoint> Where(Func<ProbeResult, bool> holds) =>
            [.. probes.Where(it => holds(it.Result)).Select(it => it.Silo)];
    }
}
