namespace NetworkBackend.Consultations;

/// <summary>The parties' comments on a response, and their replies to its draft.</summary>
internal sealed partial class ConsultationGrain : IConsultationFeedback
{
    public Task<Outcome<ResponseView>> SetReplyDate(
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => FeedbackFor(it, command).ChangeReplyDate(replyDate.Day),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> ReplyNothingToAdd(
        Command command,
        NothingToAdd reply,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => FeedbackFor(it, command).ReplyNothingToAdd(reply.Party, reply.ReadVersion),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<CommentView>> AddComment(
        Command command,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, invalid) = ResponseTexts.NormaliseTextForStorage(comment.Text);
        if (invalid is not null)
        {
            return invalid;
        }

        var outcome = comment.IsToAll
            ? await RecordMessage(command, comment, storedTexts[0], cancellation)
            : await RecordComment(command, comment, storedTexts[0], cancellation);
        return await outcome.Then(it => ViewComment(it.State, it.State.Response.CommentCount, cancellation));
    }

    public async Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation)
    {
        var thread = await ThreadsOf(Committed).FindThread(comment, cancellation);
        var outcome = await Record(
            command,
            it => CommentsFor(it, command).Resolve(comment, thread, lastRecipients: []),
            cancellation
        );
        return await outcome.Then(it => ViewComment(it.State, comment, cancellation));
    }

    public async Task<Outcome<CommentView>> DismissComment(
        Command command,
        CommentDismissal dismissal,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, it => CommentsFor(it, command).Dismiss(dismissal), cancellation);
        return await outcome.Then(it => ViewComment(it.State, dismissal.Comment, cancellation));
    }

    public async Task<Outcome<CommentPreview>> PreviewComment(
        Caller by,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var thread = await FindThreadFor(by, comment, cancellation);
        return await thread.Then(it => ThreadsOf(Committed).Preview(by, it, cancellation));
    }

    public async Task<Outcome<DiscussionView>> GetDiscussion(Caller by, CancellationToken cancellation) =>
        CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await ThreadsOf(Committed).ReadDiscussion(by, Clock.Now(), cancellation);

    public async Task<Outcome<ImmutableArray<CommentView>>> ListComments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(section);
        return refusal is not null
            ? refusal
            : await ThreadsOf(Committed).ListComments(section, after, limit, cancellation);
    }

    private FeedbackDecisions FeedbackFor(Consultation state, Command command) => new(state, command.By, Clock.Now());

    private CommentDecisions CommentsFor(Consultation state, Command command) => new(state, command.By, Clock.Now());

    private ThreadReader ThreadsOf(Consultation state) => new(readModel, texts, reviews, Id, state);

    private async Task<Outcome<Versioned<Consultation>>> RecordComment(
        Command command,
        NewComment comment,
        StoredText text,
        CancellationToken cancellation
    )
    {
        var thread = await FindThreadFor(command.By, comment, cancellation);
        return await Record(
            command,
            it => CommentsFor(it, command).AddComment(comment, text, thread),
            ExtrasWithTexts([text]),
            cancellation
        );
    }

    private async Task<Outcome<Versioned<Consultation>>> RecordMessage(
        Command command,
        NewComment message,
        StoredText text,
        CancellationToken cancellation
    )
    {
        var contributions = await Contributions.Read(readModel, Id, Committed.Response, cancellation);
        var replied = Committed.Response.Parties.RemoveAll(it => contributions.ReplyOf(it) == FeedbackReply.Pending);
        return await Record(
            command,
            it => CommentsFor(it, command).WriteToAll(message, text, replied),
            ExtrasWithTexts([text]),
            cancellation
        );
    }

    private async Task<Outcome<CommentThread>> FindThreadFor(
        Caller by,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(comment.Section);
        return refusal ?? await ThreadsOf(Committed).FindThreadFor(by, comment, cancellation);
    }

    private async Task<CommentView> ViewComment(Consultation state, int id, CancellationToken cancellation)
    {
        var section = await discussion.SectionOfComment(Id, id, cancellation);
        var comments = await ThreadsOf(state).ListComments(section!.Value, id - 1, limit: 1, cancellation);
        return comments.Single();
    }
}
