using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Html.Converting;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;

namespace NetworkBackend.Web.Desk.Pasting;

/// <summary>Converts texts between Markdown and HTML, and what people paste from Word, e-mails and web pages. For the desk's own script.</summary>
internal sealed class PastingPages : IDeskSection
{
    private const int Longest = 2_000_000;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
        [new("pasteText", "POST", DeskLinks.Routes.Paste, Role.Editor, (it, _) => Task.FromResult(Answer(it)))];

    private static DeskResponse Answer(DeskRequest request) =>
        request.Line("som") switch
        {
            "bilder" => PlainText(NamePictures(request)),
            "merknader" => PlainText(NameReviewMarks(request)),
            _ => Convert(request),
        };

    private static DeskResponse PlainText(string text) =>
        new() { Page = text, MediaType = "text/plain; charset=utf-8" };

    /// <summary>Says what becomes of comments and tracked changes in the field <c>html</c>; nothing if it has none.</summary>
    private static string NameReviewMarks(DeskRequest request) =>
        ClipboardText.HasReviewMarks(request.Text("html", Longest)) ? request.At.Words.ReviewMarksLeftOut : "";

    /// <summary>Says which pictures the conversion of the field <c>html</c> leaves out; nothing if it has none.</summary>
    private static string NamePictures(DeskRequest request)
    {
        var words = request.At.Words;
        var names = HtmlPictures.DisplayNamesIn(request.Text("html", Longest));
        var list = string.Join(
            ", ",
            names.Select((name, index) => name.Length > 0 ? words.Quote(name) : $"{words.Picture} {index + 1}")
        );
        return names.Count == 0 ? "" : $"{words.PicturesLeftOut}: {list}.";
    }

    /// <summary>
    /// Converts the field <c>html</c> or <c>tekst</c> to Markdown, or with <c>som=html</c> to HTML for editing. With any other status, the browser keeps the
    /// text without its format.
    /// </summary>
    private static DeskResponse Convert(DeskRequest request) =>
        MarkdownIn(request) is { } markdown
            ? PlainText(request.Line("som") == "html" ? EditedTexts.Html(markdown) : markdown)
            : new()
            {
                Page = "",
                MediaType = "text/plain",
                Status = StatusCodes.Status422UnprocessableEntity,
            };

    /// <summary>Without <c>limt</c>, the text is the editor's own, and has to look as it does when it is stored.</summary>
    private static string? MarkdownIn(DeskRequest request)
    {
        if (!request.Form.ContainsKey("tekst"))
        {
            return ClipboardText.ToMarkdown(request.Text("html", Longest));
        }

        var text = request.Text("tekst", Longest);
        return request.Has("limt") ? PlainClipboardText.ToMarkdown(text) : text;
    }
}
