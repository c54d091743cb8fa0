using System.Net;

namespace NetworkBackend.Bench.Loading;

/// <summary>The progress of a load.</summary>
internal sealed record Progress(string What, int Done, int Of);

/// <summary>
/// Creates a network through the API. Each request has an idempotency key that is derived from its content, so a
/// repeated load creates only what is missing.
/// </summary>
internal sealed class Load(HttpClient client, Size size, Action<Progress> report)
{
    private const int AtOnce = 32;
    private static readonly TimeSpan minPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan maxWait = TimeSpan.FromSeconds(60);

    private readonly Plan _plan = new(size);

    public async Task Run(CancellationToken cancellation)
    {
        (string Id, object Body)[] networks = [.. _plan.Networks()];
        (string Network, string Part, object Body)[] memberships = [.. _plan.Memberships()];
        await Each(
            "centres",
            size.Centres,
            it => Put($"centres/{_plan.Centre(it)}", Plan.CentreBody(it), cancellation),
            cancellation
        );
        await Each(
            "members",
            size.Members,
            it => Put($"members/{_plan.Member(it)}", _plan.MemberBody(it), cancellation),
            cancellation
        );
        await Each(
            "networks",
            networks.Length,
            it => Put($"networks/{networks[it].Id}", networks[it].Body, cancellation),
            cancellation
        );
        await Each("memberships", memberships.Length, it => Sync(memberships[it], cancellation), cancellation);
        await Each("updates", size.Updates, it => Update(it, cancellation), cancellation);
    }

    private async Task Each(string what, int count, Func<int, Task> make, CancellationToken cancellation)
    {
        var done = 0;
        report(new(what, 0, count));
        await Parallel.ForAsync(
            0,
            count,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation },
            async (item, _) =>
            {
                await make(item);
                report(new(what, Interlocked.Increment(ref done), count));
            }
        );
    }

    private async Task Put(string path, object body, CancellationToken cancellation) =>
        await Send(HttpMethod.Put, $"/v1/{path}", $"{size.Seed}/{path}", body, ("If-None-Match", "*"), cancellation);

    private async Task Sync((string Network, string Part, object Body) list, CancellationToken cancellation) =>
        await Send(
            HttpMethod.Put,
            $"/v1/networks/{list.Network}/members:sync",
            $"{size.Seed}/{list.Network}/{list.Part}",
            list.Body,
            null,
            cancellation
        );

    private async Task Update(int n, CancellationToken cancellation)
    {
        var (draft, key) = (_plan.Update(n), $"{size.Seed}/update/{n}");
        var (address, tag) = await Send(HttpMethod.Post, "/v1/updates", key, draft.Body, null, cancellation);
        foreach (var (centre, answer) in draft.Answers)
        {
            (_, tag) = await Send(
                HttpMethod.Post,
                $"{address}/consents/{centre}",
                $"{key}/{centre}",
                new { answer },
                ("If-Match", tag!),
                cancellation
            );
        }

        if (draft.IsPublished)
        {
            (_, tag) = await Send(
                HttpMethod.Post,
                $"{address}/publish",
                $"{key}/publish",
                null,
                ("If-Match", tag!),
                cancellation
            );
        }

        if (draft.Revision is { } revision)
        {
            (_, tag) = await Send(
                HttpMethod.Patch,
                address!,
                $"{key}/revise",
                revision,
                ("If-Match", tag!),
                cancellation
            );
        }

        if (draft.IsWithdrawn)
        {
            await Send(
                HttpMethod.Post,
                $"{address}/withdraw",
                $"{key}/withdraw",
                new { reason = "Laget for å trekkes tilbake" },
                ("If-Match", tag!),
                cancellation
            );
        }
    }

    /// <summary>
    /// Repeats a request until it succeeds: after rate limiting, while the server is unavailable, and after a lost
    /// connection.
    /// </summary>
    private async Task<(string? Address, string? Tag)> Send(
        HttpMethod method,
        string address,
        string key,
        object? body,
        (string Name, string Value)? condition,
        CancellationToken cancellation
    )
    {
        var (pause, waited) = (minPause, TimeSpan.Zero);
        while (true)
        {
            TimeSpan? wait = null;
            string problem;
            try
            {
                using HttpRequestMessage request = new(method, address);
                request.Headers.TryAddWithoutValidation("Idempotency-Key", $"load/{key}");
                if (condition is { } header)
                {
                    request.Headers.TryAddWithoutValidation(header.Name, header.Value);
                }

                request.Content = body is null ? null : System.Net.Http.Json.JsonContent.Create(body, body.GetType());
                using var answer = await client.SendAsync(request, cancellation);
                if (answer.IsSuccessStatusCode)
                {
                    return (answer.Headers.Location?.ToString(), answer.Headers.ETag?.ToString());
                }

                problem =
                    $"{method} {address}: {(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync(cancellation)}";
                if (!IsForNow(answer.StatusCode, problem))
                {
                    throw new LoadException(problem);
                }

                wait = answer.Headers.RetryAfter?.Delta;
                waited = answer.StatusCode == HttpStatusCode.TooManyRequests ? TimeSpan.Zero : waited;
            }
            catch (HttpRequestException e)
            {
                problem = $"{method} {address}: {e.Message}";
            }

            if (waited > maxWait)
            {
                throw new LoadException(problem);
            }

            // Waits as long as the server requests, otherwise with growing intervals, so that a restarting server is
            // not overloaded.
            var now = wait ?? pause;
            await Task.Delay(now, cancellation);
            (pause, waited) = (pause < TimeSpan.FromSeconds(5) ? pause * 2 : pause, waited + now);
        }
    }

    private static bool IsForNow(HttpStatusCode status, string problem) =>
        status
            is HttpStatusCode.TooManyRequests
                or HttpStatusCode.ServiceUnavailable
                or HttpStatusCode.BadGateway
                or HttpStatusCode.GatewayTimeout
        || (status == HttpStatusCode.Conflict && problem.Contains("idempotency.", StringComparison.Ordinal));
}

/// <summary>The server refused a request that should have succeeded.</summary>
internal sealed class LoadException(string message) : Exception(message);
