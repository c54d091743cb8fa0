using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>A calendar program. Like real ones, it keeps its last good copy when an address gives an error.</summary>
internal sealed class CalendarSubscriber(RunningGateway gateway)
{
    private readonly Dictionary<string, byte[]> _copies = [];

    /// <summary>
    /// Refreshes some calendars, and compares what each copy invites to during a period with the agenda.
    /// </summary>
    public async Task Check(IEnumerable<Listed> agenda, DateOnly from, DateOnly until, params string[] addresses)
    {
        var expected = NotCancelled(agenda.Select(it => it.Entry(it.Offering ?? it.Activity)));
        foreach (var address in addresses)
        {
            var response = await gateway.Public.Get(address);
            if (response.Status == 200)
            {
                _copies[address] = response.Body;
            }

            Assert.Equal(expected, NotCancelled(AgendaOutputs.EntriesIn(_copies[address], from, until)));
        }
    }

    private static string[] NotCancelled(IEnumerable<string> entries) =>
        [.. entries.Where(it => !it.EndsWith("cancelled", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
}
