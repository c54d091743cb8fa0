using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Web.Desk.Activities;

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
    public static DeskRequest Continue(DeskRequest request)
    {
        if (request.Button == ActivityButtons.OnlySave)
        {
            return request.WithFields(("knapp", DeskButtons.Save), (Name, default), (DraftReason, default));
        }

        // Enter in a field presses the button that saves.
        var step = request.Text(Name);
        var isPending = step is ActivityButtons.Cancel or ActivityButtons.Postpone or ActivityButtons.Resume;
        if (isPending && request.Button is "" or DeskButtons.Save)
        {
            return request.WithFields(("knapp", step));
        }

        // All other texts were checked before the preview, so it is the reason that staff want to correct.
        if (request.Has(PersonalDataQuestion.Correct) && request.Has(ChangeQuestion.Answer))
        {
            return Unanswered(request).WithFields((DraftReason, request.Text("grunn")));
        }

        return request;
    }

    /// <summary>The request without what the preview asks for.</summary>
    public static DeskRequest Unanswered(DeskRequest request) =>
        request.WithFields(
            ("grunn", default),
            (DraftReason, default),
            (ChangeQuestion.Answer, default),
            (PersonalDataQuestion.Correct, default)
        );

    /// <summary>The reason that staff have typed so far; null for none.</summary>
    public static string? ReasonIn(DeskContext at) =>
        at.Form["grunn"].Concat(at.Form[DraftReason]).FirstOrDefault(it => !string.IsNullOrWhiteSpace(it));
}
