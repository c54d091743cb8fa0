namespace NetworkBackend.Consultations;

/// <summary>The parties' comments on a response, and their replies to its draft.</summary>
internal sealed partial class ConsultationGrain : IConsultationFeedback
{
    public Task<Outcome<ResponseView>> SetReplyDate(
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    ) => Execute(command, it => FeedbackFor(it, command).SetReplyDate(replyDate.Day), BuildResponseView, cancellation);

    public Task<Outcome<ResponseView>> ReplyNothingToAdd(
        Command command,
        NothingToAdd reply,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => FeedbackFor(it, command).ReplyNothingToAdd(reply.Party, reply.ReadVersion),
            BuildResponseView,
            cancellation
        );

    public async Task<Outcome<CommentView>> AddComment(
        Command command,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var text = ResponseTexts.NormaliseTextForStorage(comment.Text);
        if (!text.Succeeded)
        {
            return text.Refusal;
        }

        var audience = await ThreadsOf(Committed).FindAudience(command.By, comment, cancellation);
        return await Execute(
            command,
            it => CommentsFor(it, command).AddCommentForAudience(comment, text.Value, audience),
            (it, _, _) => ThreadsOf(it.State).ReadComment(it.State.Response.CommentCount, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation)
    {
        var thread = await ThreadsOf(Committed).FindThread(comment, cancellation);
        return await Execute(
            command,
            it => CommentsFor(it, command).Resolve(comment, thread, lastRecipients: []),
            (it, _, _) => ThreadsOf(it.State).ReadComment(comment, cancellation),
            cancellation
        );
    }

    public Task<Outcome<CommentView>> DismissComment(
        Command command,
        CommentDismissal dismissal,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => CommentsFor(it, command).Dismiss(dismissal),
            (it, _, _) => ThreadsOf(it.State).ReadComment(dismissal.Comment, cancellation),
            cancellation
        );

    public async Task<Outcome<CommentPreview>> PreviewComment(
        Caller by,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var threads = ThreadsOf(consultation);
        var thread = await threads.FindThreadFor(by, comment, cancellation);
        return await thread.Then(it => threads.Preview(by, it, cancellation));
    }

    public async Task<Outcome<DiscussionView>> GetDiscussion(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await ThreadsOf(consultation).ReadDiscussion(by, Clock.Now(), cancellation);
    }

    public async Task<Outcome<ImmutableArray<CommentView>>> ListComments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, section) is { } refusal
            ? refusal
            : await ThreadsOf(consultation).ListComments(section, after, limit, cancellation);
    }

    private FeedbackDecisions FeedbackFor(Consultation state, Command command) => new(state, command.By, Clock.Now());

    private CommentDecisions CommentsFor(Consultation state, Command command) => new(state, command.By, Clock.Now());

    private ThreadReader ThreadsOf(Consultation state) => new(readModel, texts, reviews, Id, state);
}
