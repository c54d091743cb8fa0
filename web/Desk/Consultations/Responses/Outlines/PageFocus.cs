using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Comments;

namespace NetworkBackend.Web.Desk.Responses.Outlines;

/// <summary>Where somebody is at work on the page of a joint text. Cards and threads are named by their ids.</summary>
/// <param name="ContinueAt">The card that follows the last action; null if there is none to confirm.</param>
/// <param name="Commenting">The card or thread whose comment form was asked for.</param>
/// <param name="Rewording">The card whose wording was asked for.</param>
/// <param name="Paragraph">The one paragraph that has a form for a new comment.</param>
public sealed record PageFocus(
    string? ContinueAt = null,
    string? Commenting = null,
    string? Rewording = null,
    ParagraphKey? Paragraph = null
)
{
    public const string ContinueParameter = "videre";
    public const string CommentParameter = "kommenter";
    public const string RewordParameter = "omskriv";

    /// <summary>The hidden field in which a card names the next one that waits.</summary>
    public const string NextField = "neste";

    internal static PageFocus Read(DeskRequest request, ConsultationId id)
    {
        var path = request.Context.Links.Response(id).Path;
        var unsavedForms = request
            .Context.UnsavedFormTexts.TextsNotInBin.Where(it => it.Page == path)
            .Select(it => it.Of.Form);
        string?[] paragraphs =
        [
            request.SubmittedFields[CommentFields.Paragraph],
            request.Query[CommentParameter],
            .. unsavedForms,
        ];
        string? continueAt = request.Query[ContinueParameter];
        return new(
            request.Context.SuccessMessage is null ? null : continueAt,
            request.Query[CommentParameter],
            request.Query[RewordParameter],
            paragraphs.Select(ParagraphKey.FindIn).FirstOrDefault(it => it is not null)
        );
    }
}
