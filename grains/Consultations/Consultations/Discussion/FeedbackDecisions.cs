using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>Decides the reply date, a party's reply to a draft, and what an author does with an amendment.</summary>
internal sealed class FeedbackDecisions(Consultation jointText, Caller by, DateTimeOffset now)
{
    private const int MaxYearsAhead = 100;

    private JointResponse Response => jointText.Response;

    private bool IsDraftWithoutRequest =>
        Response is { State: ResponseState.Drafting, WaitsForReview: true, ReplyRound.Feedback: FeedbackRequest.None };

    /// <summary>Follows the step that asks the parties, so they have been told no other date.</summary>
    public Decision<ConsultationEvent> SetFirstReplyDate(DateOnly? day)
    {
        if (day is null || day == Response.ReplyRound.ReplyBy)
        {
            return Decision.AlreadySo;
        }

        if (CheckIsComingDay(day) is { } refusal)
        {
            return refusal;
        }

        return new ReplyDateSet(day, now, IsEarlier: false);
    }

    /// <summary>Completes a request to sign. One that finds the signing begun changes the date.</summary>
    public Decision<ConsultationEvent> SetReplyDateAfter(ImmutableArray<ConsultationEvent> events, DateOnly? day)
    {
        if (events.Any(it => it is SigningBegun))
        {
            return new FeedbackDecisions(jointText.With(events), by, now).SetFirstReplyDate(day);
        }

        return day is not null && Response.AcceptsVerdicts ? ChangeReplyDate(day) : Decision.AlreadySo;
    }

    public Decision<ConsultationEvent> ChangeReplyDate(DateOnly? day)
    {
        if (CheckCanSetReplyDate() is { } refusal)
        {
            return refusal;
        }

        var requestsFeedback = day is not null && IsDraftWithoutRequest;
        if (day == Response.ReplyRound.ReplyBy && !requestsFeedback)
        {
            return Decision.AlreadySo;
        }

        if (CheckIsComingDay(day) is { } invalid)
        {
            return invalid;
        }

        ReplyDateSet set = new(day, now, IsEarlier: false) { RequestsFeedback = requestsFeedback };
        var haveBeenAsked =
            Response.AsksForFeedback || Response.AcceptsVerdicts || Response.CurrentSections.Any(it => it.Bytes == 0);
        return set with { IsEarlier = haveBeenAsked && jointText.With(set).AnswersDueAt < jointText.AnswersDueAt };
    }

    public Refusal? CheckCanSetReplyDate() =>
        (Response.CheckIsLead(by) ?? jointText.CheckOpenForWork(by, now)) switch
        {
            { } refusal => refusal,
            _ when !Response.IsUnderWay => ConsultationRefusals.NotUnderWay,
            _ => null,
        };

    public Decision<ConsultationEvent> ReplyNothingToAdd(OrganisationId party, long? readVersion = null) =>
        Response.CheckCanDiscuss(jointText.WorkContextFor(by, now)) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(party) => ConsultationRefusals.NotYourReply,
            _ when !Response.Parties.Contains(party) => ConsultationRefusals.NotAParty,
            _ when !Response.AsksForFeedback || party == Response.Lead => ConsultationRefusals.NoFeedbackAsked,
            _ when Response.ReplyRound.PartiesWithNothingToAdd.Contains(party) => Decision.AlreadySo,
            _ => new RepliedNothingToAdd(party) { ReadVersion = readVersion },
        };

    /// <param name="amendment">Null if there is none with the requested number.</param>
    /// <param name="storedText">The normalised explanation.</param>
    public Decision<ConsultationEvent> ExplainAmendment(
        AmendmentView? amendment,
        AmendmentExplanation request,
        StoredText storedText
    ) =>
        (CheckAuthorCanChange(amendment) ?? AmendmentExplanationFields.All.Check(request)) switch
        {
            { } refusal => refusal,
            _ when storedText.Body.Trim() == (amendment!.Explanation ?? "") => Decision.AlreadySo,
            _ => new AmendmentExplained(request.Amendment, storedText.Hash),
        };

    /// <param name="amendment">Null if there is none with the requested number.</param>
    public Decision<ConsultationEvent> WithdrawAmendment(AmendmentView? amendment)
    {
        if (CheckIsAuthor(amendment) is null && Response.Discussion.Withdrawn.Contains(amendment!.Id))
        {
            return Decision.AlreadySo;
        }

        return CheckAuthorCanChange(amendment) is { } refusal ? refusal : new AmendmentWithdrawn(amendment!.Id);
    }

    public Refusal? CheckAuthorCanChange(AmendmentView? amendment) =>
        CheckIsAuthor(amendment) switch
        {
            { } refusal => refusal,
            _ when Response.OpenAmendments.All(it => it.Id != amendment!.Id) => ConsultationRefusals.AmendmentDecided,
            _ => Response.CheckCanDiscuss(jointText.WorkContextFor(by, now)),
        };

    private Refusal? CheckIsAuthor(AmendmentView? amendment) =>
        Response.CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when amendment is null => ConsultationRefusals.NoAmendment,
            _ when !by.IsOperator && by.Organisation != amendment.Organisation => ConsultationRefusals.NotTheAuthor,
            _ => null,
        };

    private Refusal? CheckIsComingDay(DateOnly? day)
    {
        var today = Oslo.DayOf(now);
        return day < today || day > today.AddYears(MaxYearsAhead) ? ConsultationRefusals.ReplyDateInvalid : null;
    }
}
