using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>
/// Corrects the generated schemas: ids are strings, null fields may be omitted, and own annotations become limits.
/// </summary>
internal static class ApiSchemaTransformer
{
    /// <summary>The framework's mark of a nullable property, for which it writes "null or this record".</summary>
    private const string MayBeNull = "x-is-nullable-property";

    /// <summary>The framework's metadata key for the name of a schema among the components.</summary>
    private const string NameInTheDocument = "x-schema-id";

    /// <summary>
    /// The framework's metadata key for what a field says in addition to the schema that it refers to.
    /// </summary>
    private const string DescriptionOfReference = "x-ref-description";

    /// <summary>
    /// The component name of a type; null for ids and files, which are inlined: generated clients turn a nullable
    /// reference into an empty record, and a referenced file into JSON.
    /// </summary>
    public static string? ComponentNameOf(JsonTypeInfo type) =>
        type.Type != typeof(Stream) && IdFormats.Of(Nullable.GetUnderlyingType(type.Type) ?? type.Type) is null
            ? OpenApiOptions.CreateDefaultSchemaReferenceId(type)
            : null;

    public static async Task Transform(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellation
    )
    {
        var type = Nullable.GetUnderlyingType(context.JsonTypeInfo.Type) ?? context.JsonTypeInfo.Type;
        if (ElementTypeOf(type) is not { } element)
        {
            SetJsonType(schema, type, type != context.JsonTypeInfo.Type);
            RelaxResponseSchemaAndAnnotate(
                schema,
                context.JsonTypeInfo,
                context.ApplicationServices.GetRequiredService<Examples>()
            );
        }
        else if (schema.Type?.HasFlag(JsonSchemaType.Array) == true)
        {
            // For the elements of a nullable list, the framework calls this again with the type of the list.
            schema.Items = element.GetCustomAttribute<VocabularyAttribute>() is { } vocabulary
                ? CreateVocabularySchema(element.Name, vocabulary)
                : schema.Items ?? new OpenApiSchema();
            SetJsonType(schema.Items as OpenApiSchema ?? new(), element);
            if (schema.Items is OpenApiSchema { Properties.Count: > 0 } items)
            {
                AnnotateMembers(items, Json.Options.GetTypeInfo(element));
            }
        }

        if (context.JsonPropertyInfo is { } property)
        {
            AdjustNullabilityAndAnnotate(schema, property);
            if (
                property.AttributeProvider?.GetCustomAttributes(typeof(ItemsLikeAttribute), true)
                is [ItemsLikeAttribute items]
            )
            {
                schema.Items = await context.GetOrCreateSchemaAsync(items.ItemType, null, cancellation);
            }
        }
    }

    private static OpenApiSchema CreateVocabularySchema(string name, VocabularyAttribute vocabulary) =>
        new()
        {
            Type = JsonSchemaType.String,
            Description = vocabulary.Description,
            Enum = [.. vocabulary.AllowedValues.Select(word => (JsonNode)word)],
            Metadata = new Dictionary<string, object> { [NameInTheDocument] = name },
        };

    private static Type? ElementTypeOf(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
            ? type.GetGenericArguments()[0]
            : null;

    private static void SetJsonType(OpenApiSchema schema, Type type, bool mayBeNull = false)
    {
        if (type == typeof(JsonElement))
        {
            schema.Type = JsonSchemaType.Object;
        }
        else if (type.IsEnum)
        {
            var nullFlag = (schema.Type & JsonSchemaType.Null) ?? 0;
            schema.Type = JsonSchemaType.String | nullFlag;
            if (schema.Enum is { } words)
            {
                // Null is a type of its own here, not a value.
                schema.Enum =
                [
                    .. words.Where(word =>
                        word?.GetValueKind() == JsonValueKind.String
                            ? EnumNames.IsShownInApi(word.GetValue<string>())
                            : nullFlag != 0
                    ),
                ];
            }
        }
        else if (type == typeof(DateTimeOffset))
        {
            // The framework does not know what the converter writes.
            schema.Type = mayBeNull ? JsonSchemaType.String | JsonSchemaType.Null : JsonSchemaType.String;
        }
        else if (IdFormats.Of(type) is { } form)
        {
            schema.Type = mayBeNull ? JsonSchemaType.String | JsonSchemaType.Null : JsonSchemaType.String;
            schema.Pattern = form.Pattern;
            schema.Examples = [JsonValue.Create(form.Example)];
        }
    }

    /// <summary>
    /// Records with a constructor are responses: they may gain fields, and null fields may be omitted.
    /// </summary>
    private static void RelaxResponseSchemaAndAnnotate(OpenApiSchema schema, JsonTypeInfo type, Examples examples)
    {
        if (type.Properties.Any(property => property.AssociatedParameter is not null))
        {
            schema.AdditionalPropertiesAllowed = true;
            schema.Required?.ExceptWith(type.Properties.Where(IsOmittedWhenNull).Select(property => property.Name));
        }

        schema.Description ??= CodeComments.MarkdownSummaryOf(type.Type);
        if (examples.ResponseExampleFor(type.Type) is { } example)
        {
            schema.Examples = [example];
        }

        AnnotateMembers(schema, type);
    }

    /// <summary>
    /// Annotates the properties itself, because the framework skips them for the elements of a nullable list.
    /// </summary>
    private static void AnnotateMembers(OpenApiSchema schema, JsonTypeInfo typeInfo)
    {
        foreach (var property in typeInfo.Properties)
        {
            if (schema.Properties?.TryGetValue(property.Name, out var member) == true && member is OpenApiSchema inner)
            {
                var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
                if (inner.Type is null && (type == typeof(DateTimeOffset) || IdFormats.Of(type) is not null))
                {
                    SetJsonType(inner, type, property.PropertyType != type);
                }

                ApplyDescriptionAndConstraints(inner, property);
            }
        }
    }

    private static void AdjustNullabilityAndAnnotate(OpenApiSchema schema, JsonPropertyInfo property)
    {
        if (IsOmittedWhenNull(property) || property.DeclaringType.IsAssignableTo(typeof(IMergePatch)))
        {
            schema.Type &= ~JsonSchemaType.Null;
            schema.Metadata?.Remove(MayBeNull);
        }

        ApplyDescriptionAndConstraints(schema, property);
    }

    private static void ApplyDescriptionAndConstraints(OpenApiSchema schema, JsonPropertyInfo property)
    {
        if (property.AttributeProvider is MemberInfo member && CodeComments.MarkdownSummaryOf(member) is { } comment)
        {
            if (schema.Metadata?.TryGetValue(NameInTheDocument, out var name) == true && name is string { Length: > 0 })
            {
                schema.Metadata[DescriptionOfReference] = comment;
            }
            else
            {
                schema.Description = comment;
            }
        }

        foreach (var attribute in property.AttributeProvider?.GetCustomAttributes(true) ?? [])
        {
            ApplyDescriptionAndConstraints(schema, attribute);
        }
    }

    private static bool IsOmittedWhenNull(JsonPropertyInfo property) =>
        property.AttributeProvider?.GetCustomAttributes(typeof(JsonIgnoreAttribute), true)
            is [JsonIgnoreAttribute { Condition: JsonIgnoreCondition.WhenWritingNull }];

    private static void ApplyDescriptionAndConstraints(OpenApiSchema schema, object attribute)
    {
        switch (attribute)
        {
            case OneOfAttribute oneOf:
                schema.Enum = [.. oneOf.AllowedValues.Select(word => (JsonNode)word)];
                break;
            case DistinctAttribute:
                schema.UniqueItems = true;
                break;
            case EachAttribute each when schema.Items is OpenApiSchema items:
                items.MinLength = each.MinimumItemLength;
                items.MaxLength = each.MaximumItemLength;
                break;
            default:
                break;
        }
    }
}
