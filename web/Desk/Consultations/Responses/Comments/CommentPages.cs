using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Words;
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
        var grain = grains.Consultation(id);
        if (comment.ResolvesThread && await HasUnseenReply(request, grain, comment, cancellation))
        {
            return await page.Show(request.WithError(request.Context.Words.ThreadHasNewReply), cancellation);
        }

        var outcome = await SendCommand(request, grain, comment, cancellation);
        if (!outcome.Succeeded)
        {
            return await page.Show(request.WithError(outcome.Refusal), cancellation);
        }

        var saved = outcome.Value;
        var links = request.Context.Links.Response(id);
        var next = request.ReadLine(PageFocus.NextField);
        var staysAtThread = !request.HasField(PageFocus.NextField) || (next.Length == 0 && comment.ResolvesThread);
        var card = staysAtThread ? ResponseLinks.ThreadId(saved.Thread ?? saved.Id) : next;
        var address = saved.IsToAll ? links.Path : links.ContinueAt(card);
        return DeskResponse.Redirect(address, ChooseMessage(request, comment, saved));
    }

    private static async Task<bool> HasUnseenReply(
        DeskRequest request,
        IConsultationGrain grain,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        if (request.ReadNumber(CommentFields.LastComment) is not { } lastSeen)
        {
            return false;
        }

        var later = await grain.ListComments(request.By, comment.Section, lastSeen, int.MaxValue, cancellation);
        return later.Succeeded
            && later.Value.Any(it => it.Thread == comment.Thread && it.Organisation != request.Organisation);
    }

    private static DeskMessage ChooseMessage(DeskRequest request, NewComment comment, CommentView saved) =>
        comment switch
        {
            { IsToAll: true } => CommentMessages.SentToAll,
            { ResolvesThread: true } => CommentMessages.Resolved,
            _ when !IsDismissal(request, comment) => CommentMessages.Sent,
            _ => saved.IsToAll ? CommentMessages.Dismissed : CommentMessages.EndedForYou,
        };

    /// <summary>Words that were typed are sent as a reply, which ends the wait too.</summary>
    private static bool IsDismissal(DeskRequest request, NewComment comment) =>
        request.PressedButton == DiscussionButtons.Dismiss && comment.Text.Length == 0;

    private static Task<Outcome<CommentView>> SendCommand(
        DeskRequest request,
        IConsultationGrain grain,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var command = request.CreateCommand();
        if (IsDismissal(request, comment))
        {
            CommentDismissal dismissal = new(request.Organisation, request.ReadNumber(CommentFields.LastComment) ?? 0);
            return grain.DismissComment(command, dismissal, cancellation);
        }

        return comment is { ResolvesThread: true, Text: "", Thread: { } thread }
            ? grain.ResolveThread(command, thread, cancellation)
            : grain.AddComment(command, comment, cancellation);
    }
}
