using System.Net;
using NetworkBackend.Silo.Engine.Probes;

namespace NetworkBackend.Tests.Cluster;

public class ChoosingSilos
{
    private static readonly IPEndPoint a = IPEndPoint.Parse("192.0.2.1:30000");
    private static readonly IPEndPoint b = IPEndPoint.Parse("192.0.2.2:30000");
    private static readonly ProbeResult silent = new ProbeResult.TimedOut();
    private static readonly ProbeResult refused = new ProbeResult.Refused();
    private static readonly SiloChoice both = SiloChoice.Initial.AfterProbes([(a, Is("a@1")), (b, Is("b@1"))]);
    private static readonly SiloChoice onlyA = both.AfterProbes([(a, Is("a@1")), (b, silent)]);

    [Fact]
    public void uses_all_that_respond() => Assert.Equal<IPEndPoint>([a, b], both.UsedSilos);

    [Fact]
    public void leaves_out_one_that_hangs() => Assert.Equal<IPEndPoint>([a], onlyA.UsedSilos);

    [Fact]
    public void leaves_out_one_that_hangs_at_the_start() =>
        Assert.Equal<IPEndPoint>([b], SiloChoice.Initial.AfterProbes([(a, silent), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void leaves_out_one_that_has_ended() =>
        Assert.Equal<IPEndPoint>([b], both.AfterProbes([(a, refused), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void leaves_out_one_that_is_no_longer_named() =>
        Assert.Equal<IPEndPoint>([b], both.AfterProbes([(b, silent)]).UsedSilos);

    [Fact]
    public void takes_back_one_that_wakes_in_time() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.AfterProbes([(a, Is("a@1")), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void leaves_out_one_that_responds_but_is_dead() =>
        Assert.Equal<IPEndPoint>([a], both.AfterProbes([(a, Is("a@1", "b@1")), (b, Is("b@1"))]).UsedSilos);

    [Fact]
    public void takes_a_new_silo_on_the_port_of_a_dead_one() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.AfterProbes([(a, Is("a@1", "b@1")), (b, Is("b@2"))]).UsedSilos);

    [Fact]
    public void remembers_who_is_dead_when_the_witness_is_slow() =>
        Assert.Equal<IPEndPoint>(
            [a],
            both.AfterProbes([(a, Is("a@1", "b@1")), (b, silent)]).AfterProbes([(a, silent), (b, Is("b@1"))]).UsedSilos
        );

    [Fact]
    public void keeps_all_when_all_are_slow() =>
        Assert.Equal<IPEndPoint>([a, b], both.AfterProbes([(a, silent), (b, silent)]).UsedSilos);

    [Fact]
    public void does_not_return_to_a_hanging_one_when_the_other_is_slow() =>
        Assert.Equal<IPEndPoint>([a], onlyA.AfterProbes([(a, silent), (b, silent)]).UsedSilos);

    [Fact]
    public void tries_a_slow_one_when_the_other_has_ended() =>
        Assert.Equal<IPEndPoint>([b], onlyA.AfterProbes([(a, refused), (b, silent)]).UsedSilos);

    [Fact]
    public void tries_all_when_all_have_ended() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.AfterProbes([(a, refused), (b, refused)]).UsedSilos);

    [Fact]
    public void has_none_without_names() => Assert.Empty(both.AfterProbes([]).UsedSilos);

    [Fact]
    public void waits_long_only_for_silos_in_use() =>
        Assert.Equal((SiloChoice.LongTimeout, SiloChoice.ShortTimeout), (onlyA.ProbeTimeoutFor(a), onlyA.ProbeTimeoutFor(b)));

    [Fact]
    public void waits_long_for_all_when_none_responded() =>
        Assert.Equal(SiloChoice.LongTimeout, onlyA.AfterProbes([(a, silent), (b, silent)]).ProbeTimeoutFor(b));

    private static ProbeResult.Responded Is(string silo, params string[] dead) => new(silo, [.. dead]);
}
