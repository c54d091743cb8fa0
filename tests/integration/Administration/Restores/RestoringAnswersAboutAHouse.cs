using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "long")]
public class RestoringAnswersAboutAHouse
{
    [Theory, OnDatabases]
    public async Task a_restore_repeats_a_hosts_decline_and_a_reinstated_closing_unless_later_reversed(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var host = await server.Gateway.CreateCentre();
        var refused = await Items.Create(server, host);
        var allowed = await Items.Create(server, host);
        await refused.Press("Det går likevel");
        await allowed.Press("Det går likevel");
        await server.BackUp();
        foreach (var items in new[] { refused, allowed })
        {
            await items.Press("Angre");
            await server.Do("POST", $"{items.Offering}/hosts/{host}", new { agrees = false });
        }

        await allowed.Press("Det går likevel");
        await server.Do("POST", $"{allowed.Offering}/hosts/{host}", new { agrees = true });

        await server.Restore();

        Assert.Equal((true, true), await refused.Doubts());
        Assert.Equal((false, false), await allowed.Doubts());
    }

    /// <summary>A centre's offering in another centre's house, and its activity on a day when it is closed.</summary>
    private sealed record Items(RestartedServer Server, string Owner, string Offering, string ActivityId)
    {
        public static async Task<Items> Create(RestartedServer server, string host)
        {
            var owner = await server.Gateway.CreateCentre();
            var offering = await server.Make(
                "/v1/offerings",
                new
                {
                    owner,
                    publish = true,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    location = new { kind = "house", centre = host },
                    times = RestartedServer.Daily,
                    texts = ExampleItems.InBokmal("Vaffeltreff", "Vi har kaffe."),
                }
            );
            var activity = await server.CreateActivity(owner, days: 10);
            await server.Do("PATCH", activity, new { location = new { kind = "house", centre = owner } });
            var exceptions = new[] { new { date = RestartedServer.Day(10) } };
            var hours = new
            {
                visits = "walk-in",
                times = RestartedServer.Daily,
                exceptions,
            };
            await server.Do("PUT", $"/v1/centres/{owner}/hours", hours);
            return new(server, owner, offering, activity.Split('/')[^1]);
        }

        public async Task Press(string button)
        {
            using var staff = await Visitor.SignInAt(Server.Gateway, Owner);
            await staff.Open($"/desk/{Owner}/aktiviteter/{ActivityId}");
            await staff.Press(button);
        }

        public async Task<(bool OfOffering, bool OfActivity)> Doubts()
        {
            var agenda = await Server.ReadText($"/v1/agenda?centre={Owner}");
            var calendar = await Server.ReadText($"/calendars/appointments/{ActivityId}.ics");
            return (
                agenda.Contains("host-declined", StringComparison.Ordinal),
                calendar.Contains("TENTATIVE", StringComparison.Ordinal)
            );
        }
    }
}
