using System.Globalization;

namespace NetworkBackend.Formats.Prose;

/// <summary>Validates texts of one line, such as titles.</summary>
internal static class OneLine
{
    /// <summary>
    /// True if the text is not blank and has no line breaks or control characters, including those of Unicode.
    /// </summary>
    public static bool IsValid(string text) =>
        !string.IsNullOrWhiteSpace(text)
        && !text.Any(character =>
            char.GetUnicodeCategory(character)
                is UnicodeCategory.Control
                    or UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator
        );
}

/// <summary>Validates URLs.</summary>
internal static class HttpUrl
{
    /// <summary>True for an absolute http or https URL.</summary>
    public static bool IsValid(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps);
}
