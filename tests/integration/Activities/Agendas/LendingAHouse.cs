using System.Text;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Restores;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Agendas;

[Collection("desk")]
[Trait("Size", "rest")]
public class LendingAHouse(RunningGateway gateway)
{
    private const string Title = "Kveldskafé";
    private const string Day = "2099-03-03";

    [Theory, OnDatabases]
    public Task is_answered_at_the_desk(DatabaseKind kind) => GatewayOnDatabase.Run(kind, gateway, async on =>
    {
        foreach (var isOffering in new[] { false, true })
        {
            var owner = await on.Centre();
            var centre = await on.Centre();
            var id = isOffering ? await Offering(on, owner, centre) : await Activity(on, owner, centre, listed: true);
            using var staff = await Visitor.For(on, owner);
            using var host = await Visitor.For(on, centre);
            Assert.Contains("Andre inviterer folk til huset deres", host.Text, StringComparison.Ordinal);

            foreach (var (button, isDeclined) in new[] { ("Vi sier nei", true), ("Vi sier ja likevel", false) })
            {
                await host.Press(button);

                using var visitor = await on.Visit(host.Page.QuerySelector(".tasks h2 a")!.GetAttribute("href")!);
                var calendar = await on.Public.Get($"/calendars/{(isOffering ? "offerings" : "appointments")}/{id}.ics");
                var agenda = await on.Public.Get($"/v1/agenda?centre={owner}&from={Day}");
                await staff.Open($"/desk/{owner}");
                Assert.Equal(isDeclined, visitor.Text.Contains("Stedet er ikke avklart", StringComparison.Ordinal));
                Assert.Equal(isDeclined, agenda.Json.ToString().Contains("host-declined", StringComparison.Ordinal));
                Assert.Equal(isDeclined, staff.Text.Contains("Si hva som gjelder", StringComparison.Ordinal));
                Assert.Equal(!isDeclined, Encoding.UTF8.GetString(calendar.Body).Contains("CONFIRMED", StringComparison.Ordinal));
            }
        }
    });

    [Fact]
    public async Task reveals_neither_title_nor_link_of_an_unlisted_activity()
    {
        var centre = await gateway.Centre();
        var id = await Activity(gateway, await gateway.Centre(), centre, listed: false);
        var leader = await gateway.KeyFor(centre, "leader");
        using var host = await Visitor.For(gateway, centre, "leader");
        var tasks = await leader.Get($"/v1/centres/{centre}/waiting");
        var firstPage = host.Page.DocumentElement.OuterHtml;

        await host.Press("Vi sier nei");

        Reply[] replies = [tasks, await leader.Get($"/v1/centres/{centre}/notices"), await leader.Get("/v1/audit?limit=100")];
        string[] seen = [firstPage, host.Page.DocumentElement.OuterHtml, .. replies.Select(it => it.IsStatus(200).Json.ToString())];
        Assert.All(seen, it => Assert.DoesNotMatch($"{id}|Kveldskaf", it));
        using var visitor = await gateway.Visit($"/pamelding/{id}");
        Assert.Contains("Stedet er ikke avklart", visitor.Text, StringComparison.Ordinal);
    }

    [Theory, InlineData("postponed", true), InlineData("cancelled", false)]
    public async Task is_a_task_unless_the_activity_is_cancelled(string to, bool isTask)
    {
        var centre = await gateway.Centre();
        var id = await Activity(gateway, await gateway.Centre(), centre, listed: true);
        var change = new { to, reason = "Sykdom" };

        (await gateway.Operator.Post($"/v1/activities/{id}/shape", change, ("If-Match", "*"))).IsStatus(200);

        using var host = await Visitor.For(gateway, centre);
        Assert.Equal(isTask, host.Text.Contains(Title, StringComparison.Ordinal));
        await host.Open($"/desk/{centre}/aktiviteter/andre");
        Assert.Equal(!isTask, host.Text.Contains("Avlyst", StringComparison.Ordinal));
    }

    [Fact]
    public async Task is_no_task_after_the_activity()
    {
        var centre = await gateway.Centre();
        await Activity(gateway, await gateway.Centre(), centre, listed: true, day: "2020-03-03");

        using var host = await Visitor.For(gateway, centre);

        Assert.DoesNotContain(Title, host.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task is_not_for_the_owner_to_answer()
    {
        var owner = await gateway.Centre();
        var centre = await gateway.Centre();
        var id = await Offering(gateway, owner, centre);
        var editor = await gateway.KeyFor(owner, "editor");

        (await editor.Post($"/v1/offerings/{id}/hosts/{centre}", new { agrees = true })).IsProblem(403, "offering.not_the_host");
    }

    private static async Task<string> Activity(
        RunningGateway on, string owner, string centre, bool listed, string day = Day)
    {
        var created = await on.Operator.Post("/v1/activities", new
        {
            owner, listed, kind = "gathering", title = Title, format = "physical", location = new { kind = "house", centre },
            starts = $"{day}T12:00", ends = $"{day}T14:00", pools = new { physical = new { } },
        });
        var id = created.IsStatus(201).Text("id");
        (await on.Operator.Post($"/v1/activities/{id}/confirm", null, ("If-Match", "*"))).IsStatus(200);
        return id;
    }

    private static async Task<string> Offering(RunningGateway on, string owner, string centre)
    {
        var created = await on.Operator.Post("/v1/offerings", new
        {
            owner, kind = "drop-in", access = "walk-in", town = "Vadsø", publish = true, location = new { kind = "house", centre },
            texts = RestartedServer.InBokmal(Title, "Velkommen."), times = RestartedServer.Daily,
        });
        return created.IsStatus(201).Text("id");
    }
}
