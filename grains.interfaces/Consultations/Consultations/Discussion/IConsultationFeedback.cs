namespace NetworkBackend.Consultations;

/// <summary>The parties' comments on a response, and their replies to its draft.</summary>
[Alias("consultation-feedback")]
public interface IConsultationFeedback : IGrainWithStringKey
{
    /// <summary>Sets or removes the reply date of a text without automatic stops. For the lead. Idempotent.</summary>
    [Alias("set-reply-date")]
    Task<Outcome<ResponseView>> SetReplyDate(Command command, ReplyDate replyDate, CancellationToken cancellation);

    /// <summary>Ends a party's task to read the draft. For its editors. Idempotent.</summary>
    [Alias("reply-nothing-to-add")]
    Task<Outcome<ResponseView>> ReplyNothingToAdd(Command command, NothingToAdd reply, CancellationToken cancellation);

    /// <summary>Begins a thread, replies to one, or sends the lead's message to all.</summary>
    [Alias("add-comment")]
    Task<Outcome<CommentView>> AddComment(Command command, NewComment comment, CancellationToken cancellation);

    /// <summary>Resolves a comment thread.</summary>
    [Alias("resolve-thread")]
    Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation);

    /// <summary>Says that a comment needs no reply from a party. For its editors. Idempotent.</summary>
    [Alias("dismiss-comment")]
    Task<Outcome<CommentView>> DismissComment(
        Command command,
        CommentDismissal dismissal,
        CancellationToken cancellation
    );

    /// <summary>Returns the place and the recipients that a comment would have. Its text is ignored.</summary>
    [Alias("preview-comment")]
    Task<Outcome<CommentPreview>> PreviewComment(Caller by, NewComment comment, CancellationToken cancellation);

    /// <summary>Returns the amendments and the threads, each with its place in the current text.</summary>
    [Alias("get-discussion")]
    Task<Outcome<DiscussionView>> GetDiscussion(Caller by, CancellationToken cancellation);

    /// <summary>Returns a section's comments after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("comments")]
    Task<Outcome<ImmutableArray<CommentView>>> ListComments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    );
}
