using System.Text.RegularExpressions;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>
/// Programs send their language's least or greatest date for "none". Accepted ones would disturb other tests.
/// </summary>
[Trait("Size", "long")]
public sealed class SendingExtremeDates(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    private const string Date = @"20\d\d-\d\d-\d\d(T[0-9:]+(Z|\\u002B00:00)?)?";

    private static readonly string[] days = ["0001-01-01", "0001-01-09", "9999-12-31", "9999-12-20", "2099-02-30"];

    private static readonly string[] times =
    [
        "0001-01-01T00:00:00",
        "0001-01-01T00:00:00Z",
        "0001-01-03T00:00:00Z",
        "9999-12-31T23:59:59",
        "9999-12-31T23:59:59Z",
        "9999-12-29T12:00:00Z",
        "9999-12-31T23:59:59-14:00",
    ];

    private static readonly string[] steps =
    [
        """PUT /v1/updates/$update/schedule {"publishAt":"2099-01-01T10:00"}""",
        """PUT /v1/feeds/all/pins/$report {"until":"2099-01-01T10:00"}""",
        """PUT /v1/updates/$report/recommendations/1/answer {"answer":"will-do","text":"Ja.","again":"2099-01-01"}""",
        """PUT /v1/offerings/$offering/dates/2099-01-05 {"reason":"Ferie"}""",
        """PUT /v1/offerings/$offering/dates/2020-01-06 {"came":3}""",
        "DELETE /v1/offerings/$offering/dates/2099-01-05",
        """POST /v1/keys {"label":"Kort","organisation":"$centre","role":"reader","expires":"2099-01-01T10:00:00Z"}""",
        """POST /v1/activities/$activity/again {"starts":"2099-06-01T10:00"}""",
        """PUT /v1/activities/$activity/evaluation {"questions":[{"key":"useful"}],"until":"2099-09-01T12:00"}""",
        """
            POST /v1/activities/$activity/shape {"to":"physical","reason":"Ny","starts":"2099-06-01T10:00","ends":"2099-06-01T12:00"}
            """,
    ];

    private static readonly string[] lists =
    [
        "/v1/agenda",
        "/v1/doors",
        "/v1/offerings/dates",
        "/calendars/agenda.ics",
        "/calendars/consultations.ics",
        "/feeds/activities.rss",
        "/feeds/all.atom",
        "/v1/centres/$centre/waiting",
        "/calendars/centres/$centre/offerings.ics",
    ];

    private readonly List<string> _failures = [];

    [Fact]
    public async Task extreme_dates_cause_no_server_error_in_the_request_or_in_later_lists()
    {
        await using var receiver = await Receiver.Start();
        var samples = await SampleResources.Create(gateway.Operator, $"{receiver.Address()}");
        var patches =
            from field in ApiField.ListReleased("PATCH")
            let value = samples.OtherValue(field, current: null).ToJsonString()
            select $$"""PATCH {{samples.PathOf(field)}} {"{{field.Name}}":{{value}}}""";
        var paths = gateway
            .Description.Operations.Where(it =>
                it.Method == "GET" && $"{it.Operation}".Contains("\"from\"", StringComparison.Ordinal)
            )
            .Select(it => it.Path.Replace("{id}", "$centre", StringComparison.Ordinal));
        var queries =
            from path in paths.Where(it => !it.Contains('{')).Union(lists)
            from query in new[] { "from=2099-01-01", "to=2099-01-01", "from=2099-01-01T10:00", "to=2099-01-01T10:00" }
            select $"GET {path}?{query}";

        var requests = queries.Concat(steps).Concat(patches).Concat(SampleResources.Script);
        foreach (var request in requests.Select(samples.Fill).SelectMany(Variants).Distinct())
        {
            var isStored = await Send(request, request) && !request.StartsWith("GET", StringComparison.Ordinal);
            foreach (var list in isStored ? lists : [])
            {
                await Send($"GET {samples.Fill(list)}", $"{list} after {request}");
            }
        }

        Assert.True(_failures.Count == 0, string.Join('\n', _failures));
    }

    private static IEnumerable<string> Variants(string request) =>
        from date in Regex.Matches(request, Date)
        from extreme in date.Groups[1].Success ? times : days
        from variant in new[]
        {
            request.Remove(date.Index, date.Length).Insert(date.Index, extreme),
            Regex.Replace(request, @"20\d\d-\d\d-\d\d", extreme[..10]),
        }
        select variant;

    private async Task<bool> Send(string request, string name)
    {
        var (_, method, path, body) = SampleResources.Parse(request);
        Client client = new(gateway.Operator.Http, gateway.Operator.Key, description: null);
        var reply = await client.Write(method, path, body);
        if (reply.Status is 429 or >= 500)
        {
            _failures.Add($"{reply.Status} {name}");
        }

        return reply.Status < 300;
    }
}
