using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases.Promises;

public class ComparingDescriptions
{
    private const string Before = """
        {
          "paths": {
            "/things/{id}": {
              "get": {
                "parameters": [
                  { "name": "id", "in": "path", "required": true, "schema": { "type": "string" } },
                  { "name": "limit", "in": "query", "schema": { "type": "integer", "minimum": 1, "maximum": 100 } },
                  { "name": "kind", "in": "query", "schema": { "$ref": "#/components/schemas/Kind" } }
                ],
                "responses": {
                  "200": {
                    "headers": { "ETag": { "schema": { "type": "string" } } },
                    "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Thing" } } }
                  },
                  "404": {}
                }
              },
              "put": {
                "requestBody": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Wish" } } } },
                "responses": { "200": {}, "201": {} }
              }
            }
          },
          "components": { "schemas": {
            "Kind": { "type": "string", "enum": ["one", "two"] },
            "Thing": {
              "type": "object", "required": ["name", "parts"],
              "properties": { "name": { "type": "string" }, "at": { "type": "string", "format": "date-time" }, "parts": { "type": "array", "items": { "$ref": "#/components/schemas/Thing" } }, "kind": { "$ref": "#/components/schemas/Kind" } }
            },
            "Wish": {
              "type": "object", "required": ["name"], "additionalProperties": false,
              "properties": { "name": { "type": "string", "maxLength": 80 }, "note": { "type": ["null", "string"], "minLength": 0 }, "kind": { "oneOf": [{ "type": "null" }, { "$ref": "#/components/schemas/Kind" }] } }
            }
          } }
        }
        """;

    private static string Get => "paths./things/{id}.get";

    private static string Schemas => "components.schemas";

    public static TheoryData<string, string, string?, string> Breaks =>
        new()
        {
            { "an operation goes", "paths./things/{id}.get", null, "GET /things/{}: is gone" },
            { "an address goes", "paths./things/{id}", null, "PUT /things/{}: is gone" },
            { "a parameter goes", $"{Get}.parameters.2", null, "GET /things/{}: query kind is not taken any more" },
            {
                "a parameter is needed",
                $"{Get}.parameters.1.required",
                "true",
                "GET /things/{}: query limit is needed now"
            },
            {
                "a new parameter is needed",
                $"{Get}.parameters.+",
                """{ "name": "why", "in": "header", "required": true, "schema": { "type": "string" } }""",
                "GET /things/{}: header why is needed now"
            },
            {
                "a limit gets narrower",
                $"{Get}.parameters.1.schema.maximum",
                "50",
                "GET /things/{}: query limit has a maximum of 50 now"
            },
            {
                "a lower limit rises",
                $"{Get}.parameters.1.schema.minimum",
                "2",
                "GET /things/{}: query limit has a minimum of 2 now"
            },
            { "a word goes", $"{Schemas}.Kind.enum.1", null, "GET /things/{}: query kind may not be two any more" },
            {
                "only words are left",
                $"{Schemas}.Wish.properties.name.enum",
                """["a"]""",
                "PUT /things/{}: body.name takes only some words now"
            },
            {
                "a text may not be as long",
                $"{Schemas}.Wish.properties.name.maxLength",
                "40",
                "PUT /things/{}: body.name has a maxLength of 40 now"
            },
            {
                "a text gets a form",
                $"{Schemas}.Wish.properties.name.pattern",
                "\"^a$\"",
                "PUT /things/{}: body.name has to match ^a$ now"
            },
            {
                "a member may not be null",
                $"{Schemas}.Wish.properties.note.type",
                "\"string\"",
                "PUT /things/{}: body.note may not be null any more"
            },
            {
                "a member that was null or a word may not be null",
                $"{Schemas}.Wish.properties.kind",
                """{ "$ref": "#/components/schemas/Kind" }""",
                "PUT /things/{}: body.kind may not be null any more"
            },
            {
                "a member is needed",
                $"{Schemas}.Wish.required.+",
                "\"note\"",
                "PUT /things/{}: body.note is needed now"
            },
            {
                "a member is not taken",
                $"{Schemas}.Wish.properties.note",
                null,
                "PUT /things/{}: body.note is not taken any more"
            },
            {
                "a body is needed",
                "paths./things/{id}.put.requestBody.required",
                "true",
                "PUT /things/{}: a body is needed now"
            },
            { "an optional body is added", $"{Get}.requestBody", "{}", "GET /things/{}: a body is taken now" },
            {
                "another type is sent",
                "paths./things/{id}.put.requestBody.content",
                "{}",
                "PUT /things/{}: body is not application/json any more"
            },
            {
                "a status goes",
                "paths./things/{id}.put.responses.201",
                null,
                "PUT /things/{}: 201 is not answered any more"
            },
            {
                "a field goes",
                $"{Get}.responses.200.headers.ETag",
                null,
                "GET /things/{}: 200 has no field ETag any more"
            },
            {
                "another type is answered",
                $"{Get}.responses.200.content",
                """{ "text/html": {} }""",
                "GET /things/{}: 200 is not application/json any more"
            },
            {
                "a member of an answer goes",
                $"{Schemas}.Thing.properties.at",
                null,
                "GET /things/{}: 200.at is not there any more"
            },
            {
                "a member of an answer may lack",
                $"{Schemas}.Thing.required.0",
                null,
                "GET /things/{}: 200.name may be left out now"
            },
            {
                "a member of an answer may be null",
                $"{Schemas}.Thing.properties.name.type",
                """["null", "string"]""",
                "GET /things/{}: 200.name may be null now"
            },
            {
                "a member of an answer is something else",
                $"{Schemas}.Thing.properties.name.type",
                "\"integer\"",
                "GET /things/{}: 200.name may be integer now"
            },
            {
                "a time is a day",
                $"{Schemas}.Thing.properties.at.format",
                "\"date\"",
                "GET /things/{}: 200.at is date now"
            },
        };

    [Theory, MemberData(nameof(Breaks))]
    public void each_kind_of_breaking_api_change_is_detected(string what, string at, string? becomes, string finds) =>
        Assert.True(Compared(at, becomes).Contains(finds), $"{what}: {string.Join('\n', Compared(at, becomes))}");

    [Theory]
    [InlineData("components.schemas.Thing.properties.new", """{ "type": "string" }""")]
    [InlineData("components.schemas.Thing.required.+", "\"at\"")]
    [InlineData("components.schemas.Kind.enum.+", "\"three\"")]
    [InlineData("components.schemas.Wish.properties.new", """{ "type": "string" }""")]
    [InlineData("components.schemas.Wish.required.0", null)]
    [InlineData("components.schemas.Wish.properties.name.maxLength", "160")]
    [InlineData("components.schemas.Wish.properties.name.minLength", "0")]
    [InlineData("paths./things/{id}.get.parameters.0.name", "\"thing\"")]
    [InlineData(
        "paths./things/{id}.get.parameters.+",
        """{ "name": "new", "in": "query", "schema": { "type": "string" } }"""
    )]
    [InlineData("paths./things/{id}.get.responses.404", null)]
    [InlineData("paths./new", """{ "get": { "responses": { "200": {} } } }""")]
    public void a_compatible_api_change_is_not_reported(string at, string? becomes) =>
        Assert.Empty(Compared(at, becomes));

    private static IReadOnlyList<string> Compared(string at, string? becomes)
    {
        var before = JsonNode.Parse(Before)!;
        var after = before.DeepClone();
        Set(after, at, becomes);
        return new Contract(
            JsonSerializer.SerializeToElement(before),
            JsonSerializer.SerializeToElement(after)
        ).Breaks();
    }

    /// <summary>Puts something in a place, or takes away what is there; a plus adds to a list.</summary>
    private static void Set(JsonNode document, string at, string? becomes)
    {
        var parts = at.Split('.');
        var parent = parts[..^1]
            .Aggregate(document, (node, part) => node is JsonArray list ? list[int.Parse(part, null)]! : node[part]!);
        var value = becomes is null ? null : JsonNode.Parse(becomes);
        switch (parent, parts[^1])
        {
            case (JsonArray list, "+"):
                list.Add(value);
                break;
            case (JsonArray list, var place):
                list.RemoveAt(int.Parse(place, null));
                break;
            case (JsonObject members, var name) when value is null:
                members.Remove(name);
                break;
            case (JsonObject members, var name):
                members[name] = value;
                break;
        }
    }
}
