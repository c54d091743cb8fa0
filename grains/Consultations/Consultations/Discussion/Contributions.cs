namespace NetworkBackend.Consultations;

/// <summary>A comment, or an edit, that waits for an organisation's answer.</summary>
/// <param name="Author">Null for the operator.</param>
/// <param name="Number">
/// The version of its first event, which gets it an e-mail of its own. Those from before 0.12.0 have none, and share
/// the e-mail that was sent then.
/// </param>
internal sealed record WaitingContribution(int Section, OrganisationId? Author, int? Number);

/// <summary>Who has proposed and commented on what. It reads no texts, so that lists of tasks stay cheap.</summary>
internal sealed class Contributions
{
    private readonly JointResponse _response;
    private readonly ImmutableArray<Row> _rows;

    private Contributions(JointResponse response, ImmutableArray<Row> rows)
    {
        _response = response;
        _rows = rows;
    }

    public static async Task<Contributions> Read(
        IReadModel readModel,
        ConsultationId id,
        JointResponse response,
        CancellationToken cancellation
    )
    {
        if (response is { Comments: 0, Amendments: 0 })
        {
            return new(response, []);
        }

        var rows = await readModel.Query(
            $"""
            SELECT c.id AS id, c.section AS section, COALESCE(c.thread, c.id) AS thread, c.resolved AS resolved,
              j.organisation AS organisation, j.version AS version
            FROM response_comment c JOIN journal j ON j.position = c.seq
            WHERE c.consultation = {id.Value} AND c.id <= {(long)response.Comments}
            UNION ALL
            SELECT a.id, a.section, NULL, NULL, j.organisation, j.version
            FROM response_amendment a JOIN journal j ON j.position = a.seq
            WHERE a.consultation = {id.Value} AND a.id <= {(long)response.Amendments}
            """,
            row => new Row(
                (int)row.Long("id"),
                (int)row.Long("section"),
                row.LongOrNull("thread"),
                IsResolved: row.TimeOrNull("resolved") is not null,
                row.IdOrNull<OrganisationId>("organisation"),
                (int)row.Long("version")
            ),
            cancellation
        );
        return new(response, [.. rows.OrderBy(it => it.Id)]);
    }

    /// <summary>How a party has replied to the current draft.</summary>
    public FeedbackReply ReplyOf(OrganisationId party)
    {
        if (_rows.Any(it => it.Author == party && IsAboutCurrentDraft(it)))
        {
            return FeedbackReply.GaveFeedback;
        }

        var hasNothingToAdd = _response.Round.PartiesWithNothingToAdd.Contains(party);
        return hasNothingToAdd ? FeedbackReply.NothingToAdd : FeedbackReply.Pending;
    }

    /// <summary>What waits for a party in the current sections, oldest first.</summary>
    public ImmutableArray<WaitingContribution> WaitingFor(OrganisationId party)
    {
        var amendments = _rows.Where(it => it.Thread is null).ToDictionary(it => it.Id);
        var edits =
            from open in _response.OpenAmendments
            let first = amendments[open.FirstOfEdit ?? open.Id]
            where first.Author != party && _response.IsResponsibleForSection(party, open.Section)
            select new WaitingContribution(open.Section, first.Author, open.FirstOfEdit is null ? null : first.Version);
        var threads = _rows.Where(it => it.Thread is not null).GroupBy(it => it.Thread);
        var allContributions = edits.Concat(threads.SelectMany(it => FindUnansweredComments([.. it], party)));
        return
        [
            .. allContributions.Where(it => _response.IsCurrentSection(it.Section)).Distinct().OrderBy(it => it.Number),
        ];
    }

    /// <summary>
    /// A new thread waits for those who answer for its section. A reply waits for the lead, and for everybody else who
    /// has written in the thread.
    /// </summary>
    private IEnumerable<WaitingContribution> FindUnansweredComments(List<Row> thread, OrganisationId party)
    {
        var first = thread[0];
        if (first.IsResolved)
        {
            return [];
        }

        var lastOwn = thread.FindLastIndex(it => it.Author == party);
        var lastShared = _response.Discussion.LastCommentWithSharedMail;
        var later = thread
            .Skip(lastOwn + 1)
            .Select(it => new WaitingContribution(it.Section, it.Author, it.Id > lastShared ? it.Version : null));
        var isNew = thread.TrueForAll(it => it.Author == first.Author);
        if (lastOwn >= 0 || (isNew && _response.IsResponsibleForSection(party, first.Section)))
        {
            return later;
        }

        // An earlier release ended the lead's task at another party's reply, and it must not come back.
        return party == _response.Lead ? later.Where(it => it.Number is not null) : [];
    }

    private bool IsAboutCurrentDraft(Row row) =>
        row.Id > (row.Thread is null ? _response.Round.EarlierAmendments : _response.Round.EarlierComments);

    /// <param name="Thread">The first comment of a comment's thread; null for an amendment.</param>
    private sealed record Row(int Id, int Section, long? Thread, bool IsResolved, OrganisationId? Author, int Version);
}
