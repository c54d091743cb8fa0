using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>Validates a single text, number or boolean.</summary>
internal static class ValueValidator
{
    private static readonly Dictionary<Type, string> typeErrors = new()
    {
        [typeof(string)] = "must be a string",
        [typeof(int)] = "must be a whole number",
        [typeof(long)] = "must be a whole number",
        [typeof(bool)] = "must be true or false",
        [typeof(DateOnly)] = "must be a date, e.g. 2026-05-17",
        [typeof(DateTimeOffset)] = "must be a time with its offset, e.g. 2026-05-17T12:00:00Z",
    };

    private const string NotUnicode = "is not valid Unicode: it has an unpaired surrogate";

    /// <summary>The error, or null.</summary>
    public static string? FindError(JsonElement value, JsonTypeInfo type)
    {
        var wanted = type.Type;
        if (value.ValueKind == JsonValueKind.String)
        {
            if (!TryGetValidUnicodeText(value, out var text))
            {
                return NotUnicode;
            }

            if (text.Contains('\0', StringComparison.Ordinal))
            {
                return "must not contain the NUL character";
            }

            if (wanted.IsEnum)
            {
                return EnumNames.ApiNamesOf(wanted).Contains(text, StringComparer.Ordinal)
                    ? null
                    : $"must be one of {string.Join(", ", EnumNames.ApiNamesOf(wanted))}";
            }

            if (wanted == typeof(DateTimeOffset) && !HasUtcOffset(text))
            {
                return WrongTypeMessageFor(wanted);
            }
        }

        // What an endpoint validates itself, such as the rows of a list, is read before that for the request's
        // fingerprint.
        if (wanted == typeof(JsonElement) && !IsValidUnicode(value))
        {
            return NotUnicode;
        }

        try
        {
            value.Deserialize(type);
            return null;
        }
        catch (Exception failure) when (failure is JsonException or FormatException or InvalidOperationException)
        {
            return WrongTypeMessageFor(wanted);
        }
    }

    /// <summary>The name of a field, if it is valid text.</summary>
    public static bool TryGetValidFieldName(JsonProperty member, [NotNullWhen(true)] out string? name)
    {
        try
        {
            name = member.Name;
            return !name.Contains('\0', StringComparison.Ordinal);
        }
        catch (InvalidOperationException)
        {
            name = null;
            return false;
        }
    }

    private static bool IsValidUnicode(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value
                .EnumerateObject()
                .All(it => TryGetValidFieldName(it, out _) && IsValidUnicode(it.Value)),
            JsonValueKind.Array => value.EnumerateArray().All(IsValidUnicode),
            JsonValueKind.String => TryGetValidUnicodeText(value, out _),
            _ => true,
        };

    private static bool TryGetValidUnicodeText(JsonElement value, [NotNullWhen(true)] out string? text)
    {
        try
        {
            text = value.GetString();
            return text is not null;
        }
        catch (InvalidOperationException)
        {
            // Thrown for a lone surrogate such as \uD800; there is no way to test for it before.
            text = null;
            return false;
        }
    }

    private static bool HasUtcOffset(string text) =>
        text.EndsWith('Z') || (text.Length > 6 && text[^3] == ':' && text[^6] is '+' or '-');

    private static string WrongTypeMessageFor(Type type)
    {
        if (typeErrors.TryGetValue(type, out var error))
        {
            return error;
        }

        if (type.IsEnum)
        {
            return $"must be one of {string.Join(", ", EnumNames.ApiNamesOf(type))}";
        }

        if (type.GetCustomAttribute<VocabularyAttribute>() is { } vocabulary)
        {
            return $"must be one of {string.Join(", ", vocabulary.AllowedValues)}";
        }

        return IdFormats.Of(type) is { } form ? $"must be an id: {form.Description}" : "has the wrong format";
    }
}
