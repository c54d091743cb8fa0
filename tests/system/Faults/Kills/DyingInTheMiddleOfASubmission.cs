using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>
/// The process dies while a response is submitted: it is submitted or it is not, and the request sent again comes to
/// the same.
/// </summary>
[Trait("Size", "long")]
public class DyingInTheMiddleOfASubmission
{
    private static readonly object sent = new { channel = "regjeringen.no", format = "html" };

    public static TheoryData<string, DatabaseKind> Places() =>
        FailurePoints.OnDatabasesInTurn(
            "before-transaction",
            "in-transaction",
            "before-commit",
            "after-commit",
            "before-tell",
            "after-tell"
        );

    [Theory, MemberData(nameof(Places))]
    public async Task a_submission_interrupted_by_a_kill_is_atomic_and_a_retry_submits_once(
        string place,
        DatabaseKind kind
    )
    {
        await using var database = await Databases.CreateWithSchema(kind);
        (string Key, string Address) there;
        await using (var first = await Server.StartOn(database))
        {
            there = await Ready(first);
            await database.WaitForEmptyOutbox();
        }

        await using (
            var dying = await Server.StartOn(
                database,
                new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = $"{place}:kill:1" }
            )
        )
        {
            using var by = dying.CreateClient(there.Key);
            await dying.SendAndWaitForCrash(() => MarkAsSent(by, there.Address));
        }

        await using var next = await Server.StartOn(database);
        using var again = next.CreateClient(there.Key);
        var before = await next.Client.GetAsync($"{there.Address}/submission");
        Assert.Equal(
            place is "after-commit" or "before-tell" or "after-tell" ? HttpStatusCode.OK : HttpStatusCode.NotFound,
            before.StatusCode
        );
        var answer = await Json(await MarkAsSent(again, there.Address));
        if (before.IsSuccessStatusCode)
        {
            Assert.Equal(
                (await Json(before)).GetProperty("sha256").GetString(),
                answer.GetProperty("sha256").GetString()
            );
        }

        var file = await next.Client.GetByteArrayAsync($"{there.Address}/submission/file");
        Assert.Equal(answer.GetProperty("sha256").GetString(), Convert.ToHexStringLower(SHA256.HashData(file)));
        Assert.Equal(
            HttpStatusCode.Conflict,
            (await again.PostAsJsonAsync($"{there.Address}/response/submit", sent)).StatusCode
        );
        await AssertInEachFeedOnce(next, answer.GetProperty("update").GetString()!);
    }

    private static async Task AssertInEachFeedOnce(Server server, string update)
    {
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(3));
        foreach (var feed in new[] { "joint", "all", "centres/kbt", "centres/varres" })
        {
            int times;
            while (
                (
                    times =
                        (await server.Client.GetStringAsync($"/v1/feeds/{feed}", timeout.Token))
                            .Split($"\"{update}\"")
                            .Length - 1
                ) == 0
            )
            {
                await Task.Delay(100, timeout.Token); // the courier tells what the process that died did not
            }

            Assert.Equal(1, times);
        }
    }

    /// <summary>
    /// A response that kbt and varres have signed; gives a key of the lead and the address of the hearing.
    /// </summary>
    private static async Task<(string Key, string Address)> Ready(Server server)
    {
        Dictionary<string, string> keys = [];
        foreach (var centre in new[] { "kbt", "varres" })
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, centre)).StatusCode);
            keys[centre] = (
                await Posted(
                    server.Operator,
                    "/v1/keys",
                    new
                    {
                        label = "leader",
                        organisation = centre,
                        role = "leader",
                    }
                )
            ).GetProperty("key").GetString()!;
        }

        using HttpClient kbt = server.CreateClient(keys["kbt"]),
            varres = server.CreateClient(keys["varres"]);
        var found = await Posted(kbt, "/v1/consultations", ExampleItems.Consultation("kbt"));
        var path = $"/v1/consultations/{found.GetProperty("id").GetString()}";
        await Posted(kbt, $"{path}/open", null);
        object[] sections = [new { title = "En", text = "Vi støtter det." }];
        await Posted(
            kbt,
            $"{path}/response",
            new
            {
                lead = "kbt",
                centres = new[] { "varres" },
                quorum = new { atLeast = 2, ifMissed = "do-not-submit" },
                sections,
            }
        );
        var signing = await Posted(kbt, $"{path}/response/signing", null);
        var read = signing
            .GetProperty("sections")
            .EnumerateArray()
            .Select(it => new { section = 1, hash = it.GetProperty("hash").GetString() })
            .ToArray();
        foreach (var (by, centre) in new[] { (kbt, "kbt"), (varres, "varres") })
        {
            (
                await by.PutAsJsonAsync($"{path}/response/verdicts/{centre}", new { verdict = "sign", read })
            ).EnsureSuccessStatusCode();
        }

        await Posted(kbt, $"{path}/response/submit", sent);
        return (keys["kbt"], path);
    }

    private static async Task<HttpResponseMessage> MarkAsSent(HttpClient by, string path)
    {
        using HttpRequestMessage request = new(HttpMethod.Patch, $"{path}/submission")
        {
            Content = JsonContent.Create(new { sent = true }),
            Headers = { { "Idempotency-Key", "submit-1" }, { "If-Match", "*" } },
        };
        var answer = await by.SendAsync(request);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return answer;
    }

    private static async Task<JsonElement> Posted(HttpClient by, string address, object? body)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, address)
        {
            Content = body is null ? null : JsonContent.Create(body, body.GetType()),
        };
        using var answer = await by.SendAsync(request);
        answer.EnsureSuccessStatusCode();
        return await Json(answer);
    }

    private static async Task<JsonElement> Json(HttpResponseMessage answer) =>
        await answer.Content.ReadFromJsonAsync<JsonElement>();
}
