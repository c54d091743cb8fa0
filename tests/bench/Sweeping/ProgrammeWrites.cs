using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The API's writes to offerings and activities. Each method can be repeated.</summary>
internal sealed class ProgrammeWrites(SweptServer server, Prose prose)
{
    private readonly Client _timed = server.Timed(server.Api);
    private readonly SweptNetwork _network = new(server.Api, server.Examples, prose);
    private readonly SweptNetwork _timedNetwork = new(server.Timed(server.Api), server.Examples, prose);

    public Func<Task>[] Scenarios => [RunOffering, CloseForADay, RunActivity, RunConference, Report];

    private async Task RunOffering()
    {
        var path = $"/v1/offerings/{await _timedNetwork.CreateOffering(MainCentre, index: 0)}";
        await _timed.Patch(path, new { price = "20 kr" });
        await server.Timed(server.Visitor).As("after a changed offering").Get("/");
        await _timed.Put($"{path}/dates/{MeetingDay(0, weeksFromNow: 2)}", new { reason = "Ferie" });
        await _timed.Delete($"{path}/dates/{MeetingDay(0, weeksFromNow: 2)}");
        await _timed.Post($"{path}/check");
        await _timed.Post($"{path}/pause");
        await _timed.Post($"{path}/publish");
        await _timed.Post($"{path}/end");
        await _timed.Post($"{path}/redactions", new { reason = "Et navn" });

        var counted = $"/v1/offerings/{server.Examples["offering"]}/dates/{MeetingDay(0, weeksFromNow: -1)}";
        await _timed.Delete($"{counted}/came");
        await _timed.Put(counted, new { came = prose.Below(50) });
    }

    private async Task CloseForADay()
    {
        var path = $"/v1/centres/{MainCentre}";
        var date = MeetingDay(0, weeksFromNow: 20);
        await _timed.Post($"{path}/hours/close", new { date, reason = "Vi maler" });
        await _timed.Post($"{path}/hours/reopen", new { date });
        var counts = new[] { new { period = Day(-40)[..7], visits = prose.Below(500) } };
        await _timed.Post($"{path}/visits", new { counts });
    }

    private async Task RunActivity()
    {
        var id = await _timedNetwork.CreateActivity(MainCentre, fromToday: 50, participants: 0);
        var path = $"/v1/activities/{id}";
        await _timedNetwork.Register(id, Enumerable.Range(0, Scale.Of(100, tiny: 2)));
        await _timed.Patch(path, new { summary = prose.Paragraphs(2) });
        await _timed.Post($"{path}/redactions", new { reason = "Et navn" });
        await _timed.Post($"{path}/again", new { starts = $"{Day(80)}T10:00" });

        var registered = await _timed.Post($"{path}/registrations", new { name = "Kari Prøve" });
        var registration = $"{path}/registrations/{registered.Id}";
        await _timed.Patch(registration, new { phone = "00 00 00 00" });
        await _timed.Post($"{registration}/private-link");
        await _timed.Post($"{registration}/cancel");
        await _timed.Delete(registration);
    }

    private async Task RunConference()
    {
        var move = new { starts = $"{Day(45 + prose.Below(200))}T10:00", reason = "Det passer bedre" };
        await _timed.Post($"/v1/activities/{server.Examples["conference"]}/shape", move);

        var held = $"/v1/activities/{server.Examples["held-conference"]}";
        var list = await server.Api.Get($"{held}/registrations?limit=1");
        var participant = list.Json.GetProperty("items")[0].GetProperty("id");
        await _timed.Post($"{held}/registrations/{participant}/attend", new { });
        await _timed.Delete($"{held}/registrations/{participant}/attend");
    }

    private async Task Report()
    {
        var path = $"/v1/activities/{await _network.CreateActivity(MainCentre, fromToday: -1, participants: 20)}";
        var leader = _timed with { Key = server.Examples.Keys[MainCentre] };
        await leader.Post($"{path}/hold", new { attended = new { physical = 18 } });
        await leader.PutNew($"{path}/minutes", new { title = "Referat", text = prose.Paragraphs(8) });
        await leader.PutNew($"{path}/groupwork/1", new { question = "Hva hjelper?", summary = prose.Paragraphs(2) });
        await leader.PutNew($"{path}/groupwork/1/tables/1", new { name = "Bord 1", notes = prose.Paragraphs(2) });
        var evaluation = new { questions = new[] { new { key = "useful" } }, until = $"{Day(10)}T12:00" };
        await leader.PutNew($"{path}/evaluation", evaluation);
        await leader.Post($"{path}/evaluation/codes", new { count = 2 });
        await leader.Post($"{path}/evaluation/close");
    }
}
