using System.Text.Json;
using NetworkBackend.Changes;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>The conventions of docs/api/conventions.md, for all operations of the OpenAPI document.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class EveryOperation(RunningGateway gateway)
{
    /// <summary>
    /// These return one whole thing: a fixed vocabulary, a table with its sums, or the parts of one document.
    /// </summary>
    private static readonly string[] unpaged =
    [
        "listTopics",
        "listCommonQuestions",
        "countRegistrations",
        "getAttendance",
        "listOwnRegistrations",
        "listGroupWork",
        "listReportFindings",
        "getRecommendations",
    ];

    private IEnumerable<DescribedOperation> All =>
        gateway.Description.Operations.Where(it => it.Path.StartsWith("/v1/", StringComparison.Ordinal));

    private IEnumerable<DescribedOperation> Reads => All.Where(it => it.Method == "GET");

    [Fact]
    public void every_list_operation_has_limit_cursor_and_next() =>
        AssertAll(Reads.Where(it => Returns(it, "items") && !unpaged.Contains(it.Name)), it =>
            Takes(it, "limit") && Takes(it, "cursor") && Returns(it, "next")
        );

    [Fact]
    public void every_operation_with_a_language_parameter_also_accepts_lang() =>
        AssertAll(Reads.Where(it => Takes(it, "language")), it => Takes(it, "lang"));

    [Fact]
    public void every_list_of_resources_with_topics_has_a_topic_filter() =>
        AssertAll(Reads.Where(list => Reads.Any(it => it.Path == $"{list.Path}/{{id}}" && Returns(it, "topics"))), it =>
            Takes(it, "topic")
        );

    [Fact]
    public void every_posted_resource_with_a_put_also_has_a_patch() =>
        AssertAll(
            All.Where(put =>
                put.Method == "PUT" && put.Path.EndsWith('}') && Exists("POST", put.Path[..put.Path.LastIndexOf('/')])
            ),
            it => Exists("PATCH", it.Path)
        );

    [Fact]
    public async Task every_centre_filter_accepts_several_centres() =>
        await AssertAccepted(
            Reads.Where(it => Takes(it, "centre")),
            $"centre={await gateway.CreateCentre()},{await gateway.CreateCentre()}"
        );

    [Theory]
    [InlineData("from=2027-01-11&to=2027-01-17")]
    [InlineData("from=2027-01-11T08:00:00Z&to=2027-01-17T20:00:00%2B01:00")]
    public Task every_period_filter_accepts_both_dates_and_times(string period) =>
        AssertAccepted(Reads.Where(it => Takes(it, "from") && it.Name != "getSectionDifference"), period); // that one compares two versions

    /// <summary>
    /// Kiota accepts the media types that an operation describes, and here that is only the one of errors.
    /// </summary>
    [Fact]
    public async Task an_operation_without_a_response_body_accepts_a_client_that_asks_only_for_problem_json()
    {
        var accept = ("Accept", "application/problem+json");
        var bodiless = All.Where(it => gateway.Description.Responses(it).Any(response => response.Status == "204"))
            .ToArray();
        Assert.NotEmpty(bodiless);
        foreach (var operation in bodiless)
        {
            Assert.True(
                (await gateway.Operator.Send(operation.Method, ExamplePath(operation), null, accept)).Status != 406,
                operation.Name
            );
        }

        var draft = await RunningGateway.Draft(gateway.Operator, await gateway.CreateCentre());
        var path = $"/v1/updates/{draft.Text("id")}";
        await gateway.Operator.Get(path, accept).IsProblem(406, "accept.unsupported");
        await gateway.Operator.Delete(path, accept, ("If-Match", draft.Tag!)).IsStatus(204);
    }

    [Fact]
    public void every_url_template_in_the_change_log_has_a_get_operation() =>
        Assert.All(ChangedThing.All.SelectMany(it => RelatedUrls.Templates(it.Name)), it =>
            Assert.True(Exists("GET", it))
        );

    private static void AssertAll(IEnumerable<DescribedOperation> operations, Func<DescribedOperation, bool> holds)
    {
        Assert.NotEmpty(operations);
        Assert.True(operations.All(holds), string.Join(", ", operations.Where(it => !holds(it))));
    }

    /// <summary>
    /// The query is read before anything is looked up, so the 404 for an id from an example counts as accepted.
    /// </summary>
    private async Task AssertAccepted(IEnumerable<DescribedOperation> operations, string query)
    {
        Dictionary<string, int> statuses = [];
        foreach (var operation in operations)
        {
            var required = Parameters(operation, "query")
                .Where(it => it.TryGetProperty("required", out var flag) && flag.GetBoolean())
                .Select(it => $"&{it.GetProperty("name")}={Example(it)}");
            statuses[operation.Name] = (
                await gateway.Operator.Get($"{ExamplePath(operation)}?{query}{string.Concat(required)}")
            ).Status;
        }

        AssertAll(operations, it =>
            statuses[it.Name] == 200 || (statuses[it.Name] == 404 && it.Path.Contains('{', StringComparison.Ordinal))
        );
    }

    private bool Exists(string method, string path) => All.Any(it => it.Method == method && it.Path == path);

    private bool Returns(DescribedOperation operation, string field) =>
        gateway
            .Description.Responses(operation)
            .Any(response =>
                response.Status == "200"
                && response.Response.GetProperty("content").TryGetProperty("application/json", out var json)
                && gateway.Description.Resolve(json.GetProperty("schema")).TryGetProperty("properties", out var fields)
                && fields.TryGetProperty(field, out _)
            );

    private static string ExamplePath(DescribedOperation operation) =>
        Parameters(operation, "path")
            .Aggregate(operation.Path, (path, it) =>
                path.Replace($"{{{it.GetProperty("name")}}}", Example(it), StringComparison.Ordinal)
            );

    private static string Example(JsonElement parameter) =>
        parameter.GetProperty("name").ValueEquals("kind") ? "centres" : parameter.GetProperty("example").ToString();

    private static bool Takes(DescribedOperation operation, string name) =>
        Parameters(operation, "query").Any(it => it.GetProperty("name").ValueEquals(name));

    private static IEnumerable<JsonElement> Parameters(DescribedOperation operation, string place) =>
        operation
            .Operation.GetProperty("parameters")
            .EnumerateArray()
            .Where(it => it.GetProperty("in").ValueEquals(place));
}
