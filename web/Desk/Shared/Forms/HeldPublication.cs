using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>
/// Keeps a request from publishing what others have saved in a draft since its form was opened. They were promised a
/// draft, and the publisher has not read it.
/// </summary>
internal static class HeldPublication
{
    /// <summary>True if the request has to save the draft instead of publishing it.</summary>
    public static bool IsNeeded(DeskRequest request, Form form)
    {
        var publishesDraft = !form.IsPublic && form.IsPublishRequest?.Invoke(request) == true;
        return publishesDraft && (FormMerge.HasUnseenChanges(request, form) || HasUnseenFiles(request, form));
    }

    /// <summary>Says why nothing was published, before any other error.</summary>
    public static DeskContext WithNotice(DeskContext at)
    {
        var notice = at.Words.SuccessMessageFor(SharedMessages.NotPublished.Key);
        return at.WithError($"{notice} {at.ErrorMessage}".TrimEnd());
    }

    /// <summary>Replaces the message of the redirect that follows saving the draft.</summary>
    public static DeskResponse WithNotice(DeskResponse saved) =>
        saved.RedirectTo is { } address
            ? DeskResponse.Redirect(address.Split(['?', '#'])[0], SharedMessages.NotPublished)
            : saved;

    /// <summary>True if the page has others' changes to check, so that no value may be folded away.</summary>
    public static bool AsksForReview(DeskContext at)
    {
        var notice = at.Words.SuccessMessageFor(SharedMessages.NotPublished.Key)!;
        var hasNotice =
            at.SuccessMessage == notice || at.ErrorMessage?.StartsWith(notice, StringComparison.Ordinal) == true;
        return hasNotice || !at.MergeConflicts.IsEmpty;
    }

    private static bool HasUnseenFiles(DeskRequest request, Form form)
    {
        var shownIds = request.SubmittedFields[FileUploads.Before].ToString().Split(' ');
        return request.HasField(FormMerge.Base) && form.Files.Any(it => !shownIds.Contains(it.Id.Value));
    }
}
