using NetworkBackend.Consultations;

namespace NetworkBackend.Web.Desk.Responses.Outlines;

/// <summary>An open suggestion with its threads, or a thread on its own.</summary>
/// <param name="Id">Its id on the page.</param>
/// <param name="Paragraph">The index of the paragraph under which it stands; null among the general comments.</param>
/// <param name="WaitingCount">How many of its suggestion and comments wait for the reader.</param>
public sealed record DiscussionCard(
    string Id,
    int Section,
    int? Paragraph,
    ReviewedAmendment? Suggestion,
    ImmutableArray<ThreadView> Threads,
    int WaitingCount
)
{
    public bool IsWaiting => WaitingCount > 0;

    public IEnumerable<CommentView> Comments => Threads.SelectMany(it => it.Comments);

    public IEnumerable<OrganisationId> Authors =>
        Comments.Select(it => it.Organisation).Prepend(Suggestion?.Amendment.Organisation).OfType<OrganisationId>();

    /// <summary>True for its own id, and for that of one of its threads.</summary>
    public bool HasId(string? id) =>
        id is not null && (id == Id || Threads.Any(it => ResponseLinks.ThreadId(it.Comments[0].Id) == id));
}
