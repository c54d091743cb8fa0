using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>Decides the reply date, and a party's reply to a draft.</summary>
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

        return day is not null && Response.AcceptsVerdicts ? SetReplyDate(day) : Decision.AlreadySo;
    }

    public Decision<ConsultationEvent> SetReplyDate(DateOnly? day)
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

    private Refusal? CheckIsComingDay(DateOnly? day)
    {
        var today = Oslo.DayOf(now);
        return day < today || day > today.AddYears(MaxYearsAhead) ? ConsultationRefusals.ReplyDateInvalid : null;
    }
}
