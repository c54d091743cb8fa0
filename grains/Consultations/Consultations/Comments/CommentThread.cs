namespace NetworkBackend.Consultations;

/// <summary>Works out whom the next comment in a thread notifies, and for whom its comments wait. Pure.</summary>
/// <param name="Comments">Oldest first; none for a thread that is about to begin.</param>
internal sealed record CommentThread(
    JointResponse Response,
    int Section,
    ThreadSubject? Subject,
    List<CommentRow> Comments
)
{
    /// <summary>The parties with an open amendment in its paragraph.</summary>
    public ImmutableArray<OrganisationId> Suggesters { get; init; } = [];

    public bool IsResolved => Comments is [{ Resolved: not null }, ..];

    public bool IsOpen => !IsResolved && TakesReplies;

    /// <summary>False for a thread about a whole section that is deleted.</summary>
    public bool TakesReplies => Comments is [var first, ..] && Response.TakesCommentsIn(Section, first.Id);

    public IEnumerable<OrganisationId> Authors => Comments.Select(it => it.Author).OfType<OrganisationId>();

    private ThreadFacts Facts => Response.Threads;

    private IEnumerable<OrganisationId> PartiesToSubject =>
        Subject switch
        {
            { Addressee: { } addressee } => [addressee],
            { Amendment: not null, Author: { } author } => [author],
            { Amendment: null, Paragraph: not null } => Suggesters,
            _ => [],
        };

    public static CommentThread Of(JointResponse response, List<CommentRow> comments) =>
        new(response, comments[0].Section, response.Threads.SubjectOf(comments[0].Id), comments);

    /// <summary>The section's writers are notified until somebody has answered the thread's first author.</summary>
    public ImmutableArray<OrganisationId> RecipientsOfNext(OrganisationId? author)
    {
        if (Subject is { IsMessage: true })
        {
            return author == Response.Lead ? [] : [Response.Lead];
        }

        var isForWriters = Subject is not ({ IsReplyToMessage: true } or { Addressee: not null }) && IsOnlyBy(author);
        var responsible = isForWriters ? Response.PartiesResponsibleFor(Section) : [Response.Lead];
        var concerned = responsible.Concat(PartiesToSubject).Concat(Authors);
        return [.. concerned.Distinct().Where(it => it != author && Response.Parties.Contains(it))];
    }

    /// <summary>The parties for which each comment waits, by its number.</summary>
    public ILookup<int, OrganisationId> FindAwaitedParties()
    {
        var addressed = Comments.SelectMany(it => Facts.RecipientsOf(it.Id));
        var parties = Response.PartiesResponsibleFor(Section).Union(addressed).Union(Authors);
        var waits = parties.SelectMany(WaitingFor, (party, comment) => (comment.Id, Party: party));
        return waits.ToLookup(it => it.Id, it => it.Party);
    }

    /// <summary>A party's reply or dismissal ends the wait of all that came before it, as resolving does.</summary>
    public IEnumerable<CommentRow> WaitingFor(OrganisationId party)
    {
        if (!IsOpen || !Response.Parties.Contains(party))
        {
            return [];
        }

        if (Subject is { IsMessage: true })
        {
            return Comments.Where(it => it.Id == Facts.MessageUnreadBy(party));
        }

        var lastHandled = Comments.FindLastIndex(it => it.Author == party || Facts.HasDismissed(party, it.Id));
        var lastReopening = Comments.FindLastIndex(it => Facts.Reopenings.Contains(it.Id));
        var hearsAll = Authors.Contains(party) || IsNewToWriter(party);
        return Comments
            .Skip(Math.Max(lastHandled + 1, lastReopening))
            .Where(it => !Response.RedactedHashes.Contains(it.Stored))
            .Where(it => hearsAll || IsAddressedTo(party, it))
            .Where(it => !IsAnsweredByDecision(party, it));
    }

    private bool IsOnlyBy(OrganisationId? author) => Comments.TrueForAll(it => it.Author == author);

    private bool IsNewToWriter(OrganisationId party) =>
        Subject is null && IsOnlyBy(Comments[0].Author) && Response.IsResponsibleForSection(party, Section);

    private bool IsAddressedTo(OrganisationId party, CommentRow comment)
    {
        // An earlier release ended the lead's task at another party's reply, and it must not come back.
        var isForLead = party == Response.Lead && comment.Id > Response.Threads.LastCommentWithSharedMail;
        return isForLead || Facts.RecipientsOf(comment.Id).Contains(party);
    }

    /// <summary>Deciding an amendment answers its author, and nobody else.</summary>
    private bool IsAnsweredByDecision(OrganisationId party, CommentRow comment)
    {
        if (Subject is not { Amendment: { } amendment } || comment.Author != Subject.Author)
        {
            return false;
        }

        var precedesDecision = comment.Id <= Facts.LastCommentAtDecision.GetValueOrDefault(amendment);
        return precedesDecision && Response.IsResponsibleForSection(party, Section);
    }
}
