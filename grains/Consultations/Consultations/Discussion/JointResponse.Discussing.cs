namespace NetworkBackend.Consultations;

/// <summary>What comments and amendments share: who may take part, and who hears of a decision.</summary>
internal sealed partial record JointResponse
{
    /// <summary>A thread with a subject of its own goes on when its section is deleted.</summary>
    public bool TakesCommentsIn(int section, int? thread) =>
        IsCurrentSection(section) || (CheckSectionExists(section) is null && Threads.SubjectOf(thread) is not null);

    /// <summary>
    /// Why the caller cannot comment or propose amendments. All participants can, while the text can change.
    /// </summary>
    public Refusal? CheckCanDiscuss(ResponseWorkContext work) =>
        (CheckIsPartyEditor(work.By) ?? work.ClosedRefusal) switch
        {
            { } refusal => refusal,
            _ when !IsUnderWay => ConsultationRefusals.NotDiscussed,
            _ => null,
        };

    /// <summary>Null if the caller is the only party among the authors.</summary>
    public DecisionNotice? DecisionNoticeFor(Caller by, IEnumerable<OrganisationId> authors)
    {
        var others = authors.Intersect(Parties).Where(it => it != by.Organisation).ToImmutableArray();
        return others.IsEmpty ? null : new(by.Organisation ?? Lead, others);
    }

    private JointResponse WithDiscussionAfter(ConsultationEvent change)
    {
        var asksNow = ReplyRound.Feedback == FeedbackRequest.Pending && HasText && AreSectionFindingsConfirmed;
        return this with
        {
            Amendments = Amendments.With(change),
            Threads = Threads.With(change, CommentCount),
            ReplyRound = asksNow ? ReplyRound with { Feedback = FeedbackRequest.Made } : ReplyRound,
        };
    }

    private JointResponse WithAuthorsNotified(PartyChangeKind kind, DecisionNotice? notice, int? thread = null)
    {
        if (notice is null)
        {
            return this;
        }

        var number = DecisionNoticeCount + 1;
        var notifiedChanges = notice.To.Select(it => new UnseenChange(it, new(kind, notice.From), number)
        {
            HasUnreadComments = notice.WithUnreadComments?.Contains(it) == true,
            Thread = thread,
        });
        return this with { DecisionNoticeCount = number, UnseenChanges = UnseenChanges.AddRange(notifiedChanges) };
    }

    private JointResponse With(Commented commented) =>
        this with
        {
            CommentCount = commented.Id,
            UnseenChanges = commented.ReopensThread
                ? UnseenChanges.RemoveAll(it => it.Thread == commented.Thread)
                : UnseenChanges,
        };
}
