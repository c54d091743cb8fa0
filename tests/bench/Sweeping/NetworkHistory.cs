using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Fills a server: once with the network's present, and then with rounds of its history.</summary>
internal sealed class NetworkHistory(Client api, Examples examples, Prose prose)
{
    private const int DaysInARound = 180;
    private const int CountedWeeksInARound = 4;
    private static readonly int conferenceSize = Scale.Of(550, tiny: 3);

    private readonly SweptNetwork _network = new(api, examples, prose);
    private readonly SweptResponses _responses = new(api, examples, prose);

    public async Task AddPresent()
    {
        foreach (var centre in CentreIds)
        {
            await _network.CreateCentre(centre);
        }

        await _network.CreateNetwork();
        var offerings = new string[Scale.Of(300, tiny: 2)];
        await Repeat(offerings.Length, async index =>
            offerings[index] = await _network.CreateOffering(CentreIds[index % CentreIds.Length], index)
        );
        examples.Offerings = offerings;
        await Repeat(100, number => _network.CreateActivity(_network.PickOwner(), 2 + number, participants: 10));
        await Repeat(3, _ => _responses.Begin(_network.PickOwner(), SweptResponses.Usual));
        await AddNewsExamples();
        await AddActivityExamples();
        await AddResponseExamples();
    }

    /// <summary>
    /// Sign-ups are deleted some time after their activity, so the activities that have any are all of the last weeks.
    /// </summary>
    /// <param name="round">From 0, the newest.</param>
    public async Task AddRound(int round)
    {
        int PickDaysAgo() => 1 + (round * DaysInARound) + prose.Below(DaysInARound);
        await Repeat(3000, _ => _network.PublishUpdate(_network.PickOwner(), PickDaysAgo()));
        await Repeat(100, _ => _network.CreateHeldActivity(_network.PickOwner(), PickDaysAgo(), participants: 0));
        await Repeat(100, _ =>
            _network.CreateHeldActivity(_network.PickOwner(), 1 + prose.Below(25), participants: 20)
        );
        await Repeat(20, _ => _responses.Submit(_network.PickOwner(), SweptResponses.Usual));
        await Repeat(examples.Offerings.Length, offering => CountAttendance(offering, round));
        await Repeat(50, AddEndedOffering);
    }

    private static Task Repeat(int times, Func<int, Task> add)
    {
        ParallelOptions callers = new() { MaxDegreeOfParallelism = 32 };
        return Parallel.ForAsync(0, Scale.Of(times, tiny: 2), callers, (number, _) => new(add(number)));
    }

    private async Task CountAttendance(int offering, int round)
    {
        foreach (var weeksAgo in Enumerable.Range(1 + (round * CountedWeeksInARound), CountedWeeksInARound))
        {
            var path = $"/v1/offerings/{examples.Offerings[offering]}/dates/{MeetingDay(offering, -weeksAgo)}";
            await api.Put(path, new { came = 5 + prose.Below(9) });
        }
    }

    private async Task AddEndedOffering(int index)
    {
        var id = await _network.CreateOffering(_network.PickOwner(), index, until: Day(0));
        await api.Post($"/v1/offerings/{id}/end");
    }

    private async Task AddNewsExamples()
    {
        examples.Items["update"] = await _network.PublishUpdate(MainCentre);
        var draft = await api.Post("/v1/updates", new { owner = MainCentre, texts = prose.Texts(3) });
        examples.Items["draft"] = draft.Id;

        List<string> photos = [];
        while (photos.Count < Scale.Of(20, tiny: 1))
        {
            photos.Add(await _network.UploadPhoto(2000, 1500));
        }

        examples.Items["picture"] = photos[0];
        examples.Items["20-photos"] = await _network.PublishUpdate(MainCentre);
        await api.Patch($"/v1/updates/{examples["20-photos"]}", new { pictures = photos.Select(id => new { id }) });

        examples.Items["file"] = await _network.UploadReport();
        examples.Items["material"] = await _network.PublishUpdate(MainCentre);
        var material = new { files = new[] { examples["file"] }, material = new { kind = "report" } };
        await api.Patch($"/v1/updates/{examples["material"]}", material);
        var recommendations = new { items = new[] { new { text = prose.Sentence(), name = "Klinikken" } } };
        await api.PutNew($"/v1/updates/{examples["material"]}/recommendations", recommendations);

        await api.PutNew("/v1/pages/om", new { texts = prose.Texts(5) });
        await api.PutNew("/v1/members/kommunen", new { kind = "municipality", name = "Prøvekommunen" });
        var post = new { texts = prose.Texts(3), originalUrl = "https://senteret.example/tur" };
        await api.Put($"/v1/external-updates/{MainCentre}/tur", post, version: null);
    }

    private async Task AddActivityExamples()
    {
        examples.Items["offering"] = examples.Offerings[0];
        examples.Items["activity"] = await _network.CreateActivity(MainCentre, fromToday: 9, participants: 20);
        examples.Items["held"] = await _network.CreateHeldActivity(MainCentre, daysAgo: 3, participants: 20);
        examples.Items["conference"] = await _network.CreateActivity(MainCentre, fromToday: 40, conferenceSize);
        examples.Items["moved-conference"] = await _network.CreateActivity(MainCentre, fromToday: 40, conferenceSize);
        examples.Items["held-conference"] = await _network.CreateHeldActivity(MainCentre, daysAgo: 2, conferenceSize);
        foreach (var fromToday in Enumerable.Range(41, 3))
        {
            var move = new { starts = $"{Day(fromToday)}T10:00", reason = "Det passer bedre" };
            await api.Post($"/v1/activities/{examples["moved-conference"]}/shape", move);
        }

        var held = $"/v1/activities/{examples["held"]}";
        var leader = api with { Key = examples.Keys[MainCentre] };
        await leader.PutNew($"{held}/minutes", new { title = "Referat", text = prose.Paragraphs(8) });
        await leader.PutNew($"{held}/groupwork/1", new { question = "Hva hjelper?", summary = prose.Paragraphs(2) });
        await leader.PutNew($"{held}/groupwork/1/tables/1", new { name = "Bord 1", notes = prose.Paragraphs(2) });
        var evaluation = new { questions = new[] { new { key = "useful" } }, until = $"{Day(10)}T12:00" };
        await leader.PutNew($"{held}/evaluation", evaluation);
        await leader.Post($"{held}/evaluation/close");
        var participants = await api.Get($"{held}/registrations");
        foreach (var participant in participants.Json.GetProperty("items").EnumerateArray())
        {
            await api.Post($"{held}/registrations/{participant.GetProperty("id")}/attend", new { });
        }
    }

    private async Task AddResponseExamples()
    {
        examples.Items["response"] = await _responses.Begin(MainCentre, SweptResponses.Usual);
        examples.Items["submitted"] = await _responses.Submit(MainCentre, SweptResponses.Usual);
        examples.Items["60-pages"] = await _responses.Begin(MainCentre, SweptResponses.SixtyPages);
        examples.Items["60-submitted-pages"] = await _responses.Submit(MainCentre, SweptResponses.SixtyPages);
    }
}
