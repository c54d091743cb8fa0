namespace NetworkBackend.Consultations;

/// <summary>The commands that <see cref="FeedbackDecisions"/> decides.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<AmendmentShown>> ExplainAmendment(
        Command command,
        AmendmentExplanation explanation,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, invalid) = ResponseTexts.NormaliseTextForStorage(explanation.Text);
        if (invalid is not null)
        {
            return invalid;
        }

        var amendment = await discussion.FindAmendment(Id, explanation.Amendment, cancellation);
        var outcome = await Record(
            command,
            it => FeedbackFor(it, command).ExplainAmendment(amendment, explanation, storedTexts[0]),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
        return await AmendmentViewOf(outcome, _ => explanation.Amendment, cancellation);
    }

    public async Task<Outcome<AmendmentShown>> WithdrawAmendment(
        Command command,
        AmendmentWithdrawal withdrawal,
        CancellationToken cancellation
    )
    {
        var amendment = await discussion.FindAmendment(Id, withdrawal.Amendment, cancellation);
        var outcome = await Record(command, it => FeedbackFor(it, command).WithdrawAmendment(amendment), cancellation);
        return await AmendmentViewOf(outcome, _ => withdrawal.Amendment, cancellation);
    }

    public Task<Outcome<ResponseView>> SetReplyDate(
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => FeedbackFor(it, command).ChangeReplyDate(replyDate.Day),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> ReplyNothingToAdd(
        Command command,
        NothingToAdd reply,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => FeedbackFor(it, command).ReplyNothingToAdd(reply.Party),
            AppendExtras.None,
            cancellation
        );

    private FeedbackDecisions FeedbackFor(Consultation state, Command command) => new(state, command.By, Clock.Now());
}
