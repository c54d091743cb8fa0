using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>
/// A cancellation, postponement or undoing that staff have begun. It lasts through questions, refusals and conflicts,
/// until they finish it or say that they only want to save.
/// </summary>
internal static class PendingStep
{
    /// <summary>The hidden fields with its button, and with a reason that is not to be published yet.</summary>
    public const string Name = "pabegynt",
        DraftReason = "grunn-utkast";

    /// <summary>The request as staff mean it.</summary>
    public static DeskRequest ResolveIntendedButton(DeskRequest request)
    {
        if (request.PressedButton == ActivityButtons.OnlySave)
        {
            return request.WithFields(("knapp", DeskButtons.Save), (Name, default), (DraftReason, default));
        }

        // Enter in a field presses the button that saves.
        var step = request.ReadText(Name);
        var isPending = step is ActivityButtons.Cancel or ActivityButtons.Postpone or ActivityButtons.Resume;
        if (isPending && request.PressedButton is "" or DeskButtons.Save)
        {
            return request.WithFields(("knapp", step));
        }

        // All other texts were checked before the preview, so it is the reason that staff want to correct.
        if (request.HasField(PersonalDataQuestion.Correct) && request.HasField(ChangeQuestion.Answer))
        {
            return WithoutPreviewAnswers(request).WithFields((DraftReason, request.ReadText("grunn")));
        }

        return request;
    }

    /// <summary>The request without what the preview asks for.</summary>
    public static DeskRequest WithoutPreviewAnswers(DeskRequest request) =>
        request.WithFields(
            ("grunn", default),
            (DraftReason, default),
            (ChangeQuestion.Answer, default),
            (PersonalDataQuestion.Correct, default)
        );

    /// <summary>The reason that staff have typed so far; null for none.</summary>
    public static string? TypedReason(DeskContext at) =>
        at.SubmittedFields["grunn"]
            .Concat(at.SubmittedFields[DraftReason])
            .FirstOrDefault(it => !string.IsNullOrWhiteSpace(it));
}
