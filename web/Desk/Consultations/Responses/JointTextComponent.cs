using NetworkBackend.Consultations;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Outlines;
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

    protected bool HasSuggestionsToDecide => Model.HasSuggestionsToDecide;

    /// <summary>A party that is asked again reads the changes in its form. Others have the form below the text.</summary>
    protected bool FollowsOwnAnswerForm =>
        Response.CallerLeads && IsOwnAnswerMissing && OwnVerdict is { LapsedSections.IsEmpty: true };

    private protected LetterOutline Outline => Model.Outline;

    protected bool HasGeneralComments =>
        MayDiscuss || Outline.Earlier.Any() || Outline.Cards.Exists(it => it.Paragraph is null);

    protected bool OffersMessage =>
        Model.Discussion.CanWriteToAll && Response is { Centres.Length: > 1, Sections.IsEmpty: false };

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

    protected bool IsInFocus(DiscussionCard card) =>
        card.Id == (Outline.ConfirmationCard ?? Outline.Waiting.FirstOrDefault())?.Id
        || card.HasId(Model.Focus.Commenting ?? Model.Focus.Rewording);

    /// <summary>True if a form has come back, or has unsaved text. It then has to be on the page.</summary>
    protected bool HasTypedText(string action, string autosaveName)
    {
        var key = $"{action}#{autosaveName}";
        var forms = At.UnsavedFormTexts;
        return forms.SubmittedOrigin?.FormKey == key || forms.TextsNotInBin.Any(it => it.Of.Form == key);
    }

    /// <summary>The parties that have yet to reply to the organisation's own comments, or to any if it leads.</summary>
    protected ImmutableArray<OrganisationId> FindAwaitedParties(IEnumerable<ThreadView> threads)
    {
        var comments = threads.Where(it => it.CanReply).SelectMany(it => it.Comments);
        var own = comments.Where(it => Response.CallerLeads || it.Organisation == At.Organisation);
        return [.. own.SelectMany(it => it.WaitsFor).Distinct().Where(it => it != At.Organisation)];
    }

    /// <summary>True if the reader can resolve a thread for all, or end its wait for the organisation.</summary>
    protected bool MayEndThread(ThreadView thread)
    {
        var isWaiting = At.MayEdit && thread.Comments.Any(it => it.WaitsFor.Contains(Model.Reader));
        return !thread.Comments[0].IsToAll && (thread.IsCallersToResolve || isWaiting);
    }

    protected string QuotedSectionTitles(IEnumerable<int> numbers) =>
        string.Join(
            ", ",
            Response.Sections.IntersectBy(numbers, it => it.Number).Select(it => Words.InQuotationMarks(it.Title))
        );

    protected string DescribeVerdict(VerdictView verdict) =>
        verdict switch
        {
            { HasAnswered: false } => Words.HasNotAnswered,
            _ => At.Site.Words.DisplayName(verdict.Verdict, !verdict.Except.IsEmpty, Response.PrintsAbstentionAsNo),
        };
}
