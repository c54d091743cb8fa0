using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.Logging;
using Orleans.Messaging;

namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>
/// Gives Orleans' client the silos that respond. By itself, the client leaves a silo only when its connection breaks,
/// which that of a hanging process never does. When a silo is missing from this list, the client closes the connection
/// and sends the calls for its grains through the others.
/// </summary>
/// <remarks>
/// <para>A hanging process keeps both its connections and its DNS name, so one hanging silo would block some of the
/// grain calls that each page needs.</para>
/// <para>Each gateway therefore resolves the names in <c>--silos</c> and probes each silo every two seconds. The
/// gateway uses the silos that answer and that no other silo has declared dead.</para>
/// <para>Calls that were already under way through a hanging silo time out.</para>
/// <para>When a connection between a gateway and a silo ends, that silo's responses to the gateway are delayed by up to
/// two seconds. If a firewall drops the connection silently, those responses are lost until the gateway next connects
/// to that silo.</para>
/// <para>Rejected alternative: Asking a grain for the list of live silos. The gateway cannot choose which silo a call
/// goes through, so this call could itself go to the hanging silo.</para>
/// </remarks>
internal sealed partial class RespondingSilos(
    SiloDnsResolver resolver,
    TimeProvider clock,
    ILogger<RespondingSilos> log,
    CancellationToken stopping
) : IGatewayListProvider, IDisposable
{
    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<IPEndPoint, SiloProbe> _probes = new();
    private SiloChoice _choice = SiloChoice.Initial;
    private Task<IList<Uri>>? _round;

    /// <summary>
    /// How long Orleans avoids a listed silo that has refused a connection, or has announced that it stops.
    /// </summary>
    public TimeSpan MaxStaleness => TimeSpan.FromSeconds(5);

    public bool IsUpdatable => true;

    public Task InitializeGatewayListProvider() => Task.CompletedTask;

    /// <summary>
    /// Orleans calls this by a timer, and besides whenever it has no silo. Callers that meet share a round.
    /// </summary>
    public Task<IList<Uri>> GetGateways()
    {
        lock (_gate)
        {
            return _round = _round is { IsCompleted: false } running ? running : ProbeAndChooseSilos();
        }
    }

    public void Dispose() => CloseProbes(_probes.Keys);

    private async Task<IList<Uri>> ProbeAndChooseSilos()
    {
        var before = _choice;
        var silos = await resolver.ResolveEndpoints();
        CloseProbes(_probes.Keys.Except(silos));
        var probes = await Task.WhenAll(silos.Select(async it => (it, await Probe(it, before.ProbeTimeoutFor(it)))));
        if (!stopping.IsCancellationRequested)
        {
            _choice = before.ChooseFromProbeResults(probes);
            LogChanges(before, probes);
        }

        return [.. _choice.UsedSilos.Select(it => SiloAddress.New(it, 0).ToGatewayUri())];
    }

    /// <summary>Ends at once when the gateway stops, because Orleans waits for the round.</summary>
    private async Task<ProbeResult> Probe(IPEndPoint silo, TimeSpan limit)
    {
        using CancellationTokenSource timeout = new(limit, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping);
        return await _probes.GetOrAdd(silo, it => new(it)).Probe(either.Token);
    }

    private void CloseProbes(IEnumerable<IPEndPoint> silos)
    {
        foreach (var silo in silos)
        {
            if (_probes.TryRemove(silo, out var probe))
            {
                probe.Dispose();
            }
        }
    }

    /// <summary>
    /// Only a time-out is a warning: a silo also closes its port and counts as dead when it was stopped on purpose.
    /// </summary>
    private void LogChanges(SiloChoice before, (IPEndPoint Silo, ProbeResult Result)[] probes)
    {
        foreach (var (silo, result) in probes)
        {
            switch (before.UsedSilos.Contains(silo), _choice.UsedSilos.Contains(silo))
            {
                case (true, false) when result is ProbeResult.TimedOut && before.HasRespondingSilo:
                    Silent(silo);
                    break;
                case (true, false) when before.HasRespondingSilo:
                    Gone(silo);
                    break;
                case (false, true) when _choice.HasRespondingSilo && !before.UsedSilos.IsEmpty:
                    Back(silo);
                    break;
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "The silo at {Silo} does not respond, and is not used until it does")]
    private partial void Silent(IPEndPoint silo);

    [LoggerMessage(LogLevel.Information, "The silo at {Silo} has stopped or was declared dead, and is no longer used")]
    private partial void Gone(IPEndPoint silo);

    [LoggerMessage(LogLevel.Information, "The silo at {Silo} responds, and is used")]
    private partial void Back(IPEndPoint silo);
}
