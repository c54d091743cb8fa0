using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>Checks a value of the right type against an annotation of its request record.</summary>
internal static class AnnotationRules
{
    public static string? Error(JsonElement value, Type type, object attribute) =>
        attribute switch
        {
            MaxLengthAttribute most when value.ValueKind == JsonValueKind.Array => value.GetArrayLength() > most.Length
                ? $"must have at most {most.Length} elements"
                : null,
            MinLengthAttribute least when value.ValueKind == JsonValueKind.Array => value.GetArrayLength()
            < least.Length
                ? $"must have at least {least.Length} elements"
                : null,
            StringLengthAttribute length when value.ValueKind == JsonValueKind.String => LengthError(
                value.GetString()!,
                length.MinimumLength,
                length.MaximumLength
            ),
            RangeAttribute range when value.ValueKind == JsonValueKind.Number => IsWithin(range, value.GetDouble())
                ? null
                : $"must be from {range.Minimum} to {range.Maximum}",
            DistinctAttribute when value.ValueKind == JsonValueKind.Array => Repeats(value)
                ? "must not repeat an element"
                : null,
            RegularExpressionAttribute pattern when value.ValueKind == JsonValueKind.String => Fits(
                value.GetString()!,
                pattern
            )
                ? null
                : pattern.ErrorMessage
                    ?? (pattern is TimeInNorwayAttribute ? pattern.FormatErrorMessage("") : "has the wrong format"),
            OneOfAttribute words when value.ValueKind == JsonValueKind.String => words.IsValid(value.GetString())
                ? null
                : words.FormatErrorMessage(type.Name),
            _ => null,
        };

    /// <summary>Compares by value, for all numeric types.</summary>
    private static bool IsWithin(RangeAttribute range, double number) =>
        number >= Convert.ToDouble(range.Minimum, CultureInfo.InvariantCulture)
        && number <= Convert.ToDouble(range.Maximum, CultureInfo.InvariantCulture);

    public static string? LengthError(string text, int shortest, int longest) =>
        text.Length < shortest ? $"must have at least {shortest} characters"
        : text.Length > longest ? $"must have at most {longest} characters"
        : shortest > 0 && string.IsNullOrWhiteSpace(text) ? "must not be blank"
        : null;

    private static bool Repeats(JsonElement list)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        return list.EnumerateArray()
            .Any(item => !seen.Add(item.ValueKind == JsonValueKind.String ? item.GetString()! : item.GetRawText()));
    }

    /// <summary>Also applies the pattern to an empty text, which the attribute itself ignores.</summary>
    private static bool Fits(string text, RegularExpressionAttribute pattern) =>
        text.Length == 0 ? Regex.IsMatch(text, pattern.Pattern) : pattern.IsValid(text);
}
