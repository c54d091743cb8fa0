using System.Net;
using NetworkBackend.Silo.Engine.Probes;

namespace NetworkBackend.Tests.Cluster;

public class ChoosingSilos
{
    private static readonly IPEndPoint a = IPEndPoint.Parse("192.0.2.1:30000");
    private static readonly IPEndPoint b = IPEndPoint.Parse("192.0.2.2:30000");
    private static readonly ProbeResult silent = new ProbeResult.TimedOut();
    private static readonly ProbeResult refused = new ProbeResult.Refused();
    private static readonly SiloChoice both = SiloChoice.Initial.After([(a, Is("a@1")), (b, Is("b@1"))]);
    private static readonly SiloChoice onlyA = both.After([(a, Is("a@1")), (b, silent)]);

    [Fact]
    public void uses_all_that_respond() => Assert.Equal<IPEndPoint>([a, b], both.Used);

    [Fact]
    public void leaves_out_one_that_hangs() => Assert.Equal<IPEndPoint>([a], onlyA.Used);

    [Fact]
    public void leaves_out_one_that_hangs_at_the_start() =>
        Assert.Equal<IPEndPoint>([b], SiloChoice.Initial.After([(a, silent), (b, Is("b@1"))]).Used);

    [Fact]
    public void leaves_out_one_that_has_ended() =>
        Assert.Equal<IPEndPoint>([b], both.After([(a, refused), (b, Is("b@1"))]).Used);

    [Fact]
    public void leaves_out_one_that_is_no_longer_named() =>
        Assert.Equal<IPEndPoint>([b], both.After([(b, silent)]).Used);

    [Fact]
    public void takes_back_one_that_wakes_in_time() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.After([(a, Is("a@1")), (b, Is("b@1"))]).Used);

    [Fact]
    public void leaves_out_one_that_responds_but_is_dead() =>
        Assert.Equal<IPEndPoint>([a], both.After([(a, Is("a@1", "b@1")), (b, Is("b@1"))]).Used);

    [Fact]
    public void takes_a_new_silo_on_the_port_of_a_dead_one() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.After([(a, Is("a@1", "b@1")), (b, Is("b@2"))]).Used);

    [Fact]
    public void remembers_who_is_dead_when_the_witness_is_slow() =>
        Assert.Equal<IPEndPoint>(
            [a],
            both.After([(a, Is("a@1", "b@1")), (b, silent)]).After([(a, silent), (b, Is("b@1"))]).Used
        );

    [Fact]
    public void keeps_all_when_all_are_slow() =>
        Assert.Equal<IPEndPoint>([a, b], both.After([(a, silent), (b, silent)]).Used);

    [Fact]
    public void does_not_return_to_a_hanging_one_when_the_other_is_slow() =>
        Assert.Equal<IPEndPoint>([a], onlyA.After([(a, silent), (b, silent)]).Used);

    [Fact]
    public void tries_a_slow_one_when_the_other_has_ended() =>
        Assert.Equal<IPEndPoint>([b], onlyA.After([(a, refused), (b, silent)]).Used);

    [Fact]
    public void tries_all_when_all_have_ended() =>
        Assert.Equal<IPEndPoint>([a, b], onlyA.After([(a, refused), (b, refused)]).Used);

    [Fact]
    public void has_none_without_names() => Assert.Empty(both.After([]).Used);

    [Fact]
    public void waits_long_only_for_silos_in_use() =>
        Assert.Equal((SiloChoice.LongTimeout, SiloChoice.ShortTimeout), (onlyA.TimeoutFor(a), onlyA.TimeoutFor(b)));

    [Fact]
    public void waits_long_for_all_when_none_responded() =>
        Assert.Equal(SiloChoice.LongTimeout, onlyA.After([(a, silent), (b, silent)]).TimeoutFor(b));

    private static ProbeResult.Responded Is(string silo, params string[] dead) => new(silo, [.. dead]);
}
