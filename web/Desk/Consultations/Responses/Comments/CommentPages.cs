using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Responses.Outlines;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Comments;

/// <summary>Comments on a joint text, and the lead's messages.</summary>
internal sealed class CommentPages(IGrainFactory grains, JointTextPage page) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "comment",
                "POST",
                ResponseLinks.Route.Comment("{del}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(SubmitCommentForm)
            )
            {
                AllowedButtonValues =
                [
                    DiscussionButtons.Resolve,
                    DiscussionButtons.Dismiss,
                    DiscussionButtons.WriteToAll,
                ],
            },
        ];

    private async Task<DeskResponse> SubmitCommentForm(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var comment = CommentFields.ReadComment(request);
        var outcome = await SendCommand(request, grains.Consultation(id), comment, cancellation);
        if (!outcome.Succeeded)
        {
            return await page.Show(request.WithError(outcome.Refusal), cancellation);
        }

        var saved = outcome.Value;
        var links = request.Context.Links.Response(id);
        var card = request.HasField(PageFocus.NextField)
            ? request.ReadLine(PageFocus.NextField)
            : ResponseLinks.ThreadId(saved.Thread ?? saved.Id);
        var address = saved.IsToAll ? links.Path : links.ContinueAt(card);
        var keepsTypedText = request.PressedButton == DiscussionButtons.Dismiss && comment.Text.Length > 0;
        return DeskResponse.Redirect(address, CommentMessages.ForButton(request.PressedButton)) with
        {
            ClearsUnsavedText = !keepsTypedText,
        };
    }

    private static Task<Outcome<CommentView>> SendCommand(
        DeskRequest request,
        IConsultationGrain grain,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var command = request.CreateCommand();
        if (request.PressedButton == DiscussionButtons.Dismiss)
        {
            CommentDismissal dismissal = new(request.Organisation, request.ReadNumber(CommentFields.LastComment) ?? 0);
            return grain.DismissComment(command, dismissal, cancellation);
        }

        return comment is { ResolvesThread: true, Text: "", Thread: { } thread }
            ? grain.ResolveThread(command, thread, cancellation)
            : grain.AddComment(command, comment, cancellation);
    }
}
