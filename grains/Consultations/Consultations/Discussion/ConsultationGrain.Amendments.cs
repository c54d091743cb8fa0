using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Proposed changes to the text of a response.</summary>
internal sealed partial class ConsultationGrain : IConsultationAmendments
{
    public async Task<Outcome<AmendmentWithDiff>> ProposeAmendment(
        Command command,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(command.By) ?? CheckSectionExists(section);
        if (refusal is not null)
        {
            return refusal;
        }

        var (storedText, wrong) = await discussion.ValidateAmendment(Id, section, amendment, cancellation);
        if (wrong is not null)
        {
            return wrong;
        }

        var (_, explanation, invalid) = ResponseTexts.NormaliseTextForStorage(amendment.Explanation);
        if (invalid is not null)
        {
            return invalid;
        }

        var outcome = await Record(
            command,
            it =>
                it.ProposeAmendment(
                    WorkContextFor(it, command),
                    section,
                    amendment,
                    storedText!.Hash,
                    explanation.FirstOrDefault()?.Hash
                ),
            ExtrasWithTexts([storedText!, .. explanation]),
            cancellation
        );
        return await AmendmentViewOf(outcome, it => it.Response.AmendmentCount, cancellation);
    }

    public async Task<Outcome<ImmutableArray<ProposedAmendment>>> ProposeEdit(
        Command command,
        ProposedEdit edit,
        CancellationToken cancellation
    )
    {
        var (explanation, _, invalid) = ResponseTexts.NormaliseTextForStorage(edit.Explanation);
        var refusal = CheckCanReadResponse(command.By)
            ?? CheckSectionExists(edit.Section)
            ?? ProposedEditFields.All.Check(edit)
            ?? AmendmentExplanationFields.Text.Check(edit.Explanation ?? "")
            ?? invalid;
        if (refusal is not null)
        {
            return refusal;
        }

        var split = await discussion.SplitIntoAmendments(Id, edit, cancellation);
        if (!split.Succeeded)
        {
            return split;
        }

        var parts = split.Value.Select(it => EditPart.Of(edit.Section, it, explanation)).ToImmutableArray();
        var outcome = await OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var earlier = await discussion.ListAmendments(Id, state: null, after: 0, int.MaxValue, cancellation);
            var proposed = await Record(
                command,
                it => it.ProposeEdit(WorkContextFor(it, command), parts, earlier, command.IsFromDesk),
                ExtrasWithTexts([.. parts.SelectMany(it => it.TextsToStore)]),
                cancellation
            );
            return proposed.ToAttemptOutdatedOnConflict(ConsultationRefusals.WrittenMeanwhile);
        });
        return outcome.Select(_ => split.Value);
    }

    public async Task<Outcome<AmendmentWithDiff>> ExplainAmendment(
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

    public async Task<Outcome<AmendmentWithDiff>> WithdrawAmendment(
        Command command,
        AmendmentWithdrawal withdrawal,
        CancellationToken cancellation
    )
    {
        var amendment = await discussion.FindAmendment(Id, withdrawal.Amendment, cancellation);
        var outcome = await Record(command, it => FeedbackFor(it, command).WithdrawAmendment(amendment), cancellation);
        return await AmendmentViewOf(outcome, _ => withdrawal.Amendment, cancellation);
    }

    public async Task<Outcome<AmendmentWithDiff>> RenewAmendment(
        Command command,
        int id,
        int basedOn,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(command.By) is { } refusal)
        {
            return refusal;
        }

        if (await discussion.FindAmendment(Id, id, cancellation) is not { } old)
        {
            return ConsultationRefusals.NoAmendment;
        }

        if (await SectionHistory.ReadVersion(readModel, Id, old.Section, basedOn, cancellation) is not { } version)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var renewal = await discussion.RenewedReplacement(Id, Committed.Response, old, version, cancellation);
        var storedText = StoredTextFactory.ToSalted(renewal?.Text ?? "");
        OpenAmendment? renewed = renewal is { } range
            ? new(0, old.Section, basedOn, range.From, range.To, storedText.Hash)
            : null;
        var outcome = await Record(
            command,
            consultation => consultation.Response.RenewAmendment(WorkContextFor(consultation, command), old, renewed),
            ExtrasWithTexts([storedText]),
            cancellation
        );
        return await AmendmentViewOf(outcome, it => it.Response.AmendmentCount, cancellation);
    }

    public async Task<Outcome<AmendmentWithDiff>> AcceptAndMergeAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    )
    {
        if (AmendmentAcceptanceFields.All.Check(acceptance) is { } tooLong)
        {
            return tooLong;
        }

        var outcome = await OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var accepted = await TryAcceptAmendment(command, acceptance, cancellation);
            return accepted.ToAttemptOutdatedOnConflict(ConsultationRefusals.WrittenMeanwhile);
        });
        return await AmendmentViewOf(outcome, _ => acceptance.Amendment, cancellation);
    }

    public async Task<Outcome<AmendmentWithDiff>> RejectAmendment(
        Command command,
        int id,
        string reason,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, refusal) = ResponseTexts.NormaliseTextForStorage(reason);
        if (refusal is not null)
        {
            return refusal;
        }

        var authors = await discussion.AuthorsOfAmendment(Id, id, cancellation);
        var outcome = await Record(
            command,
            it =>
                it.Response.RejectAmendment(
                    WorkContextFor(it, command) with
                    {
                        DiscussionAuthors = authors,
                    },
                    id,
                    reason,
                    storedTexts[0].Hash
                ),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
        return await AmendmentViewOf(outcome, _ => id, cancellation);
    }

    public async Task<Outcome<AmendmentWithDiff>> GetAmendment(Caller by, int id, CancellationToken cancellation)
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var amendment = await discussion.LoadAmendmentWithDifferences(Id, Committed.Response, id, cancellation);
        return amendment is null ? ConsultationRefusals.NoAmendment : amendment;
    }

    public async Task<Outcome<ImmutableArray<AmendmentView>>> ListAmendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await discussion.ListAmendments(Id, state, after, limit, cancellation);

    public async Task<Outcome<ImmutableArray<ReviewedAmendment>>> ListAmendmentsForReview(
        Caller by,
        CancellationToken cancellation
    ) =>
        CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await reviews.Read(Id, by, it => AmendmentReviews.IsShown(it, Committed.Response, by), cancellation);

    private async Task<Outcome<Versioned<Consultation>>> TryAcceptAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    )
    {
        var id = acceptance.Amendment;
        var authors = await discussion.AuthorsOfAmendment(Id, id, cancellation);
        var before = Committed;
        var mayDecide = before.Response.CheckCanDecideAmendment(WorkContextFor(before, command), id) is null;
        var open = mayDecide ? before.Response.OpenAmendments.First(it => it.Id == id) : null;
        var carried = open is null
            ? null
            : await discussion.RebaseAmendment(
                Id,
                open,
                before.Response.Sections[open.Section - 1],
                acceptance,
                cancellation
            );
        if (carried?.CheckCanAccept(open!.Section, acceptance.BasedOn) is { } refusal)
        {
            return refusal;
        }

        var writtenSection = carried is { MergedSection: { } section, MergedText: { } newText }
            ? await findings.ScanForSaving(Id, section, newText.Body)
            : null;
        return await Record(
            command,
            consultation =>
                consultation.Response.AcceptAmendment(
                    WorkContextFor(consultation, command) with
                    {
                        DiscussionAuthors = authors,
                    },
                    id,
                    carried?.MergedSectionVersion ?? 0,
                    writtenSection,
                    acceptance.Confirmed,
                    isReworded: carried is { IsReworded: true }
                ),
            carried?.MergedText is { } text ? ExtrasWithTexts([text]) : AppendExtras.None,
            cancellation
        );
    }

    private Task<Outcome<AmendmentWithDiff>> AmendmentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) =>
        outcome.Then(async it =>
            (await discussion.LoadAmendmentWithDifferences(Id, it.State.Response, selectId(it.State), cancellation))!
        );
}
