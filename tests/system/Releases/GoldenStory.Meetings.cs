using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// What has come since 0.1.0: activities with who takes part, evaluations, news from elsewhere, webhooks.
/// </summary>
internal sealed partial class GoldenStory
{
    private async Task RecordMeetings()
    {
        var kari = await CreatePersonWithKey("Kari Nordmann", "kbt");
        var day = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "seminar",
                title = "Fagdag om egenmakt",
                format = "hybrid",
                organisers = new[] { "sagatun", "varres", "bikuben" },
                place = "Trondheim",
                starts = "2099-09-15T09:00",
                ends = "2099-09-15T16:00",
                pools = new { physical = new { capacity = 1 }, digital = new { capacity = 10 } },
            }
        );
        await Send(HttpMethod.Post, $"{day}/organisers/sagatun/accept");
        await Send(HttpMethod.Post, $"{day}/organisers/bikuben/accept");
        await Send(HttpMethod.Post, $"{day}/organisers/varres/leave");
        await Send(HttpMethod.Post, $"{day}/organisers/varres/uninvite");
        await Send(
            HttpMethod.Patch,
            day,
            new { profile = new { kind = "seminar", title = "Fagdag om egenmakt og håp" } }
        );
        await Send(HttpMethod.Post, $"{day}/confirm");
        await Send(HttpMethod.Post, $"{day}/open");
        await Send(HttpMethod.Post, $"{day}/organisers/bikuben/leave");
        var hers = await Send($"{day}/registrations", new { mode = "physical", party = 1 }, kari.Key);
        var waits = await Send(
            $"{day}/registrations",
            new { mode = "physical", person = (await CreatePersonWithKey("Per Hansen", "sagatun")).Id }
        );
        await Send(HttpMethod.Post, $"{hers}/cancel");
        await Send(HttpMethod.Post, $"{waits}/accept");
        await Send(HttpMethod.Post, $"{day}/shape", ExampleItems.Shape("digital", "Rommet kom ikke på plass"));
        await Send(HttpMethod.Post, $"{day}/organisers/sagatun/accept");

        var past = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Brukerstyring i praksis",
                format = "physical",
                period = "2025-09",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{past}/confirm");
        await Send(HttpMethod.Post, $"{past}/hold");
        await RecordEvaluation(past);
        await Send(
            HttpMethod.Put,
            $"{past}/minutes",
            new { title = "Referat", text = "Vi ble enige om **neste** møte 18. september." },
            "If-None-Match"
        );
        await Send(HttpMethod.Post, $"{past}/report");
        await RecordChangedPlace();
    }

    private async Task RecordEvaluation(string path)
    {
        var questions = new[] { new { key = "overall" }, new { key = "best" } };
        await Send(
            HttpMethod.Put,
            $"{path}/evaluation",
            new
            {
                questions,
                until = "2099-12-31T23:59",
                hiddenBelow = 3,
            },
            "If-None-Match"
        );
        using var made = await Send(HttpMethod.Post, $"{path}/evaluation/codes", new { count = 3 });
        foreach (
            var code in Regex
                .Matches(await made.Content.ReadAsStringAsync(), "[0-9A-Z]{4}(-[0-9A-Z]{4}){3}")
                .Select(it => it.Value)
        )
        {
            object[] answers = [new { key = "overall", value = 4 }, new { key = "best", text = "Kari Nordmann" }];
            await Send(HttpMethod.Post, $"{path}/evaluation/answers", new { code, answers });
        }

        await Send(HttpMethod.Post, $"{path}/evaluation/close");
        await Send(HttpMethod.Post, $"{path}/evaluation/redactions", new { reason = "Et navn" });
    }

    private async Task RecordNewsFromElsewhere()
    {
        await using var elsewhere = ScriptedServer.Start();
        void Serve(string path, params string[] items) =>
            elsewhere.SetAnswer(
                path,
                "200 OK\nContent-Type: application/rss+xml",
                System.Text.Encoding.UTF8.GetBytes(
                    $"<rss version=\"2.0\"><channel><title>Havang</title>{string.Concat(items)}</channel></rss>"
                )
            );
        static string Item(string id, string title, string text) =>
            $"<item><guid isPermaLink=\"false\">{id}</guid><title>{title}</title><link>https://havang.example.org/{id}</link><pubDate>Mon, 01 Sep 2025 10:00:00 GMT</pubDate><description>{text}</description></item>";
        elsewhere.SetAnswer("/leder.jpg", "403 Forbidden");
        var photo = $"&lt;img src='{elsewhere.At("/leder.jpg")}'&gt;";
        Serve(
            "/site",
            Item("a1", "Kafékveld på fredag", "Vi åpner kjøkkenet klokka 18 og lager mat sammen."),
            Item("a2", "Ny daglig leder", $"Styret har ansatt en ny leder fra 1. oktober. {photo}")
        );
        Serve("/copy", Item("b1", "Kafékveld på fredag", "Vi åpner kjøkkenet klokka 18 og lager mat sammen."));

        var site = await Send(
            "/v1/centres/havang/sources",
            new
            {
                address = elsewhere.At("/site"),
                label = "Nettsiden",
                language = "nb",
            }
        );
        await Send(HttpMethod.Post, $"{site}/poll");
        await WaitUntil("/v1/updates?centre=havang&limit=20", it => it.GetProperty("items").GetArrayLength() >= 2);
        var copy = await Send(
            "/v1/centres/havang/sources",
            new
            {
                address = elsewhere.At("/copy"),
                label = "Facebook",
                language = "nb",
            }
        );
        await Send(HttpMethod.Post, $"{copy}/poll");
        await Send(HttpMethod.Patch, copy, new { label = "Gamle Facebook" });
        await Send(HttpMethod.Patch, copy, new { stopped = true });
        await Send(HttpMethod.Patch, copy, new { stopped = false });
        await Send(HttpMethod.Delete, copy);
        await Send(HttpMethod.Patch, site, new { stopped = true });
        var own = await Send(
            "/v1/updates",
            new
            {
                owner = "havang",
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Vi har fått ny leder",
                        body = "Velkommen!",
                    },
                },
            }
        );
        await Send(HttpMethod.Post, $"{own}/publish");
        var taken = (await by.GetFromJsonAsync<JsonElement>("/v1/updates?centre=havang&limit=50"))
            .GetProperty("items")
            .EnumerateArray()
            .First(it => it.GetRawText().Contains("Ny daglig leder", StringComparison.Ordinal))
            .GetProperty("id")
            .GetString();
        await Send(HttpMethod.Post, $"/v1/updates/{taken}/merge", new { into = own.Split('/')[^1] });
        var mirrored = new { texts = Texts("Kafékveld på fredag"), originalUrl = "https://havang.example.org/a1" };
        await Send(HttpMethod.Put, "/v1/external-updates/havang/a1", mirrored);
    }

    private async Task RecordWebhooks()
    {
        var stays = await Send(
            "/v1/webhooks",
            new { url = "https://example.org/hook", types = new[] { "update.published" } }
        );
        await Send(HttpMethod.Patch, stays, new { types = new[] { "update.published", "update.withdrawn" } });
        await Send(HttpMethod.Post, $"{stays}/rotate", new { overlapHours = 1 });
        await Send(HttpMethod.Patch, stays, new { disabled = true });
        await Send(HttpMethod.Patch, stays, new { disabled = false });
        await Send(HttpMethod.Patch, stays, new { disabled = true });
        await Send(HttpMethod.Delete, await Send("/v1/webhooks", new { url = "https://example.org/gone" }));
        var key = await SendAndReadId(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Byttes",
                organisation = "kbt",
                role = "reader",
            }
        );
        await Send(HttpMethod.Post, $"/v1/keys/{key}/rotate", new { overlapHours = 1 });
    }

    private async Task<(string Id, string Key)> CreatePersonWithKey(string name, string centre, string role = "editor")
    {
        var person = await SendAndReadId(HttpMethod.Post, "/v1/persons", new { name });
        await Send(HttpMethod.Put, $"/v1/centres/{centre}/staff/{person}", new { role });
        using var issued = await Send(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Egen",
                organisation = centre,
                role,
                person,
            }
        );
        return (person, (await issued.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("key").GetString()!);
    }

    /// <summary>As somebody else; gives the address of what was made.</summary>
    private async Task<string> Send(string address, object body, string key)
    {
        using var answer = await Send(HttpMethod.Post, address, body, key);
        return answer.Headers.Location!.ToString();
    }

    private async Task<HttpResponseMessage> Send(
        HttpMethod method,
        string address,
        object body,
        string keyOrCondition
    ) =>
        keyOrCondition.StartsWith("If-", StringComparison.Ordinal)
            ? await Send(method, address, body, keyOrCondition, "*")
            : await SendAs(keyOrCondition, method, address, body);

    private async Task<HttpResponseMessage> SendAs(string key, HttpMethod method, string address, object? body = null)
    {
        using HttpRequestMessage request = new(method, address)
        {
            Content = body is null ? null : JsonContent.Create(body, body.GetType()),
        };
        request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {key}");
        if (NeedsCondition(method, address))
        {
            request.Headers.TryAddWithoutValidation("If-Match", "*");
        }

        var answer = await by.SendAsync(request);
        Assert.True(
            answer.IsSuccessStatusCode,
            $"{method} {address}: {(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync()}"
        );
        return answer;
    }
}
