using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Ids;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class DescribingTheApi(RunningGateway gateway)
{
    [Fact]
    public async Task names_every_route_and_method()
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
    public async Task names_each_operation_once_and_in_one_line()
    {
        var operations = (await Operations()).ToArray();
        Assert.Equal(
            operations.Length,
            operations.Select(it => it.Operation.GetProperty("operationId").GetString()).Distinct().Count()
        );
        Assert.All(operations, it => Assert.NotEmpty(it.Operation.GetProperty("summary").GetString()!));
    }

    [Fact]
    public void gives_a_problem_for_every_status_that_says_no() =>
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
    public async Task refers_only_to_what_is_there()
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
    public async Task names_every_parameter_of_an_address() =>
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
    public async Task describes_ids_as_texts()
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
    public void anchors_every_pattern()
    {
        var patterns = Descendants(gateway.Description.Document)
            .Where(it => it.Name == "pattern" && it.Value.ValueKind == JsonValueKind.String)
            .Select(it => it.Value.GetString()!)
            .ToArray();
        Assert.NotEmpty(patterns);
        Assert.All(patterns, pattern => Assert.Matches(@"^\^.*\$$", pattern));
    }

    [Fact]
    public void says_what_each_tag_is_about() =>
        Says(
            from tag in gateway.Description.Document.GetProperty("tags").EnumerateArray()
            where !tag.TryGetProperty("description", out var _)
            select $"ApiReference does not say what {tag.GetProperty("name")} is about."
        );

    private static void Says(IEnumerable<string> lacks) => Assert.True(!lacks.Any(), string.Join('\n', lacks));

    [Fact]
    public void names_the_fields_that_writes_heed() =>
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
    public void describes_a_patch_as_a_merge_patch_without_null()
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
            Assert.Contains(it.Value.GetProperty("type").GetString(), new[] { "array", "boolean", "string" })
        );
        Assert.DoesNotContain(Descendants(members), it =>
            it.Name == "items" && it.Value.TryGetProperty("items", out var _)
        );
    }

    /// <summary>Whoever corrects one text and sends only that one would remove the others.</summary>
    [Fact]
    public void says_of_each_list_in_a_patch_what_happens_to_the_rest() =>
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
    public void says_what_lists_of_permissions_and_fields_that_are_records_mean()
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
    public void begins_the_types_of_an_uploaded_file_with_that_of_any_file() =>
        Assert.All(gateway.Description.Operations.Where(it => it.Name is "uploadPicture" or "uploadFile"), operation =>
            Assert.Equal(
                "application/octet-stream",
                operation.Operation.GetProperty("requestBody").GetProperty("content").EnumerateObject().First().Name
            )
        );

    [Fact]
    public void knows_the_form_of_every_id()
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
    public void names_every_record_and_says_what_every_member_is()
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
    public void says_null_only_where_it_can_be()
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
