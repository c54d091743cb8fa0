using NetworkBackend.Agendas;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class FindingTheNextDate
{
    private readonly AgendaSources _sources = new([Centre], [Cafe], []);

    [Fact]
    public void the_next_date_moves_on_when_a_date_ends()
    {
        var first = FindNext(At(Tuesday, 1));

        Assert.Equal(Tuesday, FindNext(first.Ends.AddSeconds(-1)).Day);
        Assert.Equal(Tuesday.AddDays(2), FindNext(first.Ends).Day);
    }

    [Fact]
    public void an_earlier_time_gets_its_own_next_date()
    {
        Assert.Equal(Tuesday.AddDays(2), FindNext(At(Tuesday, 23)).Day);
        Assert.Equal(Tuesday, FindNext(At(Tuesday, 1)).Day);
    }

    private Occurrence FindNext(DateTimeOffset now) => _sources.ComingDates.FindNext(_sources.Offerings[0], now)!;
}
