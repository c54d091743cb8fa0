using NetworkBackend.DeclaredTexts;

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
        var (consultation, _) = await Read(cancellation);
        var explanation = ResponseTexts.NormaliseTextForStorage(amendment.Explanation);
        var refusal = consultation.CheckCanReadSection(command.By, section)
            ?? await discussion.CheckAppliesToItsVersion(Id, section, amendment, cancellation)
            ?? explanation?.Refusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var part = EditPart.Of(section, amendment, explanation?.Value?.Body);
        return await Execute(
            command,
            it => AmendmentsFor(it, command).Propose(part),
            BuildViewOfNewAmendment,
            cancellation
        );
    }

    public async Task<Outcome<ImmutableArray<ProposedAmendment>>> ProposeEdit(
        Command command,
        ProposedEdit edit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var explanation = ResponseTexts.NormaliseTextForStorage(edit.Explanation);
        var refusal = consultation.CheckCanReadSection(command.By, edit.Section)
            ?? AmendmentDecisions.CheckLengths(edit)
            ?? explanation?.Refusal;
        var split = refusal ?? await discussion.SplitIntoAmendments(Id, edit, cancellation);
        if (!split.Succeeded)
        {
            return split;
        }

        var parts = split
            .Value.Select(it => EditPart.Of(edit.Section, it, explanation?.Value?.Body))
            .ToImmutableArray();
        return await RetryIfWrittenMeanwhile(async () =>
        {
            var earlier = await discussion.ListAmendments(Id, state: null, after: 0, int.MaxValue, cancellation);
            return await Execute(
                command,
                it => AmendmentsFor(it, command).ProposeEdit(parts, earlier, command.IsFromDesk),
                _ => split.Value,
                cancellation
            );
        });
    }

    public async Task<Outcome<AmendmentWithDiff>> ExplainAmendment(
        Command command,
        AmendmentExplanation explanation,
        CancellationToken cancellation
    )
    {
        var text = ResponseTexts.NormaliseTextForStorage(explanation.Text);
        if (!text.Succeeded)
        {
            return text.Refusal;
        }

        var amendment = await discussion.FindAmendment(Id, explanation.Amendment, cancellation);
        return await Execute(
            command,
            it => AmendmentsFor(it, command).Explain(amendment, explanation, text.Value),
            (it, _, _) => BuildAmendmentView(it.State, explanation.Amendment, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<AmendmentWithDiff>> WithdrawAmendment(
        Command command,
        AmendmentWithdrawal withdrawal,
        CancellationToken cancellation
    )
    {
        var amendment = await discussion.FindAmendment(Id, withdrawal.Amendment, cancellation);
        return await Execute(
            command,
            it => AmendmentsFor(it, command).Withdraw(amendment),
            (it, _, _) => BuildAmendmentView(it.State, withdrawal.Amendment, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<AmendmentWithDiff>> RenewAmendment(
        Command command,
        int id,
        int basedOn,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var renewal = consultation.CheckCanReadResponse(command.By)
            ?? await discussion.PrepareRenewal(Id, consultation.Response, id, basedOn, cancellation);
        if (!renewal.Succeeded)
        {
            return renewal.Refusal;
        }

        return await Execute(
            command,
            it => AmendmentsFor(it, command).Renew(renewal.Value),
            BuildViewOfNewAmendment,
            cancellation
        );
    }

    public async Task<Outcome<AmendmentWithDiff>> AcceptAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    ) =>
        AmendmentAcceptanceFields.All.Check(acceptance)
        ?? await RetryIfWrittenMeanwhile(() => TryAcceptAmendment(command, acceptance, cancellation));

    public async Task<Outcome<AmendmentWithDiff>> RejectAmendment(
        Command command,
        int id,
        string reason,
        CancellationToken cancellation
    )
    {
        var storedReason = ResponseTexts.NormaliseTextForStorage(reason);
        if (!storedReason.Succeeded)
        {
            return storedReason.Refusal;
        }

        var authors = await discussion.AuthorsOfAmendment(Id, id, cancellation);
        return await Execute(
            command,
            it => AmendmentsFor(it, command).Reject(id, reason, storedReason.Value, authors),
            (it, _, _) => BuildAmendmentView(it.State, id, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<AmendmentWithDiff>> GetAmendment(Caller by, int id, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        if (consultation.CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var amendment = await discussion.LoadAmendmentWithDifferences(Id, consultation.Response, id, cancellation);
        return amendment is null ? ConsultationRefusals.NoAmendment : amendment;
    }

    public async Task<Outcome<ImmutableArray<AmendmentView>>> ListAmendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await discussion.ListAmendments(Id, state, after, limit, cancellation);
    }

    private AmendmentDecisions AmendmentsFor(Consultation state, Command command) =>
        new(state.Response, WorkContextFor(state, command));

    private async Task<Outcome<AmendmentWithDiff>> TryAcceptAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    )
    {
        var authors = await discussion.AuthorsOfAmendment(Id, acceptance.Amendment, cancellation);
        var rebased = await PrepareAcceptance(command, acceptance, cancellation);
        if (!rebased.Succeeded)
        {
            return rebased.Refusal;
        }

        return await Execute(
            command,
            it => AmendmentsFor(it, command).Accept(acceptance, rebased.Value, authors),
            (it, _, _) => BuildAmendmentView(it.State, acceptance.Amendment, cancellation),
            cancellation
        );
    }

    /// <summary>Nothing is merged for a command that the decision will refuse, or that is a repeat.</summary>
    private async Task<Outcome<RebasedAmendment>> PrepareAcceptance(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    )
    {
        if (AmendmentsFor(Committed, command).FindDecidable(acceptance.Amendment) is not { } open)
        {
            return RebasedAmendment.None;
        }

        var latest = Committed.Response.Sections[open.Section - 1];
        var rebased = await discussion.RebaseAmendment(Id, open, latest, acceptance, cancellation);
        if (rebased.CheckCanAccept(open.Section, acceptance.BasedOn) is { } refusal)
        {
            return refusal;
        }

        if (rebased is not { MergedSection: { } section, MergedText: { } text })
        {
            return rebased;
        }

        var replaced = await ScanCurrentSection(open.Section, cancellation);
        return rebased with { MergedSection = await findings.ScanForSaving(Id, section, text.Body, replaced) };
    }

    private Task<AmendmentWithDiff> BuildViewOfNewAmendment(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => BuildAmendmentView(current.State, current.State.Response.Amendments.Count, cancellation);

    private async Task<AmendmentWithDiff> BuildAmendmentView(
        Consultation consultation,
        int id,
        CancellationToken cancellation
    ) =>
        await discussion.LoadAmendmentWithDifferences(Id, consultation.Response, id, cancellation)
        ?? throw new InvalidDataException($"Amendment {id} of {Id} is missing.");

    private static Task<Outcome<T>> RetryIfWrittenMeanwhile<T>(Func<Task<Outcome<T>>> prepareAndExecute) =>
        OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var outcome = await prepareAndExecute();
            return outcome.ToAttemptOutdatedOnConflict(ConsultationRefusals.WrittenMeanwhile);
        });
}
