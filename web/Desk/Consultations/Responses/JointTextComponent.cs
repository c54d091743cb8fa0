using NetworkBackend.Consultations;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>A part of the page of a joint text that has been begun.</summary>
public abstract class JointTextComponent : DeskPageOf<ManageResponseModel>
{
    protected ResponseView Response => Model.Response!;

    private protected ResponseLinks PagePaths => At.Links.Response(Model.Consultation.Id);

    protected bool MayDiscuss => Response.Allows(ResponseAction.Discuss);

    protected bool IsOpEd => Response.Kind == JointTextKind.OpEd;

    private protected KindWords KindWords => Words.ForKind(Response.Kind);

    protected bool IsUnderWay =>
        Response is { FixedFile: null, State: not (ResponseState.Abandoned or ResponseState.Submitted) };

    /// <summary>The organisation's answer so far; null if it cannot answer now.</summary>
    protected VerdictView? OwnVerdict =>
        Response.Verdicts.FirstOrDefault(it => Response.TakesVerdicts && it.Centre == At.Organisation);

    protected bool IsOwnAnswerMissing => OwnVerdict is { } ownVerdict && !IsVerdictOnCurrentText(ownVerdict);

    /// <summary>Contributors could decide too, but would be offered their own suggestions.</summary>
    protected bool HasSuggestionsToDecide =>
        Response.CallerLeads && Response.Allows(ResponseAction.DecideAmendment) && Model.OpenAmendments.Any();

    /// <summary>A party that is asked again reads the changes in its form. Others have the form below the text.</summary>
    protected bool FollowsOwnAnswerForm =>
        Response.CallerLeads && IsOwnAnswerMissing && OwnVerdict is { LapsedSections.IsEmpty: true };

    /// <summary>In the order of the letter.</summary>
    protected AmendmentView? FirstOpenSuggestion =>
        Response
            .Sections.SelectMany(section =>
                Model.Amendments.Where(it => it.Amendment.Section == section.Number).OrderBy(it => it.Offset)
            )
            .Select(it => it.Amendment)
            .FirstOrDefault(it => it.State == AmendmentState.Open);

    /// <summary>Null if the task to answer opens at a comment.</summary>
    protected AmendmentView? FirstAwaitedSuggestion => FirstAwaitedComment is null ? FirstOpenSuggestion : null;

    /// <summary>Null while there are suggestions to decide, because they come first on the page.</summary>
    protected CommentView? FirstAwaitedComment =>
        HasSuggestionsToDecide ? null : Model.Sections.SelectMany(AwaitedCommentsIn).FirstOrDefault();

    protected bool HasReplyDate => IsUnderWay && Response.ReplyBy is not null;

    protected IEnumerable<ReviewedAmendment> OwnSuggestions =>
        Model.Amendments.Where(it => it.Amendment.Organisation == At.Organisation);

    /// <summary>Null unless the organisation is asked to read a draft.</summary>
    protected FeedbackReply? OwnReply => Response.Feedback.FirstOrDefault(it => it.Party == At.Organisation)?.Reply;

    /// <summary>True for an answer to the text as it reads now.</summary>
    protected static bool IsVerdictOnCurrentText(VerdictView verdict) =>
        verdict is { HasAnswered: true, LapsedSections: [] };

    protected static bool IsSignature(VerdictView verdict) => verdict.Verdict is Verdict.Sign or Verdict.SignExcept;

    /// <summary>The lead first, and then alphabetically, as in the letter.</summary>
    protected IEnumerable<VerdictView> SortedVerdicts =>
        Response
            .Verdicts.OrderByDescending(it => it.Centre == Response.Lead)
            .ThenBy(it => At.Site.NameOf(it.Centre), NorwegianOrder.NameComparer);

    protected bool AwaitsReply(SectionSummary section, CommentView lastOfThread) =>
        Model.SectionNumbersAwaitingReply.Contains(section.Number) && lastOfThread.Organisation != At.Organisation;

    protected string QuotedSectionTitles(IEnumerable<int> numbers) =>
        string.Join(
            ", ",
            Response.Sections.IntersectBy(numbers, it => it.Number).Select(it => Words.InQuotationMarks(it.Title))
        );

    protected string DescribeVerdict(VerdictView verdict) =>
        verdict switch
        {
            { HasAnswered: false } => Words.HasNotAnswered,
            { Verdict: Verdict.None } => Words.HasAnswered,
            _ => At.Site.Words.DisplayName(verdict.Verdict, !verdict.Except.IsEmpty, Response.PrintsAbstentionAsNo),
        };

    /// <summary>The last comments of open threads. Threads in which the organisation has written come first.</summary>
    private IEnumerable<CommentView> AwaitedCommentsIn(DiscussedSection section) =>
        section
            .Comments.GroupBy(it => it.Thread ?? it.Id)
            .Where(thread => thread.First().Resolved is null && AwaitsReply(section.Section, thread.Last()))
            .OrderByDescending(thread => thread.Any(it => it.Organisation == At.Organisation))
            .Select(thread => thread.Last());
}
