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

    /// <summary>Adds a comment to a section, optionally as a reply in a thread.</summary>
    [Alias("add-comment")]
    Task<Outcome<CommentView>> AddComment(Command command, NewComment comment, CancellationToken cancellation);

    /// <summary>Resolves a comment thread.</summary>
    [Alias("resolve-thread")]
    Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation);

    /// <summary>Returns a section's comments after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("comments")]
    Task<Outcome<ImmutableArray<CommentView>>> Comments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    );
}
