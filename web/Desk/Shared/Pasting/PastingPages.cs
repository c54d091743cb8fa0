using Microsoft.AspNetCore.Http;
using NetworkBackend.Html.Converting;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;

namespace NetworkBackend.Web.Desk.Pasting;

/// <summary>
/// Converts texts between Markdown and HTML, and what people paste from Word, e-mails and web pages. For the desk's own
/// script.
/// </summary>
internal sealed class PastingPages : IDeskSection
{
    private const int MaxPastedLength = 2_000_000;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
        [new("pasteText", "POST", DeskLinks.Routes.ConvertPastedText, Role.Editor, (it, _) => Task.FromResult(ConvertOrDescribePastedText(it)))];

    private static DeskResponse ConvertOrDescribePastedText(DeskRequest request) =>
        request.ReadLine("som") switch
        {
            "bilder" => PlainTextResponse(DescribeOmittedPictures(request)),
            "merknader" => PlainTextResponse(DescribeLosses(request)),
            _ => ConvertText(request),
        };

    private static DeskResponse PlainTextResponse(string text) =>
        new() { PageContent = text, MediaType = "text/plain; charset=utf-8" };

    /// <summary>
    /// Says what the conversion of the field <c>html</c> changes or leaves out. With <c>uformatert</c>, the browser has
    /// kept the plain text, so only the reason for a refusal applies.
    /// </summary>
    private static string DescribeLosses(DeskRequest request)
    {
        var converted = ConvertHtml(request);
        var applies = converted.Markdown is null || !request.HasField("uformatert");
        return applies ? string.Join(' ', converted.Losses.Select(it => request.Context.Words.DescribeLoss(it))) : "";
    }

    private static ConvertedPaste ConvertHtml(DeskRequest request) =>
        ClipboardText.Convert(request.ReadText("html", MaxPastedLength), AllowsFootnotes(request));

    private static bool AllowsFootnotes(DeskRequest request) => request.HasField(EditedTexts.FootnotesField);

    /// <summary>
    /// Says which pictures the conversion of the field <c>html</c> leaves out; nothing if it has none.
    /// </summary>
    private static string DescribeOmittedPictures(DeskRequest request)
    {
        var words = request.Context.Words;
        var names = HtmlPictures.DisplayNamesIn(request.ReadText("html", MaxPastedLength));
        var list = string.Join(
            ", ",
            names.Select(
                (name, index) => name.Length > 0 ? words.InQuotationMarks(name) : $"{words.Picture} {index + 1}"
            )
        );
        return names.Count == 0 ? "" : $"{words.PicturesLeftOut}: {list}.";
    }

    /// <summary>
    /// Converts the field <c>html</c> or <c>tekst</c> to Markdown, or with <c>som=html</c> to HTML for editing. With
    /// any other status, the browser keeps the text without its format.
    /// </summary>
    private static DeskResponse ConvertText(DeskRequest request) =>
        ReadAsMarkdown(request) is { } markdown
            ? PlainTextResponse(
                request.ReadLine("som") == "html"
                    ? EditedTexts.RenderEditableHtml(markdown, AllowsFootnotes(request))
                    : markdown
            )
            : new()
            {
                PageContent = "",
                MediaType = "text/plain",
                StatusCode = StatusCodes.Status422UnprocessableEntity,
            };

    /// <summary>
    /// Without <c>limt</c>, the text is the editor's own, and has to look as it does when it is stored.
    /// </summary>
    private static string? ReadAsMarkdown(DeskRequest request)
    {
        if (!request.SubmittedFields.ContainsKey("tekst"))
        {
            var pasted = ConvertHtml(request).Markdown;
            var replaced = request.ReadText("erstatter", MaxPastedLength);
            return pasted is null ? null : EditedTexts.MatchReplacedText(pasted, replaced, AllowsFootnotes(request));
        }

        var text = request.ReadText("tekst", MaxPastedLength);
        return request.HasField("limt") ? PlainClipboardText.ToMarkdown(text) : text;
    }
}
