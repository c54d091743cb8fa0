namespace NetworkBackend.Consultations;

/// <summary>A comment, or an edit, that waits for an organisation's answer.</summary>
/// <param name="Author">Null for the operator.</param>
/// <param name="Number">
/// The version of its first event, which gets it an e-mail of its own. Those from before 0.12.0 have none, and share
/// the e-mail that was sent then.
/// </param>
internal sealed record WaitingContribution(int Section, OrganisationId? Author, int? Number)
{
    /// <summary>
    /// True for a comment, which neither hides another task nor ends with the deadline. Those from before 0.13.0 do
    /// both, so that the upgrade creates no task.
    /// </summary>
    public bool IsIndependent { get; init; }
}

/// <summary>Who has proposed and commented on what. It reads no texts, so that lists of tasks stay cheap.</summary>
internal sealed class Contributions
{
    private readonly JointResponse _response;
    private readonly List<CommentThread> _threads;
    private readonly ImmutableArray<AmendmentRow> _amendments;

    private Contributions(JointResponse response, List<CommentThread> threads, ImmutableArray<AmendmentRow> amendments)
    {
        _response = response;
        _threads = threads;
        _amendments = amendments;
    }

    public static async Task<Contributions> Read(
        IReadModel readModel,
        ConsultationId id,
        JointResponse response,
        CancellationToken cancellation
    )
    {
        var threads = await CommentRow.ReadThreads(readModel, id, response, (1, response.CommentCount), cancellation);
        if (response.Amendments.Count == 0)
        {
            return new(response, threads, []);
        }

        var amendments = await readModel.Query(
            $"""
            SELECT a.id AS id, j.organisation AS organisation, j.version AS version
            FROM response_amendment a JOIN journal j ON j.position = a.seq
            WHERE a.consultation = {id.Value} AND a.id <= {(long)response.Amendments.Count}
            """,
            row => new AmendmentRow(
                (int)row.Long("id"),
                row.IdOrNull<OrganisationId>("organisation"),
                (int)row.Long("version")
            ),
            cancellation
        );
        return new(response, threads, amendments);
    }

    /// <summary>How a party has replied to the current draft.</summary>
    public FeedbackReply ReplyOf(OrganisationId party)
    {
        var round = _response.ReplyRound;
        var hasSuggested = _amendments.Any(it => it.Author == party && it.Id > round.EarlierAmendments);
        var comments = _threads.SelectMany(it => it.Comments);
        if (hasSuggested || comments.Any(it => it.Author == party && it.Id > round.EarlierComments))
        {
            return FeedbackReply.GaveFeedback;
        }

        return round.PartiesWithNothingToAdd.Contains(party) ? FeedbackReply.NothingToAdd : FeedbackReply.Pending;
    }

    /// <summary>What waits for a party's answer, oldest first. A message needs none.</summary>
    public ImmutableArray<WaitingContribution> WaitingFor(OrganisationId party)
    {
        var amendments = _amendments.ToDictionary(it => it.Id);
        var edits =
            from open in _response.Amendments.Open
            where _response.IsCurrentSection(open.Section)
            let first = amendments[open.FirstOfEdit ?? open.Id]
            where first.Author != party && _response.IsResponsibleForSection(party, open.Section)
            select new WaitingContribution(open.Section, first.Author, open.FirstOfEdit is null ? null : first.Version);
        var comments = _threads
            .Where(it => it.Subject is not { IsMessage: true })
            .SelectMany(it => it.WaitingFor(party));
        return [.. edits.Union(comments.Select(ToContribution)).OrderBy(it => it.Number)];
    }

    private WaitingContribution ToContribution(CommentRow comment)
    {
        var hasOwnMail = comment.Id > _response.Threads.LastCommentWithSharedMail;
        return new(comment.Section, comment.Author, hasOwnMail ? comment.Version : null)
        {
            IsIndependent = comment.Id > _response.Threads.LastCommentWithoutRecipients,
        };
    }

    private sealed record AmendmentRow(int Id, OrganisationId? Author, int Version);
}
