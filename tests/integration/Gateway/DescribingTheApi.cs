using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Ids;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class DescribingTheApi(RunningGateway gateway)
{
    [Fact]
    public async Task openapi_describes_exactly_the_mapped_routes_and_methods()
    {
        var described = (await Operations())
            .Select(it => $"{it.Method} {it.Path}")
            .Where(it => !it.StartsWith("GET /health/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        var mapped =
            from endpoint in gateway.Endpoints
            where endpoint.Metadata.GetMetadata<Operation>() is not null
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods
            where method != "HEAD"
            select $"{method} {RunningGateway.AddressOf(endpoint)}";
        Assert.Equal(mapped.Order(StringComparer.Ordinal), described);
    }

    [Fact]
    public async Task every_operation_has_a_unique_id_and_a_summary()
    {
        var operations = (await Operations()).ToArray();
        Assert.Equal(
            operations.Length,
            operations.Select(it => it.Operation.GetProperty("operationId").GetString()).Distinct().Count()
        );
        Assert.All(operations, it => Assert.NotEmpty(it.Operation.GetProperty("summary").GetString()!));
    }

    [Fact]
    public void every_4xx_and_5xx_response_is_described_as_problem_json() =>
        Assert.All(gateway.Description.Operations, operation =>
            Assert.All(
                gateway.Description.Responses(operation).Where(response => response.Status[0] is '4' or '5'),
                response =>
                    Assert.True(
                        response.Response.GetProperty("content").TryGetProperty("application/problem+json", out _)
                    )
            )
        );

    [Fact]
    public async Task every_ref_in_the_openapi_document_resolves()
    {
        var document = (await gateway.Public.Get("/openapi/v1.json")).Json;
        Assert.StartsWith("3.1", document.GetProperty("openapi").GetString(), StringComparison.Ordinal);
        var references = new List<string>();
        Collect(document, references);
        Assert.NotEmpty(references);
        Assert.All(references, reference =>
        {
            var at = document;
            foreach (var part in reference[2..].Split('/'))
            {
                Assert.True(at.TryGetProperty(part, out at), reference);
            }
        });
    }

    [Fact]
    public async Task every_path_parameter_is_described() =>
        Assert.All(await Operations(), operation =>
            Assert.Equal(
                operation
                    .Path.Split('{')
                    .Skip(1)
                    .Select(part => part[..part.IndexOf('}', StringComparison.Ordinal)])
                    .Order(),
                operation.Operation.TryGetProperty("parameters", out var parameters)
                    ? parameters
                        .EnumerateArray()
                        .Where(parameter => parameter.GetProperty("in").GetString() == "path")
                        .Select(parameter => parameter.GetProperty("name").GetString()!)
                        .Order()
                    : []
            )
        );

    [Fact]
    public async Task an_id_is_described_as_a_string()
    {
        var schemas = (await gateway.Public.Get("/openapi/v1.json"))
            .Json.GetProperty("components")
            .GetProperty("schemas");
        var owner = schemas.GetProperty("UpdateRequest").GetProperty("properties").GetProperty("owner");
        if (owner.TryGetProperty("$ref", out var reference))
        {
            owner = schemas.GetProperty(reference.GetString()!.Split('/')[^1]);
        }

        Assert.Equal("string", owner.GetProperty("type").GetString());
    }

    [Fact]
    public void every_regex_pattern_in_openapi_is_anchored()
    {
        var patterns = Descendants(gateway.Description.Document)
            .Where(it => it.Name == "pattern" && it.Value.ValueKind == JsonValueKind.String)
            .Select(it => it.Value.GetString()!)
            .ToArray();
        Assert.NotEmpty(patterns);
        Assert.All(patterns, pattern => Assert.Matches(@"^\^.*\$$", pattern));
    }

    [Fact]
    public void every_openapi_tag_has_a_description() =>
        AssertNoProblems(
            from tag in gateway.Description.Document.GetProperty("tags").EnumerateArray()
            where !tag.TryGetProperty("description", out var _)
            select $"ApiReference does not say what {tag.GetProperty("name")} is about."
        );

    private static void AssertNoProblems(IEnumerable<string> lacks) =>
        Assert.True(!lacks.Any(), string.Join('\n', lacks));

    [Fact]
    public void every_write_operation_describes_the_idempotency_key_and_if_match_headers() =>
        Assert.All(
            gateway.Description.Operations.Where(it =>
                it.Method != "GET" && !it.Path.StartsWith("/websub", StringComparison.Ordinal)
            ),
            operation =>
                Assert.Superset(
                    new HashSet<string> { "Idempotency-Key", "If-Match" },
                    operation
                        .Operation.GetProperty("parameters")
                        .EnumerateArray()
                        .Select(parameter => parameter.GetProperty("name").GetString()!)
                        .ToHashSet()
                )
        );

    [Fact]
    public void every_patch_is_described_as_a_merge_patch_without_null()
    {
        Assert.All(gateway.Description.Operations.Where(it => it.Method == "PATCH"), patch =>
            Assert.Contains(patch.Operation.GetProperty("requestBody").GetProperty("content").EnumerateObject(), it =>
                it.Name == "application/merge-patch+json"
            )
        );
        var members = gateway
            .Description.Document.GetProperty("components")
            .GetProperty("schemas")
            .GetProperty("UpdatePatch")
            .GetProperty("properties");
        Assert.All(members.EnumerateObject().Where(it => !it.Value.TryGetProperty("$ref", out _)), it =>
            Assert.Contains(it.Value.GetProperty("type").GetString(), new[] { "array", "boolean", "integer", "string" })
        );
        Assert.DoesNotContain(Descendants(members), it =>
            it.Name == "items" && it.Value.TryGetProperty("items", out var _)
        );
    }

    /// <summary>Whoever corrects one text and sends only that one would remove the others.</summary>
    [Fact]
    public void every_list_in_a_patch_schema_describes_the_effect_on_omitted_items() =>
        Assert.All(
            from schema in gateway
                .Description.Document.GetProperty("components")
                .GetProperty("schemas")
                .EnumerateObject()
            where schema.Name.EndsWith("Patch", StringComparison.Ordinal)
            from member in schema.Value.GetProperty("properties").EnumerateObject()
            where member.Value.TryGetProperty("items", out _)
            select (schema.Name, Member: member),
            described =>
                Assert.Matches(
                    "you leave out are|invitations stay",
                    described.Member.Value.TryGetProperty("description", out var says)
                        ? says.GetString()
                        : described.Name
                )
        );

    [Fact]
    public void the_scopes_and_profile_fields_have_their_own_descriptions()
    {
        var schemas = gateway.Description.Document.GetProperty("components").GetProperty("schemas");
        JsonElement Member(string of, string name) =>
            schemas.GetProperty(of).GetProperty("properties").GetProperty(name);
        Assert.Contains(
            "an empty list for none",
            Member("KeyBody", "scopes").GetProperty("description").GetString(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "complete new description",
            Member("ActivityPatch", "profile").GetProperty("description").GetString(),
            StringComparison.Ordinal
        );
        Assert.NotEqual(
            Member("ActivityPatch", "profile").GetProperty("description").GetString(),
            schemas.GetProperty("ProfileRecord").TryGetProperty("description", out var own) ? own.GetString() : ""
        );
    }

    /// <summary>Generated clients send the first type, and some know only from it that the body is a file.</summary>
    [Fact]
    public void upload_operations_list_octet_stream_as_the_first_media_type() =>
        Assert.All(gateway.Description.Operations.Where(it => it.Name is "uploadPicture" or "uploadFile"), operation =>
            Assert.Equal(
                "application/octet-stream",
                operation.Operation.GetProperty("requestBody").GetProperty("content").EnumerateObject().First().Name
            )
        );

    [Fact]
    public void every_id_type_has_a_pattern_and_example_that_agree_with_its_parser()
    {
        var types = typeof(IId<>)
            .Assembly.GetTypes()
            .Where(type =>
                type.GetInterfaces().Any(it => it.IsGenericType && it.GetGenericTypeDefinition() == typeof(IId<>))
            )
            .ToArray();
        Assert.NotEmpty(types);
        Assert.All(types, type =>
        {
            var form = IdFormats.Of(type)!;
            var parse = type.GetMethod("Parse", [typeof(string), typeof(IFormatProvider)])!;
            Assert.Equal(form.Example, parse.Invoke(null, [form.Example, null])!.ToString());
            Assert.Matches(form.Pattern, form.Example);
            foreach (
                var wrong in new[] { "", "-a", "a-", "A", "a_b", "upd-", new string('a', 65), form.Example + "\n" }
            )
            {
                Assert.DoesNotMatch(form.Pattern.Replace("$", "\\z", StringComparison.Ordinal), wrong);
                Assert.Throws<System.Reflection.TargetInvocationException>(() => parse.Invoke(null, [wrong, null]));
            }
        });
    }

    /// <summary>Of what has no name, or can be anything, generated clients have no type worth having.</summary>
    [Fact]
    public void every_schema_property_has_a_type_and_no_object_schema_is_inline()
    {
        var schemas = gateway.Description.Document.GetProperty("components").GetProperty("schemas");
        var members = schemas
            .EnumerateObject()
            .SelectMany(schema =>
                Descendants(schema.Value)
                    .Where(inner => inner.Name == "properties")
                    .SelectMany(inner =>
                        inner.Value.EnumerateObject().Select(member => (Of: schema.Name, Member: member))
                    )
            )
            .ToArray();
        Assert.NotEmpty(members);
        Assert.All(members, described =>
            Assert.True(
                new[] { "type", "$ref", "oneOf" }.Any(name => described.Member.Value.TryGetProperty(name, out var _)),
                $"{described.Of}.{described.Member.Name} can be anything"
            )
        );
        Assert.Empty(
            members
                .Where(it => Descendants(it.Member.Value).Any(inner => inner.Name == "properties"))
                .Select(it => $"{it.Of}.{it.Member.Name}")
        );
    }

    [Fact]
    public void only_fields_that_can_be_null_are_described_as_nullable()
    {
        var schemas = gateway.Description.Document.GetProperty("components").GetProperty("schemas");
        JsonElement Member(string of, string name) =>
            schemas.GetProperty(of).GetProperty("properties").GetProperty(name);
        static string[] Types(JsonElement json) =>
            json.GetProperty("type") is { ValueKind: JsonValueKind.Array } several
                ? [.. several.EnumerateArray().Select(type => type.GetString()!)]
                : [json.GetProperty("type").GetString()!];

        Assert.Equal(["null", "string"], Types(Member("KeyResponse", "person")).Order());
        Assert.Equal(["string"], Types(Member("UpdateResponse", "mergedInto")));
        Assert.True(Member("UpdateResponse", "source").TryGetProperty("$ref", out _));
        Assert.All(
            schemas
                .EnumerateObject()
                .Where(it => it.Name.EndsWith("Patch", StringComparison.Ordinal))
                .SelectMany(it => it.Value.GetProperty("properties").EnumerateObject()),
            it => Assert.DoesNotContain("\"null\"", it.Value.GetRawText(), StringComparison.Ordinal)
        );
    }

    private static IEnumerable<JsonProperty> Descendants(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Object => element.EnumerateObject().SelectMany(it => Descendants(it.Value).Prepend(it)),
            JsonValueKind.Array => element.EnumerateArray().SelectMany(Descendants),
            _ => [],
        };

    private async Task<IEnumerable<(string Method, string Path, JsonElement Operation)>> Operations() =>
        from path in (await gateway.Public.Get("/openapi/v1.json")).Json.GetProperty("paths").EnumerateObject()
        from operation in path.Value.EnumerateObject()
        select (operation.Name.ToUpperInvariant(), path.Name, operation.Value);

    private static void Collect(JsonElement element, List<string> references)
    {
        foreach (
            var inner in element.ValueKind switch
            {
                JsonValueKind.Object => element.EnumerateObject().Select(it => it.Value),
                JsonValueKind.Array => element.EnumerateArray(),
                _ => [],
            }
        )
        {
            Collect(inner, references);
        }

        if (
            element.ValueKind == JsonValueKind.Object
            && element.TryGetProperty("$ref", out var reference)
            && reference.ValueKind == JsonValueKind.String
        )
        {
            references.Add(reference.GetString()!);
        }
    }
}
