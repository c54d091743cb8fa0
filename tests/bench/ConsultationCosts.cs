using System.Text.Json;

namespace NetworkBackend.Bench;

/// <summary>Measures consultations with a joint response of two centres in three sections.</summary>
internal sealed class ConsultationCosts(Costing costing, string body)
{
    private const string Deadline = "2099-01-01T09:00:00Z";
    private static readonly string[] centres = ["kbt", "sagatun"];
    private readonly string[] _addresses = new string[costing.Number];
    private readonly string[] _tags = new string[costing.Number];
    private readonly object[][] _read = new object[costing.Number][];

    public async Task MeasureAll()
    {
        await costing.Measure("register a consultation", Discover);
        await costing.Measure("open it", i => Act(i, "kbt", "/open"));
        await costing.Measure("begin its response of 3 × 750 characters", Begin);
        await costing.RunUnmeasured(i => Act(i, "kbt", "/response/reopen", new { reason = "Et utkast" }));
        await costing.Measure("edit a section", i =>
            costing.Send(
                HttpMethod.Put,
                $"{_addresses[i]}/response/sections/1",
                "sagatun",
                "\"1\"",
                new { title = "Del 1", text = $"{body}{body}" }
            )
        );
        await costing.Measure("comment on it", i =>
            Act(i, "sagatun", "/response/sections/1/comments", new { text = "Dette er vi enige i." })
        );
        await costing.Measure("start signing", Sign);
        await costing.Measure("sign it", i => Judge(i, centres[0]));
        await costing.RunUnmeasured(i => Judge(i, centres[1]));
        await costing.Measure("submit it as a document, with a joint update", SubmitAndSend);
        await costing.Measure("read the submission", i =>
            costing.Send(HttpMethod.Get, $"{_addresses[i]}/submission", null, null, null)
        );
    }

    private async Task Discover(int number)
    {
        var content = new
        {
            owner = "kbt",
            title = "Høring om egenmakt",
            issuer = "Departementet",
            deadline = Deadline,
            documents = new[] { new { title = "Notat", url = "https://example.org/notat" } },
        };
        using var json = JsonDocument.Parse(
            (await costing.Send(HttpMethod.Post, "/v1/consultations", "kbt", null, content)).Body
        );
        _addresses[number] = $"/v1/consultations/{json.RootElement.GetProperty("id").GetString()}";
    }

    private Task Begin(int number) =>
        Act(
            number,
            "kbt",
            "/response",
            new
            {
                lead = "kbt",
                centres = new[] { "sagatun" },
                quorum = new { atLeast = 2, ifMissed = "do-not-submit" },
                sections = new[] { "Del 1", "Del 2", "Del 3" }.Select(it => new { title = it, text = body }),
            }
        );

    private async Task Sign(int number)
    {
        var (answer, tag) = await costing.Send(
            HttpMethod.Post,
            $"{_addresses[number]}/response/signing",
            "kbt",
            null,
            new { }
        );
        using var json = JsonDocument.Parse(answer);
        _tags[number] = tag!;
        _read[number] =
        [
            .. json
                .RootElement.GetProperty("sections")
                .EnumerateArray()
                .Select(element => new
                {
                    section = element.GetProperty("number").GetInt32(),
                    hash = element.GetProperty("hash").GetString(),
                }),
        ];
    }

    private async Task Judge(int number, string centre) =>
        _tags[number] = (
            await costing.Send(
                HttpMethod.Put,
                $"{_addresses[number]}/response/verdicts/{centre}",
                centre,
                _tags[number],
                new { verdict = "sign", read = _read[number] }
            )
        ).Tag!;

    private async Task SubmitAndSend(int number)
    {
        await Act(number, "kbt", "/response/submit", new { format = "docx", channel = "regjeringen.no" });
        await costing.Send(HttpMethod.Patch, $"{_addresses[number]}/submission", "kbt", "*", new { sent = true });
    }

    private async Task Act(int number, string by, string path, object? content = null) =>
        await costing.Send(HttpMethod.Post, _addresses[number] + path, by, null, content ?? new { });
}
