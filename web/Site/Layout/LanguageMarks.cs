using System.Text.Encodings.Web;
using System.Text.Unicode;
using Microsoft.AspNetCore.Components;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// Marks what people wrote within a sentence of the interface, so that screen readers change their voice.
/// </summary>
internal static class LanguageMarks
{
    private static readonly HtmlEncoder encoder = HtmlEncoder.Create(UnicodeRanges.All);

    /// <summary>Marks a written part that is stored without its language.</summary>
    public static MarkupString MarkGuessedLanguage(
        string? sentence,
        InterfaceWords words,
        params IEnumerable<string?> written
    )
    {
        var part = FindWrittenPart(sentence ?? "", written);
        return MarkLanguageOfUserText(sentence, words.GuessLanguageOf(part), part);
    }

    /// <param name="sentence">The whole sentence, as plain text.</param>
    /// <param name="language">The language of the written part; null if it needs no mark.</param>
    /// <param name="written">What people wrote. The first of these that is in the sentence is marked.</param>
    public static MarkupString MarkLanguageOfUserText(
        string? sentence,
        string? language,
        params IEnumerable<string?> written
    )
    {
        var text = sentence ?? "";
        var part = FindWrittenPart(text, written);
        if (language is null || part is null)
        {
            return new(encoder.Encode(text));
        }

        var start = text.LastIndexOf(part, StringComparison.Ordinal);
        var marked = $"<span lang=\"{encoder.Encode(language)}\">{encoder.Encode(part)}</span>";
        return new(encoder.Encode(text[..start]) + marked + encoder.Encode(text[(start + part.Length)..]));
    }

    private static string? FindWrittenPart(string sentence, IEnumerable<string?> written) =>
        written.FirstOrDefault(it => !string.IsNullOrEmpty(it) && sentence.Contains(it, StringComparison.Ordinal));
}
