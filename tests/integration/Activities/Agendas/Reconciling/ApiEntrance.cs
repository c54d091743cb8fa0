namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>A nightly job without any state of its own.</summary>
internal sealed class ApiEntrance(Client program, string centre) : IProgrammeEntrance
{
    public bool CancelsDates => true;

    public bool BringsBack => true;

    public static object BodyOf(PlannedGroup group) =>
        new
        {
            texts = ExampleItems.InBokmal(group.Title, ""),
            town = "Hamar",
            times = new[]
            {
                new
                {
                    days = new[] { group.Day.ToString()[..3].ToLowerInvariant() },
                    starts = $"{group.Hour:00}:00",
                    ends = $"{group.Hour + 1:00}:00",
                },
            },
            exceptions = group.CancelledDates.Select(date => new { date, times = Array.Empty<object>() }),
        };

    public static object BodyOf(PlannedEvent planned) =>
        new
        {
            title = planned.Title,
            place = "Hamar",
            starts = $"{planned.Day:O}T{planned.Hour:00}:00",
            ends = $"{planned.Day:O}T{planned.Hour + 1:00}:00",
        };

    public async Task Send(ImmutableArray<PlannedGroup> groups, ImmutableArray<PlannedEvent> events)
    {
        await Send($"/v1/external-offerings/{centre}", groups.ToDictionary(it => it.Title, BodyOf));
        await Send($"/v1/external-activities/{centre}", events.ToDictionary(it => it.Title, BodyOf));
    }

    private async Task Send(string path, Dictionary<string, object> items)
    {
        foreach (var (id, body) in items)
        {
            var reply = await program.Put($"{path}/{Uri.EscapeDataString(id)}", body);
            Assert.True(reply.Status is 200 or 201, reply.Said());
        }

        var sent = await program.Get($"{path}?limit=100").IsStatus(200);
        foreach (var id in sent.Items.Select(it => it.GetProperty("externalId").GetString()!).Except(items.Keys))
        {
            await program.Delete($"{path}/{Uri.EscapeDataString(id)}").IsStatus(204);
        }
    }
}
