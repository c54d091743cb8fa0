using NetworkBackend.Agendas;
using NetworkBackend.Tests.Journals;

namespace NetworkBackend.Tests.Agendas;

public class AskingForTheSourcesAtOnce
{
    [Fact]
    public async Task twenty_concurrent_callers_share_one_load_of_the_agenda_sources()
    {
        HeldReadModel readModel = new();
        SteppingClock clock = new(TestClock.Provider.GetUtcNow());
        using AgendaSourcesCopy copy = new(readModel, new(readModel), clock);

        var callers = Task.WhenAll(Enumerable.Range(0, 20).Select(_ => copy.CurrentDirectory(CancellationToken.None)));
        readModel.Open();

        Assert.Single((await callers).Distinct(ReferenceEqualityComparer.Instance));
    }
}
