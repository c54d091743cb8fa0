using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Access;

/// <summary>Reads every GET route of the API, the site and the desk, with every id that a test knows.</summary>
internal sealed partial class RouteReader(RunningGateway gateway)
{
    /// <summary>The values of route parameters. Any other parameter gets each of <see cref="Ids"/>.</summary>
    public Dictionary<string, string[]> Values { get; } =
        new()
        {
            ["archive"] = ["1"],
            ["del"] = ["tekst", "1", "1-1"],
            ["feed"] = ["all", "joint"],
            ["format"] = ["atom", "rss", "json"],
            ["kind"] = ["centres", "networks"],
            ["number"] = ["1", "2", "3"],
            ["question"] = ["1"],
            ["slag"] = ["referat"],
            ["table"] = ["1"],
            ["version"] = ["1", "2", "3"],
            ["versjon"] = ["1"],
        };

    public List<string> Ids { get; } = [];

    /// <summary>The addresses of the chosen routes. Event streams never end, and have only what comes later.</summary>
    public IEnumerable<string> AddressesOf(Func<string, bool> isChosen)
    {
        var readsAllLanguages = Trials.Size(0, 1, 1) > 0;
        return from endpoint in gateway.Endpoints
            where endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("GET") == true
            let route = $"/{RunningGateway.AddressOf(endpoint).TrimStart('/')}"
            where isChosen(route) && !route.EndsWith("/stream", StringComparison.Ordinal)
            where !DocumentationPattern().IsMatch(route)
            where readsAllLanguages || !OtherLanguagePattern().IsMatch(route)
            from address in Fill(route)
            select address;
    }

    /// <summary>The body at each address, and at those on this server to which they redirect.</summary>
    public static async Task<Dictionary<string, string>> Read(
        Client reader,
        IEnumerable<string> addresses,
        string? cookies = null
    )
    {
        Dictionary<string, string> bodies = [];
        Queue<string> unread = new(addresses);
        while (unread.TryDequeue(out var address))
        {
            if (bodies.ContainsKey(address))
            {
                continue;
            }

            using HttpRequestMessage request = new(HttpMethod.Get, address);
            request.Headers.Authorization = reader.Key is null ? null : new("Bearer", reader.Key);
            if (cookies is not null)
            {
                request.Headers.Add("Cookie", cookies);
            }

            using var response = await reader.Http.SendAsync(request);
            Assert.True((int)response.StatusCode < 429, $"{address}: {response.StatusCode}");
            bodies[address] = await response.Content.ReadAsStringAsync();
            if (response.Headers.Location is { } location)
            {
                unread.Enqueue(new Uri(reader.Http.BaseAddress!, location).PathAndQuery);
            }
        }

        return bodies;
    }

    /// <summary>Only one parameter gets every id, or routes with several would have thousands of addresses.</summary>
    private IEnumerable<string> Fill(string route, bool hasId = false)
    {
        if (ParameterPattern().Match(route) is not { Success: true } parameter)
        {
            return [route];
        }

        var known = Values.GetValueOrDefault(parameter.Groups[1].Value);
        var values = known ?? (hasId ? Ids.Take(1) : Ids);
        return values.SelectMany(it =>
            Fill(route.Replace(parameter.Value, it, StringComparison.Ordinal), hasId || known is null)
        );
    }

    [GeneratedRegex(@"\{([^}]*)\}")]
    private static partial Regex ParameterPattern();

    [GeneratedRegex("^/(?:nn|en)(?:/|$)")]
    private static partial Regex OtherLanguagePattern();

    /// <summary>These have nothing that users wrote, and are slow to build.</summary>
    [GeneratedRegex("^/docs|openapi")]
    private static partial Regex DocumentationPattern();
}
