using System.Reflection;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>
/// Describes what the framework cannot detect of an operation: its name, required role, parameters and responses.
/// </summary>
internal static class ApiOperationTransformer
{
    /// <summary>The limit for all request headers together, in bytes.</summary>
    private const int MaxHeaderBytes = 32 * 1024;

    public static async Task Transform(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellation
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        if (metadata.OfType<Operation>().SingleOrDefault() is not { } description)
        {
            operation.Security = [];
            ResponseDocumentation.DescribeHealthCheckResponses(operation, context.Document);
            return;
        }

        var method = context.Description.HttpMethod!;
        operation.OperationId = description.Name;
        var texts = context.ApplicationServices.GetRequiredService<ReferenceTexts>();
        var access = string.Join(
            ' ',
            new[] { DescribeAccess(description, texts), RequestCosts.DescribeCost(description) }.OfType<string>()
        );
        var rules = texts.Rules.Where(rule => rule.Operations.Any(it => it.Name == description.Name));
        operation.Description = string.Join("\n\n", rules.Select(it => it.Text).Prepend(access));
        operation.Security =
            (description.Permission is null && !description.NeedsKey) || description.NeedsNoKey
                ? [new(), CreateSecurityRequirement(context.Document)]
                : [CreateSecurityRequirement(context.Document)];
        foreach (var body in metadata.OfType<DescribedBody>())
        {
            operation.RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Content = new Dictionary<string, OpenApiMediaType>
                {
                    [body.MediaType] = new()
                    {
                        Schema = await context.GetOrCreateSchemaAsync(body.Type, null, cancellation),
                    },
                },
            };
        }

        operation.Parameters ??= [];
        DescribeIdParameters(operation.Parameters, metadata.OfType<MethodInfo>().Single(), texts);
        var parameters = metadata
            .OfType<QueryParameter>()
            .Select(CreateQueryParameter)
            .Concat(metadata.OfType<FieldParameter>().Select(it => CreateHeaderParameter(it.Name, it.Description)))
            .Concat(HeaderParametersForMethod(method, description))
            .Append(ActingForHeader);
        foreach (var parameter in parameters)
        {
            operation.Parameters.Add(parameter);
        }

        var needingExamples = operation
            .Parameters.OfType<OpenApiParameter>()
            .Where(it =>
                it is { In: ParameterLocation.Path or ParameterLocation.Query, Schema.Enum: null or { Count: 0 } }
            );
        foreach (var parameter in needingExamples)
        {
            parameter.Example ??= texts.ParameterExamples.TryGetValue(parameter.Name!, out var text)
                ? JsonNode.Parse(text)
                : null;
        }

        var examples = context.ApplicationServices.GetRequiredService<Examples>();
        var isMainJob = texts.FindMainJobStep(description.Name) is not null;
        foreach (var content in operation.RequestBody?.Content?.Values ?? [])
        {
            content.Example = isMainJob
                ? examples.RecordedCallFor(description.Name)?.Body
                : examples.RequestExampleFor(description.Name);
        }

        ResponseDocumentation.DescribeResponses(operation, context, description);
    }

    /// <summary>The required role and permission, from the same table that is tested.</summary>
    private static string DescribeAccess(Operation operation, ReferenceTexts texts)
    {
        var who = operation.Access switch
        {
            { IsPublic: true } => "Public.",
            { Own: Role.Operator, Oneself: false } => "Only for operators.",
            { NotOperators: true } => "Only for the person concerned.",
            { Own: Role.Operator } => "For operators and the person concerned.",
            var access => $"For the role `{access.Own.ToString().ToLowerInvariant()}` and above in "
                + $"{access.Whose}{(access.Oneself ? ", and for the person concerned" : "")}.",
        };
        var purposes = string.Join(" or ", texts.KeyPurposesFor(operation).Select(it => $"“{it}”"));
        var howToGet = purposes is "" ? "The operator must make the key." : $"Key purpose at the desk: {purposes}.";
        return operation switch
        {
            { Permission: { } permission } => $"{who} Permission: `{permission}`. {howToGet}",
            { PermissionForMore: { } permission } =>
                $"{who} A key with scopes needs `{permission}` to see more than the public. {howToGet}",
            _ => who,
        };
    }

    private static OpenApiSecurityRequirement CreateSecurityRequirement(OpenApiDocument? document) =>
        new() { [new OpenApiSecuritySchemeReference(ApiDocumentTransformer.Scheme, document)] = [] };

    private static void DescribeIdParameters(
        IList<IOpenApiParameter> parameters,
        MethodInfo handler,
        ReferenceTexts texts
    )
    {
        foreach (
            var parameter in parameters
                .OfType<OpenApiParameter>()
                .Where(parameter => parameter.In == ParameterLocation.Path)
        )
        {
            if (
                handler.GetParameters().SingleOrDefault(it => it.Name == parameter.Name)?.ParameterType is { } type
                && IdFormats.Of(type) is { } form
            )
            {
                parameter.Schema = CreateSchema(type);
                parameter.Description = $"{form.Description}.";
                parameter.Example = form.Example;
            }
            else if (parameter.Schema is OpenApiSchema { Type: JsonSchemaType.String, Enum: null, Pattern: null } text)
            {
                // The query reader accepts no longer values.
                text.MaxLength ??= QueryReader.MaxTextLength;
                parameter.Description ??= texts.Parameters.GetValueOrDefault(parameter.Name!);
            }
            else if (parameter.Schema is OpenApiSchema { Type: JsonSchemaType.Integer } number)
            {
                number.Maximum ??= $"{int.MaxValue}";
            }
        }
    }

    private static OpenApiParameter CreateQueryParameter(QueryParameter parameter)
    {
        var schema = parameter.Words is null
            ? CreateSchema(parameter.Type, parameter.Maximum, parameter.Minimum)
            : CreateSchema(parameter.Words);
        if (parameter.IsList)
        {
            schema = new OpenApiSchema
            {
                Type = JsonSchemaType.Array,
                Items = schema,
                UniqueItems = true,
                MaxItems = parameter.Words?.Count,
            };
        }

        return new()
        {
            Name = parameter.Name,
            In = ParameterLocation.Query,
            Example = ExampleOf(parameter),
            Description = parameter.Description,
            Schema = schema,
            Explode = !parameter.IsList,
            Required = parameter.IsNeeded,
        };
    }

    /// <summary>An example of a parameter's type.</summary>
    private static JsonNode? ExampleOf(QueryParameter parameter)
    {
        if (IdFormats.Of(parameter.Type) is { } form)
        {
            return form.Example;
        }

        if (parameter.Type == typeof(BooleanParameter))
        {
            return JsonValue.Create(true);
        }

        if (parameter.Type == typeof(int) && parameter.Name != "limit")
        {
            return JsonValue.Create(1);
        }

        return parameter.Type == typeof(DateOnly) ? JsonValue.Create("2027-01-11") : null;
    }

    private static IEnumerable<OpenApiParameter> HeaderParametersForMethod(string method, Operation operation)
    {
        if (HttpMethods.IsGet(method))
        {
            return HeadersForReads(operation);
        }

        return operation.IsProtocol ? [] : HeadersForWrites(operation);
    }

    private static OpenApiParameter ActingForHeader =>
        CreateHeaderParameter(
            "Acting-For",
            "The organisation for which the person acts. Required for tokens of people with several organisations.",
            new OpenApiSchema()
            {
                Type = JsonSchemaType.String,
                Pattern = IdFormats.Of(typeof(OrganisationId))!.Pattern,
            }
        );

    private static IEnumerable<OpenApiParameter> HeadersForReads(Operation operation) =>
        [
            .. operation.IsProtocol
                ? Array.Empty<OpenApiParameter>()
                :
                [
                    CreateHeaderParameter(
                        "If-None-Match",
                        "The ETag of your copy. Returns 304 if it is still current."
                    ),
                ],
            .. operation.HasRanges
                ?
                [
                    CreateHeaderParameter(
                        "Range",
                        "The part to return, such as `bytes=1048576-` to continue a download."
                    ),
                ]
                : Array.Empty<OpenApiParameter>(),
            CreateHeaderParameter(
                "If-Position",
                "The X-Position of an earlier write that the response must include.",
                new OpenApiSchema()
                {
                    Type = JsonSchemaType.Integer,
                    Minimum = "0",
                    Maximum = $"{long.MaxValue}",
                }
            ),
        ];

    private static IEnumerable<OpenApiParameter> HeadersForWrites(Operation operation)
    {
        yield return CreateHeaderParameter(
            "Idempotency-Key",
            "1 to 255 visible ASCII characters. The same request with the same key returns the first response again. "
                + "Keys never expire, so use new ones to repeat an import.",
            new OpenApiSchema()
            {
                Type = JsonSchemaType.String,
                MinLength = 1,
                MaxLength = 255,
            }
        );
        var match = operation.Precondition switch
        {
            PreconditionRule.Match => CreateHeaderParameter("If-Match", "The ETag of the version that you change."),
            PreconditionRule.MatchOrCreate => CreateHeaderParameter(
                "If-Match",
                "The ETag of the version that you change. Required unless you send If-None-Match."
            ),
            _ => CreateHeaderParameter(
                "If-Match",
                "Optional. If the ETag is not current, the request fails and changes nothing."
            ),
        };
        match.Required = operation.Precondition == PreconditionRule.Match;
        yield return match;
        if (operation.Precondition == PreconditionRule.MatchOrCreate)
        {
            yield return CreateHeaderParameter(
                "If-None-Match",
                "Send * to create the resource.",
                new OpenApiSchema { Type = JsonSchemaType.String, Enum = [JsonValue.Create("*")] }
            );
        }
    }

    private static OpenApiParameter CreateHeaderParameter(
        string name,
        string description,
        OpenApiSchema? schema = null
    ) =>
        new()
        {
            Name = name,
            In = ParameterLocation.Header,
            Description = description,
            Schema = schema ?? CreateSchema(typeof(string), MaxHeaderBytes),
        };

    private static OpenApiSchema CreateSchema(IEnumerable<string> words) =>
        new() { Type = JsonSchemaType.String, Enum = [.. words.Select(word => (JsonNode)word)] };

    private static OpenApiSchema CreateSchema(Type type, int? maximum = null, int minimum = 1) =>
        type switch
        {
            _ when type == typeof(BooleanParameter) => new() { Type = JsonSchemaType.Boolean },
            { IsEnum: true } => CreateSchema(EnumNames.ApiNamesOf(type)),
            _ when type == typeof(int) => new()
            {
                Type = JsonSchemaType.Integer,
                Minimum = $"{minimum}",
                Maximum = $"{maximum ?? int.MaxValue}",
            },
            _ when type == typeof(DateTimeOffset) => new() { Type = JsonSchemaType.String, Format = "date-time" },
            _ when type == typeof(DateOrTime) => new() { Type = JsonSchemaType.String, Pattern = DateOrTime.Pattern },
            _ when type == typeof(DateOnly) => new() { Type = JsonSchemaType.String, Format = "date" },
            _ when IdFormats.Of(type) is { } form => new() { Type = JsonSchemaType.String, Pattern = form.Pattern },
            _ => new() { Type = JsonSchemaType.String, MaxLength = maximum ?? QueryReader.MaxTextLength },
        };
}
