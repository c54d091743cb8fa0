using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>Checks a value of the right type against an annotation of its request record.</summary>
internal static class AnnotationRules
{
    public static string? FindError(JsonElement value, Type type, object attribute) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => FindArrayError(value, attribute),
            JsonValueKind.String => FindStringError(value, type, attribute),
            JsonValueKind.Number when attribute is RangeAttribute range && !IsWithinRange(range, value.GetDouble()) =>
                $"must be from {range.Minimum} to {range.Maximum}",
            _ => null,
        };

    /// <summary>Compares by value, for all numeric types.</summary>
    private static bool IsWithinRange(RangeAttribute range, double number) =>
        number >= Convert.ToDouble(range.Minimum, CultureInfo.InvariantCulture)
        && number <= Convert.ToDouble(range.Maximum, CultureInfo.InvariantCulture);

    public static string? FindLengthError(string text, int minLength, int maxLength)
    {
        if (text.Length < minLength)
        {
            return $"must have at least {minLength} characters";
        }

        if (text.Length > maxLength)
        {
            return $"must have at most {maxLength} characters";
        }

        return minLength > 0 && string.IsNullOrWhiteSpace(text) ? "must not be blank" : null;
    }

    private static string? FindArrayError(JsonElement value, object attribute) =>
        attribute switch
        {
            MaxLengthAttribute max when value.GetArrayLength() > max.Length =>
                $"must have at most {max.Length} elements",
            MinLengthAttribute min when value.GetArrayLength() < min.Length =>
                $"must have at least {min.Length} elements",
            DistinctAttribute when HasDuplicates(value) => "must not repeat an element",
            _ => null,
        };

    private static string? FindStringError(JsonElement value, Type type, object attribute) =>
        attribute switch
        {
            StringLengthAttribute length => FindLengthError(
                value.GetString()!,
                length.MinimumLength,
                length.MaximumLength
            ),
            RegularExpressionAttribute pattern when !MatchesPattern(value.GetString()!, pattern) => ErrorMessageOf(
                pattern
            ),
            OneOfAttribute oneOf when !oneOf.IsValid(value.GetString()) => oneOf.FormatErrorMessage(type.Name),
            _ => null,
        };

    private static string ErrorMessageOf(RegularExpressionAttribute pattern) =>
        pattern.ErrorMessage
        ?? (pattern is TimeInNorwayAttribute ? pattern.FormatErrorMessage("") : "has the wrong format");

    private static bool HasDuplicates(JsonElement list)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        return list.EnumerateArray()
            .Any(item => !seen.Add(item.ValueKind == JsonValueKind.String ? item.GetString()! : item.GetRawText()));
    }

    /// <summary>Also applies the pattern to an empty text, which the attribute itself ignores.</summary>
    private static bool MatchesPattern(string text, RegularExpressionAttribute pattern) =>
        text.Length == 0 ? Regex.IsMatch(text, pattern.Pattern) : pattern.IsValid(text);
}
