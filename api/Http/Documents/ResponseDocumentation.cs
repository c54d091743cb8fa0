using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Describes the responses of each operation: every status code, with its headers.</summary>
internal static class ResponseDocumentation
{
    private static readonly string[] always = ["X-Trace-Id", "RateLimit", "RateLimit-Policy"];

    /// <summary>The names of shared error responses, by status and codes.</summary>
    private static readonly Dictionary<(int Status, string Codes), string> shared = CollectSharedErrors();

    public static void AddHeaderAndErrorComponents(OpenApiDocument document)
    {
        foreach (var (name, field) in OpenApiResponseHeaders.All)
        {
            document.AddComponent(name, field);
        }

        foreach (var (code, explanation) in Explanations.All.Errors)
        {
            document.AddComponent(
                code,
                new OpenApiExample { Summary = explanation.Text, Value = CreateProblemExample(code, explanation) }
            );
        }

        foreach (var ((status, codes), name) in shared)
        {
            document.AddComponent(name, CreateProblemResponse(document, status, codes.Split(' ')));
        }
    }

    /// <summary>Describes the health checks, which bypass authentication and rate limits.</summary>
    public static void DescribeHealthCheckResponses(OpenApiOperation operation, OpenApiDocument? document)
    {
        foreach (var response in operation.Responses!.Values.OfType<OpenApiResponse>())
        {
            response.Description = "Healthy.";
            response.Headers = CreateHeaderReferences(document, ["X-Trace-Id"]);
        }

        operation.Responses["405"] = CreateProblemResponse(document, 405, [GatewayProblems.MethodNotAllowed.Code]);
        foreach (var status in new[] { 400, 503 })
        {
            operation.Responses[$"{status}"] = new OpenApiResponseReference(
                shared.First(it => it.Key.Status == status).Value,
                document
            );
        }
    }

    public static void DescribeResponses(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        Operation apiOperation
    )
    {
        var method = context.Description.HttpMethod!;
        var content = operation.Responses?.Values.FirstOrDefault(response => response.Content?.Count > 0)?.Content;
        if (content?.TryGetValue("text/event-stream", out var stream) == true)
        {
            stream.Schema = new OpenApiSchema { Type = JsonSchemaType.String };
            stream.Example = context.ApplicationServices.GetRequiredService<Examples>().StreamExampleFor(apiOperation);
        }

        string[] fields =
        [
            .. SuccessHeaderNames(
                context.Description.ActionDescriptor.EndpointMetadata.OfType<IProducesResponseTypeMetadata>(),
                method,
                apiOperation
            ),
        ];
        operation.Responses = [];
        foreach (var (status, description) in SuccessStatusesOf(method, apiOperation))
        {
            operation.Responses[$"{status}"] = new OpenApiResponse
            {
                Description = description,
                Content = status is 204 or 302 or 304 ? null : content,
                Headers = CreateHeaderReferences(
                    context.Document,
                    status is 201 or 302 ? [.. fields, "Location"] : fields
                ),
            };
        }

        var refusals = OperationErrors.AllCodesOf(
            apiOperation,
            method,
            context.Description.RelativePath!.Contains('{', StringComparison.Ordinal)
        );
        foreach (var codes in GroupCodesByStatus(refusals).OrderBy(it => it.Key))
        {
            operation.Responses[$"{codes.Key}"] = shared.TryGetValue((codes.Key, string.Join(' ', codes)), out var name)
                ? new OpenApiResponseReference(name, context.Document)
                : CreateProblemResponse(context.Document, codes.Key, codes);
        }
    }

    /// <summary>
    /// Collects the errors that all public reads, all protected reads and all writes have in common. Identical ones are
    /// described once.
    /// </summary>
    private static Dictionary<(int Status, string Codes), string> CollectSharedErrors()
    {
        Dictionary<(int Status, string Codes), string> found = [];
        Operation @public = new("", ""),
            @protected = new("", "", "any");
        foreach (
            var (kind, operation, method) in new[]
            {
                ("", @public, "GET"),
                ("Protected", @protected, "GET"),
                ("Write", @protected, "POST"),
            }
        )
        {
            foreach (var codes in GroupCodesByStatus(OperationErrors.SharedCodesOf(operation, method)))
            {
                found.TryAdd((codes.Key, string.Join(' ', codes)), $"{kind}Problem{codes.Key}");
            }
        }

        return found;
    }

    /// <summary>
    /// Groups error codes. New ones are left out until the test that explains them, which needs this document, has run.
    /// </summary>
    private static IEnumerable<IGrouping<int, string>> GroupCodesByStatus(IEnumerable<string> codes) =>
        codes.Where(Explanations.All.Errors.ContainsKey).GroupBy(it => Explanations.All.Errors[it].Status);

    private static OpenApiResponse CreateProblemResponse(
        OpenApiDocument? document,
        int status,
        IEnumerable<string> codes
    ) =>
        new()
        {
            Description = ProblemTitles.Of(status),
            Headers = CreateHeaderReferences(document, [.. ProblemHeaderNames(status)]),
            Content = new Dictionary<string, OpenApiMediaType>
            {
                ["application/problem+json"] = new()
                {
                    Schema = new OpenApiSchemaReference("Problem", document),
                    Examples = codes.ToDictionary(
                        code => code,
                        code => (IOpenApiExample)new OpenApiExampleReference(code, document),
                        StringComparer.Ordinal
                    ),
                },
            },
        };

    private static JsonObject CreateProblemExample(string code, Explanation explanation) =>
        new()
        {
            ["type"] = $"/problems/{code}",
            ["title"] = ProblemTitles.Of(explanation.Status),
            ["status"] = explanation.Status,
            ["detail"] = explanation.Text,
            ["instance"] = "/v1/updates",
            ["code"] = code,
            ["traceId"] = "4bf92f3577b34da6a3ce929d0e0e4736",
        };

    private static IEnumerable<(int Status, string Description)> SuccessStatusesOf(string method, Operation operation)
    {
        yield return operation.Status switch
        {
            201 => (201, "Created. Location has the URL."),
            204 => (204, "Done."),
            202 => (202, "Accepted."),
            _ => (200, HttpMethods.IsGet(method) ? "Success." : "Done, or nothing left to do."),
        };
        if (operation.Precondition == PreconditionRule.MatchOrCreate)
        {
            yield return (201, "Created. Location has the URL.");
        }

        if (operation.MayBeThere)
        {
            yield return (200, "It existed before. What was changed in the request is corrected.");
        }

        if (operation.MayBeElsewhere)
        {
            yield return (302, "Redirect. Location has the URL.");
        }

        if (HttpMethods.IsGet(method) && !operation.IsProtocol)
        {
            yield return (304, "Not modified.");
        }

        if (operation.HasRanges)
        {
            yield return (206, "The requested part. Content-Range says which.");
        }
    }

    private static string[] SuccessHeaderNames(
        IEnumerable<IProducesResponseTypeMetadata> produced,
        string method,
        Operation operation
    )
    {
        var isRead = HttpMethods.IsGet(method);
        var type = produced.Select(it => it.Type).FirstOrDefault(it => it is not null);
        var isTagged = type?.IsAssignableTo(typeof(IHasEntityTag)) == true;
        var isPaged = type?.IsAssignableTo(typeof(IPaged)) == true;
        List<string> fields = [.. always];
        if ((isRead && !operation.IsProtocol) || isTagged)
        {
            fields.Add("ETag");
        }

        if (operation.IsSubscribable || operation.HasRanges || (isRead && isPaged))
        {
            fields.Add("Link");
        }

        if (!isRead && !operation.IsProtocol)
        {
            fields.Add("X-Position");
            fields.Add("Idempotency-Replayed");
        }

        return [.. fields];
    }

    private static string[] ProblemHeaderNames(int status) =>
        status switch
        {
            401 => [.. always, "WWW-Authenticate"],
            409 or 429 or 503 => [.. always, "Retry-After"],
            412 => [.. always, "ETag"],
            _ => always,
        };

    private static Dictionary<string, IOpenApiHeader> CreateHeaderReferences(
        OpenApiDocument? document,
        IEnumerable<string> names
    ) =>
        names.ToDictionary(
            name => name,
            name => (IOpenApiHeader)new OpenApiHeaderReference(name, document),
            StringComparer.Ordinal
        );
}
