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
            it => FeedbackFor(it, command).ReplyNothingToAdd(reply.Party),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<CommentView>> AddComment(Command command, NewComment comment, CancellationToken cancellation)
    {
        if (comment is { ResolvesThread: true, Thread: { } thread })
        {
            return CommentAndResolveThread(command, comment, thread, cancellation);
        }

        return RecordComment(
            command,
            comment.Text,
            (state, storedText) =>
                state.AddComment(
                    WorkContextFor(state, command),
                    comment.Section,
                    comment.Thread,
                    comment.Text,
                    storedText
                ),
            cancellation
        );
    }

    public async Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation)
    {
        var authors = await discussion.AuthorsOfThread(Id, comment, cancellation);
        var outcome = await Record(
            command,
            it => it.Response.ResolveThread(WorkContextFor(it, command) with { DiscussionAuthors = authors }, comment),
            cancellation
        );
        return await CommentViewOf(outcome, _ => comment, cancellation);
    }

    public async Task<Outcome<ImmutableArray<CommentView>>> Comments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(section);
        return refusal is not null ? refusal : await discussion.ListComments(Id, section, after, limit, cancellation);
    }

    private FeedbackDecisions FeedbackFor(Consultation state, Command command) => new(state, command.By, Clock.Now());

    private async Task<Outcome<CommentView>> RecordComment(
        Command command,
        string text,
        Func<Consultation, StoredText, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, refusal) = ResponseTexts.NormaliseTextForStorage(text);
        if (refusal is not null)
        {
            return refusal;
        }

        var outcome = await Record(
            command,
            it => decide(it, storedTexts[0]),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
        return await CommentViewOf(outcome, it => it.Response.Comments, cancellation);
    }

    private Task<Outcome<CommentView>> CommentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) =>
        outcome.Then(async current =>
        {
            var id = selectId(current.State);
            var section = await discussion.SectionOfComment(Id, id, cancellation);
            return (await discussion.ListComments(Id, section!.Value, id - 1, 1, cancellation)).Single();
        });

    private async Task<Outcome<CommentView>> CommentAndResolveThread(
        Command command,
        NewComment comment,
        int thread,
        CancellationToken cancellation
    )
    {
        var authors = await discussion.AuthorsOfThread(Id, thread, cancellation);
        return await RecordComment(command, comment.Text, Decide, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state, StoredText storedText)
        {
            var context = WorkContextFor(state, command) with { DiscussionAuthors = authors };
            return state.CommentAndResolveThread(context, comment.Section, thread, comment.Text, storedText);
        }
    }
}
