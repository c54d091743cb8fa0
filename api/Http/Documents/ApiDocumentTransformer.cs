using System.Text.Json;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Completes the OpenAPI document that the framework generates.</summary>
internal static class ApiDocumentTransformer
{
    /// <summary>The name of the security scheme.</summary>
    public const string Scheme = "key";

    /// <param name="services">The container.</param>
    /// <param name="webhooks">Describes the requests that this server sends.</param>
    public static void Add(
        IServiceCollection services,
        Func<OpenApiDocument, OpenApiDocumentTransformerContext, CancellationToken, Task> webhooks
    )
    {
        services.AddSingleton<Examples>();
        services.AddOpenApi("v1", options =>
        {
            options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            options.ShouldInclude = description => !HttpMethods.IsHead(description.HttpMethod ?? "");
            options.CreateSchemaReferenceId = ApiSchemaTransformer.ComponentNameOf;
            options.AddDocumentTransformer(Transform);
            options.AddDocumentTransformer(webhooks);
            options.AddOperationTransformer(ApiOperationTransformer.Transform);
            options.AddSchemaTransformer(ApiSchemaTransformer.Transform);
        });
    }

    private static async Task Transform(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellation
    )
    {
        var texts = context.ApplicationServices.GetRequiredService<ReferenceTexts>();
        document.Info = new()
        {
            Title = "Recovery network",
            Version = "1",
            Description = texts.Description,
        };
        document.Servers = [new() { Url = "/", Description = "This installation" }];
        document.Tags = texts
            .Groups.SelectMany(it => it.Tags)
            .Union(texts.Tags.Keys)
            .Select(it => new OpenApiTag { Name = it, Description = texts.Tags[it] })
            .ToHashSet();
        document.AddExtension(
            TagGroup.Extension,
            new JsonNodeExtension(JsonSerializer.SerializeToNode(texts.Groups, JsonSerializerOptions.Web)!)
        );

        document.AddComponent(
            Scheme,
            new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                BearerFormat = "rbs_{id}_{secret}",
                Description = "An API key, or an access token from an issuer that this installation trusts.",
            }
        );
        var problem = await context.GetOrCreateSchemaAsync(typeof(ProblemBody), null, cancellation);
        document.AddComponent("Problem", problem);
        (string Member, Type ItemType)[] lists =
        [
            ("since", typeof(SinceBody)),
            ("difference", typeof(DifferenceBody)),
            ("routes", typeof(RouteBody)),
        ];
        foreach (var (member, type) in lists)
        {
            // The framework does not describe the items of a nullable list.
            document.AddComponent(type.Name, await context.GetOrCreateSchemaAsync(type, null, cancellation));
            ((OpenApiSchema)problem.Properties![member]).Items = new OpenApiSchemaReference(type.Name, document);
        }

        ResponseDocumentation.AddHeaderAndErrorComponents(document);
        InlineFileSchemas(document);
        SetJsonFeedSchemas(document);
        AddRoundTripNoteToWrites(document);
    }

    /// <summary>
    /// The schemas of requests have only what can be written, so that generated clients offer nothing else.
    /// </summary>
    private static void AddRoundTripNoteToWrites(OpenApiDocument document)
    {
        foreach (
            var write in from path in document.Paths.Values
            where path.Operations?.ContainsKey(HttpMethod.Get) == true
            from operation in path.Operations!
            where operation.Key == HttpMethod.Put || operation.Key == HttpMethod.Patch
            select operation.Value
        )
        {
            write.Description += " It also takes what `GET` returned, and ignores the read-only fields.";
        }
    }

    /// <summary>
    /// A JSON Feed is no string. It gets no type, so that generated clients still return every format as a stream.
    /// </summary>
    private static void SetJsonFeedSchemas(OpenApiDocument document)
    {
        var feeds =
            from path in document.Paths.Values
            from operation in path.Operations ?? []
            from response in operation.Value.Responses ?? []
            from content in response.Value.Content ?? new Dictionary<string, OpenApiMediaType>()
            where content.Key.StartsWith("application/feed+json", StringComparison.Ordinal)
            select content.Value;
        foreach (var feed in feeds)
        {
            feed.Schema = new OpenApiSchema
            {
                Format = "binary",
                Description = "A JSON object as in https://jsonfeed.org/version/1.1.",
            };
        }
    }

    /// <summary>Generated clients turn a referenced file into JSON, so each body says itself that it is one.</summary>
    private static void InlineFileSchemas(OpenApiDocument document)
    {
        Dictionary<string, OpenApiMediaType> none = [];
        foreach (
            var body in from path in document.Paths.Values
            from operation in path.Operations ?? []
            from content in (operation.Value.Responses?.Values.Select(it => it.Content) ?? []).Append(
                operation.Value.RequestBody?.Content
            )
            from type in content ?? none
            where type.Value.Schema is OpenApiSchemaReference { Reference.Id: nameof(IFormFile) }
            select type.Value
        )
        {
            body.Schema = new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" };
        }

        document.Components?.Schemas?.Remove(nameof(IFormFile));
    }
}
