using System.Collections.Concurrent;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>
/// Validates JSON against a request record and its annotations, and reports all errors by JSON path. A deserialiser
/// would stop at the first one. Valid JSON can always be deserialised.
/// </summary>
internal sealed class BodyValidator
{
    /// <summary>
    /// How many paths with errors are reported. With that many, a value without an error may still be wrong.
    /// </summary>
    public const int MaxErrors = 50;

    /// <summary>
    /// Cached, because reading attributes compiles their property setters each time, which costs more than the rest of
    /// a request.
    /// </summary>
    private static readonly ConcurrentDictionary<ICustomAttributeProvider, object[]> attributesOf = new();

    private readonly SortedDictionary<string, ImmutableArray<string>> _errors = new(StringComparer.Ordinal);
    private readonly HashSet<(string Path, string Text)> _storedTexts = [];
    private bool _nullInPatch;

    /// <summary>Returns the problem with a body, or null. A null in a merge patch has its own error code.</summary>
    /// <param name="type">The request record.</param>
    /// <param name="stored">The resource as it is now, if known. Its texts pass every limit and pattern.</param>
    public static Problem? Validate(JsonElement body, Type type, JsonElement stored = default)
    {
        var validator = new BodyValidator();
        validator._storedTexts.UnionWith(StringValuesWithPaths(stored, "$"));
        validator.ValidateValue(body, Json.Options.GetTypeInfo(type), "$", type.IsAssignableTo(typeof(IMergePatch)));
        return validator._errors.Count == 0
            ? null
            : (validator._nullInPatch ? GatewayProblems.NullInPatch : GatewayProblems.Shape).WithErrors(
                validator._errors
            );
    }

    private void ValidateValue(JsonElement value, JsonTypeInfo type, string path, bool isPatch = false)
    {
        switch (type.Kind)
        {
            case JsonTypeInfoKind.Object when value.ValueKind == JsonValueKind.Object:
                ValidateMembers(value, type, path, isPatch);
                break;
            case JsonTypeInfoKind.Object:
                Add(path, "must be an object");
                break;
            case JsonTypeInfoKind.Enumerable when value.ValueKind == JsonValueKind.Array:
                var index = 0;
                foreach (var item in value.EnumerateArray().TakeWhile(_ => _errors.Count < MaxErrors))
                {
                    ValidateElement(item, Json.Options.GetTypeInfo(type.ElementType!), $"{path}[{index++}]");
                }

                break;
            case JsonTypeInfoKind.Enumerable:
                Add(path, "must be an array");
                break;
            default:
                if (ValueValidator.FindError(value, type) is { } error)
                {
                    Add(path, error);
                }

                break;
        }
    }

    private void ValidateElement(JsonElement value, JsonTypeInfo type, string path)
    {
        if (value.ValueKind == JsonValueKind.Null)
        {
            Add(path, "must not be null");
            return;
        }

        ValidateValue(value, type, path);
    }

    private void ValidateMembers(JsonElement value, JsonTypeInfo type, string path, bool isPatch)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        string? unknownFieldError = null;
        foreach (var member in value.EnumerateObject())
        {
            if (!ValueValidator.TryGetValidFieldName(member, out var name))
            {
                Add(path, "has a field whose name is not valid Unicode");
                continue;
            }

            var property = type.Properties.FirstOrDefault(property =>
                property.Name == name && property.Set is not null
            );
            var inner = $"{path}.{(name.Length <= 40 ? name : name[..40] + "…")}";
            if (property is null)
            {
                unknownFieldError ??= UnknownFieldErrorFor(type);
                Add(inner, unknownFieldError);
            }
            else if (!seen.Add(name))
            {
                Add(inner, "must not be repeated");
            }
            else
            {
                ValidateMember(member.Value, property, inner, isPatch);
            }
        }

        foreach (var missing in type.Properties.Where(property => property.IsRequired && !seen.Contains(property.Name)))
        {
            Add($"{path}.{missing.Name}", "is required");
        }
    }

    private static string UnknownFieldErrorFor(JsonTypeInfo type)
    {
        var fields = string.Join(", ", type.Properties.Where(it => it.Set is not null).Select(it => it.Name));
        return fields.Length == 0
            ? "is an unknown field; this object has no fields"
            : $"is an unknown field; the fields are {fields}";
    }

    private void ValidateMember(JsonElement value, JsonPropertyInfo property, string path, bool isPatch)
    {
        if (value.ValueKind == JsonValueKind.Null)
        {
            _nullInPatch |= isPatch;
            if (isPatch || !property.IsSetNullable)
            {
                Add(path, "must not be null");
            }

            return;
        }

        // First, so that a list that is too long is not validated item by item.
        var tooLong = GetCachedAttributes(property)
            .OfType<MaxLengthAttribute>()
            .Select(it => AnnotationRules.FindError(value, property.PropertyType, it))
            .FirstOrDefault();
        if (tooLong is not null)
        {
            Add(path, tooLong);
            return;
        }

        var before = _errors.Count;
        var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
        ValidateValue(value, Json.Options.GetTypeInfo(type), path, type.IsAssignableTo(typeof(IMergePatch)));
        if (_errors.Count == before && before < MaxErrors && !IsUnchangedStoredText(value, path))
        {
            ValidateAgainstAnnotations(value, property, path);
        }
    }

    private void ValidateAgainstAnnotations(JsonElement value, JsonPropertyInfo property, string path)
    {
        foreach (var attribute in GetCachedAttributes(property))
        {
            if (AnnotationRules.FindError(value, property.PropertyType, attribute) is { } error)
            {
                Add(path, error);
            }

            if (attribute is EachAttribute each && value.ValueKind == JsonValueKind.Array)
            {
                var index = 0;
                foreach (var item in value.EnumerateArray())
                {
                    if (
                        AnnotationRules.FindLengthError(
                            item.GetString()!,
                            each.MinimumItemLength,
                            each.MaximumItemLength
                        ) is
                        { } wrong
                    )
                    {
                        Add($"{path}[{index}]", wrong);
                    }

                    index++;
                }
            }
        }
    }

    private bool IsUnchangedStoredText(JsonElement value, string path) =>
        _storedTexts.Count > 0
        && value.ValueKind == JsonValueKind.String
        && _storedTexts.Contains((path, value.GetString()!));

    private static IEnumerable<(string Path, string Text)> StringValuesWithPaths(JsonElement json, string path) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject()
                .SelectMany(it => StringValuesWithPaths(it.Value, $"{path}.{it.Name}")),
            JsonValueKind.Array => json.EnumerateArray()
                .SelectMany((item, index) => StringValuesWithPaths(item, $"{path}[{index}]")),
            JsonValueKind.String => [(path, json.GetString()!)],
            _ => [],
        };

    private static object[] GetCachedAttributes(JsonPropertyInfo property) =>
        property.AttributeProvider is { } provider
            ? attributesOf.GetOrAdd(provider, static it => it.GetCustomAttributes(inherit: true))
            : [];

    private void Add(string path, string error)
    {
        if (_errors.TryGetValue(path, out var there))
        {
            _errors[path] = there.Contains(error) ? there : there.Add(error);
        }
        else if (_errors.Count < MaxErrors)
        {
            _errors[path] = [error];
        }
    }
}
