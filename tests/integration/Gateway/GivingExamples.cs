using System.Text.Json;
using NetworkBackend.Tests.Gateway.Described;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// The OpenAPI document has an example of everything that can be sent and received, and each example fits its schema.
/// </summary>
[Collection("gateway")]
public class GivingExamples(RunningGateway gateway)
{
    [Fact]
    public void every_request_body_has_an_example_that_matches_its_schema() =>
        AssertNoProblems(
            from operation in gateway.Description.Operations
            where operation.Operation.TryGetProperty("requestBody", out var _)
            from media in operation.Operation.GetProperty("requestBody").GetProperty("content").EnumerateObject()
            where !gateway.Description.IsFile(media.Value)
            let wrong = media.Value.TryGetProperty("example", out var example)
                ? string.Join(", ", gateway.Description.Errors(example, media.Value.GetProperty("schema")))
                : "there is none"
            where wrong.Length > 0
            select $"{operation.Name} has no example of its body that fits it ({wrong}): let the story in Walking send one."
        );

    [Fact]
    public void every_successful_response_has_an_example() =>
        AssertNoProblems(
            from operation in gateway.Description.Operations
            from response in gateway.Description.Responses(operation)
            where response.Status is "200" or "201" or "202" && response.Response.TryGetProperty("content", out var _)
            from media in response.Response.GetProperty("content").EnumerateObject()
            where !gateway.Description.IsFile(media.Value)
            where
                !media.Value.TryGetProperty("example", out var _)
                && !gateway.Description.Resolve(media.Value.GetProperty("schema")).TryGetProperty("examples", out var _)
            select $"{operation.Name} has no example of its answer {response.Status}: let the story in Walking have such an answer."
        );

    [Fact]
    public void every_parameter_except_enums_and_limit_has_a_valid_example() =>
        AssertNoProblems(
            from operation in gateway.Description.Operations
            from parameter in operation.Operation.TryGetProperty("parameters", out var parameters)
                ? parameters.EnumerateArray()
                : []
            where
                parameter.GetProperty("in").GetString() is "path" or "query"
                && parameter.GetProperty("name").GetString() != "limit"
                && !parameter.GetProperty("schema").TryGetProperty("enum", out var _)
                && !IsFeedKindParameter(operation, parameter)
                && (
                    !parameter.TryGetProperty("example", out var example)
                    || gateway.Description.Errors(example, parameter.GetProperty("schema")).Any()
                )
            select $"{operation.Name} has no example of its parameter {parameter.GetProperty("name")} that fits it: put one into ApiReference."
        );

    /// <summary>The kind of a feed is one of three words, which its address says.</summary>
    private static bool IsFeedKindParameter(DescribedOperation operation, JsonElement parameter) =>
        operation.Name
            is "getFeedOf"
                or "getFeedFileOf"
                or "getFeedArchiveOf"
                or "streamFeedOf"
                or "pinEntryOf"
                or "unpinEntryOf"
        && parameter.GetProperty("name").GetString() == "kind";

    [Fact]
    public void the_examples_file_names_no_removed_operation_or_schema()
    {
        var file = JsonSerializer.Deserialize<JsonElement>(
            File.ReadAllBytes(Path.Combine(Repository.Root, "api", "examples.json"))
        );
        var schemaNames = gateway
            .Description.Document.GetProperty("components")
            .GetProperty("schemas")
            .EnumerateObject()
            .Select(it => it.Name);
        Assert.Empty(
            file.GetProperty("requests")
                .EnumerateObject()
                .Select(it => it.Name)
                .Except(gateway.Description.Operations.Select(it => it.Name))
        );
        Assert.Empty(file.GetProperty("responses").EnumerateObject().Select(it => it.Name).Except(schemaNames));
    }

    [Fact]
    public void every_schema_example_matches_its_schema() =>
        Assert.All(
            gateway
                .Description.Document.GetProperty("components")
                .GetProperty("schemas")
                .EnumerateObject()
                .Where(it => it.Value.TryGetProperty("examples", out var _)),
            schema =>
                Assert.All(schema.Value.GetProperty("examples").EnumerateArray(), example =>
                    Assert.Empty(gateway.Description.Errors(example, schema.Value))
                )
        );

    [Fact]
    public void every_recorded_example_response_matches_its_operations_schema()
    {
        Api.Http.Documents.Examples examples = new([]);
        AssertNoProblems(
            from operation in gateway.Description.Operations
            let call = examples.RecordedCallFor(operation.Name)
            where call?.Response is not null
            let described = gateway
                .Description.Responses(operation)
                .Single(it => it.Status == $"{call.Status}")
                .Response
            let schema = described.GetProperty("content").GetProperty("application/json").GetProperty("schema")
            from error in gateway.Description.Errors(JsonSerializer.SerializeToElement(call.Response), schema)
            select $"The recorded call of {operation.Name} is outdated ({error}): let TheExamples write it anew."
        );
    }

    internal static void AssertNoProblems(IEnumerable<string> lacks) =>
        Assert.True(!lacks.Any(), string.Join('\n', lacks));
}
