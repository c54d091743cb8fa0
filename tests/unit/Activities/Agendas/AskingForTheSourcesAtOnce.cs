using NetworkBackend.Agendas;
using NetworkBackend.Tests.Journals;

namespace NetworkBackend.Tests.Agendas;

public class AskingForTheSourcesAtOnce
{
    [Fact]
    public async Task loads_them_once()
    {
        HeldReadModel readModel = new();
        SteppingClock clock = new(TestClock.Provider.GetUtcNow());
        using AgendaSourcesCopy copy = new(readModel, new(readModel), clock);

        var callers = Task.WhenAll(Enumerable.Range(0, 20).Select(_ => copy.CurrentDirectory(CancellationToken.None)));
        readModel.Open();

        Assert.Single((await callers).Distinct(ReferenceEqualityComparer.Instance));
    }
}
