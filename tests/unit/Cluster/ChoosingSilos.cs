using System.Net;
using NetworkBackend.Silo.Engine.Probes;

namespace NetworkBackend.Tests.Cluster;

public class ChoosingSilos
{
    private static readonly IPEndPoint a = IPEndPoint.Parse("192.0.2.1:30000");
    private static readonly IPEndPoint b = IPEndPoint.Parse("192.0.2.2:30000");
    private static readonly ProbeResult silent = new ProbeResult.TimedOut();
    private static readonly ProbeResult refused = new ProbeResult.Refused();
    private static readonly SiloChoice both = SiloChoice.Initial.ChooseFromProbeResults([
        (a, Is("a@1")),
        (b, Is("b@1")),
    ]);
    private static readonly SiloChoice onlyA = both.ChooseFromProbeResults([(a, Is("a@1")), (b, silent)]);

    [Fact]
    public void all_responding_silos_are_used() => Assert.Equal<IPEndPoint>([a, b], both.UsedSilos);

    [Fact]
    public void a_hanging_silo_is_dropped() => Assert.Equal<IPEndPoint>([a], onlyA.UsedSilos);

    [Fact]
    public void a_silo_that_hangs_at_startup_is_not_used() =>
        Assert.Equal<IPEndPoint>(
            [b],
            SiloChoice.Initial.ChooseFromProbeResults([(a, silent), (b, Is("b@1"))]).UsedSilos
        );

    [Fact]
    public void a_silo_that_refuses_connections_is_dropped() =>
        Assert.Equal<IPEndPoint>([b], both.ChooseFromProbeResults([(a, refused), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void a_silo_that_is_no_longer_listed_is_dropped() =>
        Assert.Equal<IPEndPoint>([b], both.ChooseFromProbeResults([(b, silent)]).UsedSilos);

    [Fact]
    public void a_hanging_silo_that_responds_again_is_used_again() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.ChooseFromProbeResults([(a, Is("a@1")), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void a_responding_silo_declared_dead_by_another_is_dropped() =>
        Assert.Equal<IPEndPoint>([a], both.ChooseFromProbeResults([(a, Is("a@1", "b@1")), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void a_new_silo_on_the_port_of_a_dead_silo_is_used() =>
        Assert.Equal<IPEndPoint>(
            [a, b],
            onlyA.ChooseFromProbeResults([(a, Is("a@1", "b@1")), (b, Is("b@2"))]).UsedSilos
        );

    [Fact]
    public void a_dead_silo_stays_dropped_when_the_silo_that_reported_it_is_slow() =>
        Assert.Equal<IPEndPoint>(
            [a],
            both.ChooseFromProbeResults([(a, Is("a@1", "b@1")), (b, silent)])
                .ChooseFromProbeResults([(a, silent), (b, Is("b@1"))])
                .UsedSilos
        );

    [Fact]
    public void all_silos_stay_in_use_when_all_are_slow() =>
        Assert.Equal<IPEndPoint>([a, b], both.ChooseFromProbeResults([(a, silent), (b, silent)]).UsedSilos);

    [Fact]
    public void a_hanging_silo_stays_dropped_when_the_silo_in_use_is_slow() =>
        Assert.Equal<IPEndPoint>([a], onlyA.ChooseFromProbeResults([(a, silent), (b, silent)]).UsedSilos);

    [Fact]
    public void a_slow_silo_is_tried_when_the_other_refuses_connections() =>
        Assert.Equal<IPEndPoint>([b], onlyA.ChooseFromProbeResults([(a, refused), (b, silent)]).UsedSilos);

    [Fact]
    public void all_silos_are_tried_when_all_refuse_connections() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.ChooseFromProbeResults([(a, refused), (b, refused)]).UsedSilos);

    [Fact]
    public void no_silo_is_used_when_none_is_listed() => Assert.Empty(both.ChooseFromProbeResults([]).UsedSilos);

    [Fact]
    public void only_silos_in_use_get_the_long_timeout() =>
        Assert.Equal(
            (SiloChoice.LongTimeout, SiloChoice.ShortTimeout),
            (onlyA.ProbeTimeoutFor(a), onlyA.ProbeTimeoutFor(b))
        );

    [Fact]
    public void a_dropped_silo_gets_the_long_timeout_when_no_silo_responded() =>
        Assert.Equal(
            SiloChoice.LongTimeout,
            onlyA.ChooseFromProbeResults([(a, silent), (b, silent)]).ProbeTimeoutFor(b)
        );

    private static ProbeResult.Responded Is(string silo, params string[] dead) => new(silo, [.. dead]);
}
