using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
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
        var refusal = CannotReadResponse(command.By) ?? CheckSectionExists(section);
        if (refusal is not null)
        {
            return refusal;
        }

        var (stored, wrong) = await discussion.Check(Id, section, amendment, cancellation);
        if (wrong is not null)
        {
            return wrong;
        }

        var outcome = await Record(
            command,
            it => it.Propose(Work(it, command), section, amendment, stored!.Hash),
            Storing([stored!]),
            cancellation
        );
        return await AmendmentViewOf(outcome, it => it.Response.Amendments, cancellation);
    }

    public Task<Outcome<AmendmentShown>> AcceptAmendment(Command command, int id, CancellationToken cancellation) =>
        AcceptPreviewedAmendment(command, id, version: null, cancellation);

    public Task<Outcome<AmendmentShown>> AcceptPreviewedAmendment(
        Command command,
        int id,
        int? version,
        CancellationToken cancellation
    ) => AcceptReviewedAmendment(command, id, version, confirmed: [], cancellation);

    public async Task<Outcome<AmendmentShown>> AcceptReviewedAmendment(
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    )
    {
        var outcome = await OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var accepted = await MergeAndAccept(command, id, version, confirmed, cancellation);
            return accepted.OutdatedIfRefusedWith(ConsultationRefusals.WrittenMeanwhile);
        });
        return await AmendmentViewOf(outcome, _ => id, cancellation);
    }

    private async Task<Outcome<Versioned<Consultation>>> MergeAndAccept(
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    )
    {
        var authors = await discussion.AuthorsOfAmendment(Id, id, cancellation);
        var before = Journal.DurableState.State;
        var mayDecide = before.Response.CannotDecide(Work(before, command), id) is null;
        var open = mayDecide ? before.Response.OpenAmendments.First(it => it.Id == id) : null;
        var carried = open is null
            ? null
            : await discussion.Carry(Id, open, before.Response.Sections[open.Section - 1], cancellation);
        if (carried?.Check(open!.Section, version) is { } refusal)
        {
            return refusal;
        }

        var written = carried is { Written: { } section, Text: { } made }
            ? await findings.In(Id, section, made.Body)
            : null;
        return await Record(
            command,
            consultation =>
                consultation.Response.Accept(
                    Work(consultation, command) with
                    {
                        Authors = authors,
                    },
                    id,
                    carried?.Version ?? 0,
                    written,
                    confirmed
                ),
            carried?.Text is { } text ? Storing([text]) : AppendExtras.None,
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
        if (CannotReadResponse(command.By) is { } hidden)
        {
            return hidden;
        }

        if (await discussion.Find(Id, id, cancellation) is not { } old)
        {
            return ConsultationRefusals.NoAmendment;
        }

        if (await SectionHistory.At(readModel, Id, old.Section, basedOn, cancellation) is not { } version)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var renewal = await discussion.Renewal(Id, Journal.DurableState.State.Response, old, version, cancellation);
        var stored = WrittenText.Salted(renewal?.Text ?? "");
        OpenAmendment? renewed = renewal is { } range
            ? new(0, old.Section, basedOn, range.From, range.To, stored.Hash)
            : null;
        var outcome = await Record(
            command,
            consultation => consultation.Response.Renew(Work(consultation, command), old, renewed),
            Storing([stored]),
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
        var (_, stored, refusal) = ResponseTexts.Words(reason);
        if (refusal is not null)
        {
            return refusal;
        }

        var authors = await discussion.AuthorsOfAmendment(Id, id, cancellation);
        var outcome = await Record(
            command,
            it => it.Response.Reject(Work(it, command) with { Authors = authors }, id, reason, stored[0].Hash),
            Storing(stored),
            cancellation
        );
        return await AmendmentViewOf(outcome, _ => id, cancellation);
    }

    public async Task<Outcome<AmendmentShown>> Amendment(Caller by, int id, CancellationToken cancellation)
    {
        if (CannotReadResponse(by) is { } hidden)
        {
            return hidden;
        }

        var amendment = await discussion.Show(Id, Journal.DurableState.State.Response, id, cancellation);
        return amendment is null ? ConsultationRefusals.NoAmendment : amendment;
    }

    public async Task<Outcome<ImmutableArray<AmendmentView>>> Amendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        CannotReadResponse(by) is { } hidden
            ? hidden
            : await discussion.Amendments(Id, state, after, limit, cancellation);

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
            (state, stored) => state.Comment(Work(state, command), section, thread, text, stored),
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
            (state, stored) =>
                state.ConcludeThread(Work(state, command) with { Authors = authors }, section, thread, text, stored),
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
        var refusal = CannotReadResponse(by) ?? CheckSectionExists(section);
        return refusal is not null ? refusal : await discussion.Comments(Id, section, after, limit, cancellation);
    }

    public async Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation)
    {
        var authors = await discussion.AuthorsOfThread(Id, comment, cancellation);
        var outcome = await Record(
            command,
            it => it.Response.Resolve(Work(it, command) with { Authors = authors }, comment),
            AppendExtras.None,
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
        RecordResponse(
            command,
            it => it.Response.SeeReplaced(command.By, organisation, section),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ResponseSteps>> WaitingFor(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (CannotReadResponse(by) is { } hidden)
        {
            return hidden;
        }

        var consultation = Journal.DurableState.State;
        var unanswered = await discussion.Unanswered(Id, consultation.Response, organisation, cancellation);
        var sections = unanswered.RemoveAll(section => !consultation.Response.IsPart(section));
        return new ResponseSteps(ResponseTasks.Of(consultation, organisation, !sections.IsEmpty, Clock.Now()), sections)
        {
            PartyChanges = consultation.Response.UnseenBy(organisation),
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
        var (_, stored, refusal) = ResponseTexts.Words(text);
        if (refusal is not null)
        {
            return refusal;
        }

        var outcome = await Record(command, it => decide(it, stored[0]), Storing(stored), cancellation);
        return await CommentViewOf(outcome, it => it.Response.Comments, cancellation);
    }

    private Task<Outcome<AmendmentShown>> AmendmentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) => outcome.Then(async it => (await discussion.Show(Id, it.State.Response, selectId(it.State), cancellation))!);

    private Task<Outcome<CommentView>> CommentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> selectId,
        CancellationToken cancellation
    ) =>
        outcome.Then(async current =>
        {
            var id = selectId(current.State);
            var section = await discussion.SectionOf(Id, id, cancellation);
            return (await discussion.Comments(Id, section!.Value, id - 1, 1, cancellation)).Single();
        });
}
