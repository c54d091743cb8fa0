namespace NetworkBackend.Tests.Consultations;

[Collection("gateway")]
public class AnsweringTogether(RunningGateway gateway)
{
    [Fact]
    public async Task an_unsubmitted_response_is_invisible_to_the_public_and_other_centres()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (lead, stranger) = (
            await gateway.IssueKeyFor(owner, "leader"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader")
        );
        var path = await Found(lead, owner);
        string[] pages =
        [
            path,
            "/v1/consultations",
            $"/v1/consultations?centre={owner}",
            $"/v1/consultations?centre={other}",
            "/v1/changes",
            "/v1/feeds",
            "/v1/updates",
        ];
        var before = await Seen(pages, gateway.Public, stranger);

        await Begin(lead, path, owner, other);
        var mine = await gateway.IssueKeyFor(other, "leader");
        await Judge(mine, path, other, "sign");

        Assert.Equal(before, await Seen(pages, gateway.Public, stranger));
        Assert.Contains(
            path[^20..],
            (await mine.Get($"/v1/consultations?centre={other}")).Json.GetRawText(),
            StringComparison.Ordinal
        );
        foreach (
            var address in new[]
            {
                "",
                "/sections/1",
                "/sections/1/versions",
                "/sections/1/versions/1",
                "/amendments",
                "/amendments/1",
                "/sections/1/comments",
                $"/verdicts/{other}/difference",
            }
        )
        {
            await stranger.Get($"{path}/response{address}").IsProblem(404, "response.not_found");
        }

        await stranger
            .Put($"{path}/response/sections/1", new { title = "t", text = "x" }, ("If-Match", "\"1\""))
            .IsProblem(404, "response.not_found");
        await stranger
            .Post($"{path}/response/sections/1/comments", new { text = "x" })
            .IsProblem(404, "response.not_found");
        await stranger
            .Post(
                $"{path}/response/sections/1/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 0,
                    replacement = "x",
                }
            )
            .IsProblem(404, "response.not_found");
        await stranger.Post($"{path}/response/signing", null).IsProblem(404, "response.not_found");
        await stranger
            .Post(
                $"{path}/response",
                new
                {
                    lead = owner,
                    centres = new[] { other },
                    quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                }
            )
            .IsProblem(403, "consultation.not_owner");
        Assert.Empty((await stranger.Get($"/v1/audit?stream=consultation/{path.Split('/')[^1]}")).Items);
    }

    [Fact]
    public async Task the_audit_log_shows_no_verdict_and_no_finding_in_a_statement()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (lead, mine) = (await gateway.IssueKeyFor(owner, "leader"), await gateway.IssueKeyFor(other, "leader"));
        var path = await Found(lead, owner);
        await Begin(lead, path, owner, other);
        await Judge(mine, path, other, "abstain");

        Assert.DoesNotContain(
            "abstain",
            (await lead.Get($"/v1/audit?stream=consultation/{path.Split('/')[^1]}&limit=100")).Json.GetRawText(),
            StringComparison.Ordinal
        );
        Assert.Contains("abstain", (await mine.Get($"{path}/response")).Json.GetRawText(), StringComparison.Ordinal);

        var person = await gateway.CreatePersonFor(other, "leader");
        Assert.Equal(
            200,
            (
                await person.Put(
                    $"{path}/response/verdicts/{other}",
                    new { verdict = "dissent", text = "Ring 22 33 44 55." }
                )
            ).Status
        );
        var finding = Assert
            .Single((await person.Get($"{path}/response/findings")).Items)
            .GetProperty("id")
            .GetString()!;
        Assert.Equal(200, (await person.Post($"{path}/response/findings/{finding}/confirm", null)).Status);
        var audit = (
            await lead.Get($"/v1/audit?stream=consultation/{path.Split('/')[^1]}&limit=100")
        ).Json.GetRawText();
        Assert.DoesNotContain("fnd-", audit, StringComparison.Ordinal);
        Assert.DoesNotContain("telephone", audit, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("finding_confirmed", audit, StringComparison.Ordinal);
        await Judge(mine, path, other, "abstain");

        await Judge(lead, path, owner, "sign");
        Assert.Contains("abstain", (await lead.Get($"{path}/response")).Json.GetRawText(), StringComparison.Ordinal);
    }

    private static async Task<string> Found(Client by, string owner)
    {
        var found = await by.Post("/v1/consultations", ExampleItems.Consultation(owner));
        Assert.Equal(201, found.Status);
        var path = $"/v1/consultations/{found.Text("id")}";
        Assert.Equal(200, (await by.Post($"{path}/open", null)).Status);
        return path;
    }

    private static async Task Begin(Client by, string path, string owner, string other)
    {
        object[] sections = [new { title = "En", text = "Vi støtter det." }];
        var response = new
        {
            lead = owner,
            centres = new[] { other },
            quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
            sections,
        };
        Assert.Equal(201, (await by.Post($"{path}/response", response)).Status);
        Assert.Equal(200, (await by.Post($"{path}/response/signing", null)).Status);
    }

    private static async Task Judge(Client by, string path, string centre, string verdict)
    {
        var section = (await by.Get($"{path}/response/sections/1")).Text("hash");
        Assert.Equal(
            200,
            (
                await by.Put(
                    $"{path}/response/verdicts/{centre}",
                    new { verdict, read = new[] { new { section = 1, hash = section } } }
                )
            ).Status
        );
    }

    /// <summary>What the pages and their tags say to each of them.</summary>
    private static async Task<List<string>> Seen(string[] pages, params Client[] who)
    {
        List<string> seen = [];
        foreach (var page in pages)
        {
            foreach (var one in who)
            {
                var reply = await one.Get(page);
                seen.Add($"{page}: {reply.Tag} {reply.Json.GetRawText()}");
            }
        }

        return seen;
    }
}
