using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Makes joint responses through the API. The two centres whose desks are timed take part in each.</summary>
internal sealed class SweptResponses(Client api, Examples examples, Prose prose)
{
    public static readonly ResponseSize Usual = new(Sections: 5, Paragraphs: 5, Parties: 6, Suggestions: 2);

    public static readonly ResponseSize SixtyPages = Scale.Of(
        new ResponseSize(Sections: 30, Paragraphs: 14, Parties: 20, Suggestions: 70),
        tiny: Usual with
        {
            Suggestions = 5,
        }
    );

    public static string PathOf(string id) => $"/v1/consultations/{id}/response";

    /// <summary>It has open suggestions, and all but the first three parties have signed.</summary>
    public async Task<string> Begin(string lead, ResponseSize size)
    {
        var parties = ListParties(lead, size);
        var id = await Draft(parties, size);
        await Suggest(id, parties[1..], size);
        await Sign(id, parties[3..]);
        return id;
    }

    public async Task<string> SignByAll(string lead, ResponseSize size)
    {
        var parties = ListParties(lead, size);
        var id = await Draft(parties, size);
        await Sign(id, parties);
        return id;
    }

    public async Task<string> Submit(string lead, ResponseSize size)
    {
        var id = await SignByAll(lead, size);
        await LeaderOf(lead).Post($"{PathOf(id)}/submit", new { channel = "E-post" });
        return id;
    }

    public async Task Sign(string id, string[] parties)
    {
        var response = await api.Get(PathOf(id));
        var read = response
            .Json.GetProperty("sections")
            .EnumerateArray()
            .Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        foreach (var party in parties)
        {
            await LeaderOf(party).Put($"{PathOf(id)}/verdicts/{party}", new { verdict = "sign", read });
        }
    }

    private string[] ListParties(string lead, ResponseSize size)
    {
        string[] candidates = [lead, MainCentre, Coordinator, .. CentreIds.OrderBy(_ => prose.Below(int.MaxValue))];
        return [.. candidates.Distinct().Take(size.Parties)];
    }

    private async Task<string> Draft(string[] parties, ResponseSize size)
    {
        var lead = parties[0];
        var consultation = new
        {
            owner = lead,
            title = $"{prose.Title()} {prose.Below(int.MaxValue)}",
            issuer = "Helsedirektoratet",
            deadline = $"{Day(30 + prose.Below(30))}T23:59",
            network = Id,
        };
        var created = await LeaderOf(lead).Post("/v1/consultations", consultation);
        var sections = Enumerable
            .Range(0, size.Sections)
            .Select(_ => new { title = prose.Title(), text = prose.Paragraphs(size.Paragraphs) });
        var response = new
        {
            lead,
            centres = parties[1..],
            leadFinishes = true,
            sections,
        };
        await LeaderOf(lead).Post(PathOf(created.Id), response);
        return created.Id;
    }

    /// <summary>Each suggestion comes with a comment, and changes another place.</summary>
    private async Task Suggest(string id, string[] parties, ResponseSize size)
    {
        for (var number = 0; number < size.Suggestions; number++)
        {
            var (round, section) = Math.DivRem(number, size.Sections);
            var path = $"{PathOf(id)}/sections/{section + 1}";
            var party = LeaderOf(parties[number % parties.Length]);
            var suggestion = new
            {
                basedOn = 1,
                from = 600 * round,
                to = (600 * round) + 2,
                replacement = "Sentrene",
            };
            await party.Post($"{path}/amendments", suggestion);
            await party.Post($"{path}/comments", new { text = prose.Sentence() });
        }
    }

    private Client LeaderOf(string centre) => api with { Key = examples.Keys[centre] };
}

/// <param name="Paragraphs">In each section.</param>
internal sealed record ResponseSize(int Sections, int Paragraphs, int Parties, int Suggestions);
