using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Comments on a response, and proposed amendments.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<AmendmentShown>> Propose(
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
        return await AmendmentViewOf(outcome, it => it.Response.Amendments, cancellation);
    }

    public async Task<Outcome<ImmutableArray<ProposedAmendment>>> ProposeEdit(
        Command command,
        ProposedEdit edit,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(command.By)
            ?? CheckSectionExists(edit.Section)
            ?? ProposedEditFields.All.Check(edit);
        if (refusal is not null)
        {
            return refusal;
        }

        var split = await discussion.SplitIntoAmendments(Id, edit, cancellation);
        if (!split.Succeeded)
        {
            return split;
        }

        var parts = split.Value.Select(it => EditPart.Of(edit.Section, it)).ToImmutableArray();
        var outcome = await OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var earlier = await discussion.ListAmendments(Id, state: null, after: 0, int.MaxValue, cancellation);
            var proposed = await Record(
                command,
                it => it.ProposeEdit(WorkContextFor(it, command), parts, earlier),
                ExtrasWithTexts([.. parts.Select(it => it.Text)]),
                cancellation
            );
            return proposed.ToAttemptOutdatedOnConflict(ConsultationRefusals.WrittenMeanwhile);
        });
        return outcome.Select(_ => split.Value);
    }

    public Task<Outcome<AmendmentShown>> AcceptAmendment(Command command, int id, CancellationToken cancellation) =>
        AcceptPreviewedAmendment(command, id, version: null, cancellation);

    public Task<Outcome<AmendmentShown>> AcceptPreviewedAmendment(
        Command command,
        int id,
        int? version,
        CancellationToken cancellation
    ) => AcceptReviewedAmendment(command, id, version, confirmed: [], cancellation);

    public Task<Outcome<AmendmentShown>> AcceptReviewedAmendment(
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    ) => SettleAmendment(command, new AmendmentAcceptance(id, version, Text: null, confirmed), cancellation);

    public async Task<Outcome<AmendmentShown>> SettleAmendment(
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
            var accepted = await MergeAndAcceptAmendment(command, acceptance, cancellation);
            return accepted.ToAttemptOutdatedOnConflict(ConsultationRefusals.WrittenMeanwhile);
        });
        return await AmendmentViewOf(outcome, _ => acceptance.Amendment, cancellation);
    }

    private async Task<Outcome<Versioned<Consultation>>> MergeAndAcceptAmendment(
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

    public async Task<Outcome<AmendmentShown>> RenewAmendment(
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
        return await AmendmentViewOf(outcome, it => it.Response.Amendments, cancellation);
    }

    public async Task<Outcome<AmendmentShown>> RejectAmendment(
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

    public async Task<Outcome<AmendmentShown>> Amendment(Caller by, int id, CancellationToken cancellation)
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var amendment = await discussion.LoadAmendmentWithDifferences(Id, Committed.Response, id, cancellation);
        return amendment is null ? ConsultationRefusals.NoAmendment : amendment;
    }

    public async Task<Outcome<ImmutableArray<AmendmentView>>> Amendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await discussion.ListAmendments(Id, state, after, limit, cancellation);

    public async Task<Outcome<ImmutableArray<ReviewedAmendment>>> ReviewAmendments(
        Caller by,
        CancellationToken cancellation
    ) => CheckCanReadResponse(by) is { } refusal ? refusal : await reviews.ReadFor(Id, by, cancellation);

    public Task<Outcome<CommentView>> Comment(
        Command command,
        int section,
        int? thread,
        string text,
        CancellationToken cancellation
    ) =>
        RecordComment(
            command,
            text,
            (state, storedText) => state.AddComment(WorkContextFor(state, command), section, thread, text, storedText),
            cancellation
        );

    public async Task<Outcome<CommentView>> ConcludeThread(
        Command command,
        int section,
        int thread,
        string text,
        CancellationToken cancellation
    )
    {
        var authors = await discussion.AuthorsOfThread(Id, thread, cancellation);
        return await RecordComment(
            command,
            text,
            (state, storedText) =>
                state.CommentAndResolveThread(
                    WorkContextFor(state, command) with
                    {
                        DiscussionAuthors = authors,
                    },
                    section,
                    thread,
                    text,
                    storedText
                ),
            cancellation
        );
    }

    public async Task<Outcome<ImmutableArray<CommentView>>> Comments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(section);
        return refusal is not null ? refusal : await discussion.ListComments(Id, section, after, limit, cancellation);
    }

    public async Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation)
    {
        var authors = await discussion.AuthorsOfThread(Id, comment, cancellation);
        var outcome = await Record(
            command,
            it => it.Response.ResolveThread(WorkContextFor(it, command) with { DiscussionAuthors = authors }, comment),
            cancellation
        );
        return await CommentViewOf(outcome, _ => comment, cancellation);
    }

    public Task<Outcome<ResponseView>> SeeReplaced(
        Command command,
        OrganisationId organisation,
        int section,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => it.Response.AcknowledgeReplacedText(command.By, organisation, section),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ResponseSteps>> WaitingFor(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var commit = Journal.LastCommit;
        var consultation = commit.State;
        var contributions = await Contributions.Read(readModel, Id, consultation.Response, cancellation);
        var unanswered = contributions.WaitingFor(organisation);
        ImmutableArray<int> sections = [.. unanswered.Select(it => it.Section).Distinct().Order()];
        PartyDiscussion ownDiscussion = new(
            unanswered,
            HasReplied: contributions.ReplyOf(organisation) != FeedbackReply.Pending
        );
        var steps = ResponseTasks.ForParty(consultation, organisation, ownDiscussion, Clock.Now());
        if (organisation == consultation.Response.Lead && !steps.IsEmpty)
        {
            var since = await EventsSinceLeadActed.Read(
                readModel,
                Journal.Stream,
                commit.Version,
                organisation,
                cancellation
            );
            steps = [.. steps.Select(since.WithCauseOfStep)];
        }

        return new ResponseSteps(steps, sections)
        {
            PartyChanges = consultation.Response.ChangesUnseenBy(organisation),
            Replaced =
            [
                .. consultation
                    .Response.Replaced.Where(one => one.Of == organisation)
                    .Select(one => new ReplacedText(one.Section, one.Version, one.By)),
            ],
        };
    }

    private async Task<Outcome<CommentView>> RecordComment(
        Command command,
        string text,
        Func<Consultation, StoredText, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (_, storedTexts, refusal) = ResponseTexts.NormaliseTextForStorage(text);
        if (refusal is not null)
        {
            return refusal;
        }

        var outcome = await Record(
            command,
            it => decide(it, storedTexts[0]),
            ExtrasWithTexts(storedTexts),
            cancellation
        );
        return await CommentViewOf(outcome, it => it.Response.Comments, cancellation);
    }

    private Task<Outcome<AmendmentShown>> AmendmentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) =>
        outcome.Then(async it =>
            (await discussion.LoadAmendmentWithDifferences(Id, it.State.Response, selectId(it.State), cancellation))!
        );

    private Task<Outcome<CommentView>> CommentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) =>
        outcome.Then(async current =>
        {
            var id = selectId(current.State);
            var section = await discussion.SectionOfComment(Id, id, cancellation);
            return (await discussion.ListComments(Id, section!.Value, id - 1, 1, cancellation)).Single();
        });
}
