using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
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
        if ((Hidden(command.By) ?? Missing(section)) is { } refusal)
        {
            return refusal;
        }

        var (stored, wrong) = await discussion.Check(Id, section, amendment, cancellation);
        if (wrong is not null)
        {
            return wrong;
        }

        OpenAmendment open = new(0, section, amendment.BasedOn, amendment.From, amendment.To, stored!.Hash);
        var outcome = await Record(
            command,
            consultation =>
                consultation
                    .Response.Propose(
                        command.By,
                        open,
                        consultation.Plan,
                        consultation.NotOpenTo(command.By, Clock.Now()),
                        Clock.Now()
                    )
                    .Unless(ProposedAmendmentFields.All.Check(amendment)),
            AppendExtras.None with
            {
                Texts = [stored],
            },
            cancellation
        );
        return await Shown(outcome, it => it.Response.Amendments, cancellation);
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
        var outcome = await OptimisticWrite.Retry(async () =>
        {
            var accepted = await MergeAndAccept(command, id, version, confirmed, cancellation);
            return accepted.OutdatedIf(ConsultationRefusals.WrittenMeanwhile);
        });
        return await Shown(outcome, _ => id, cancellation);
    }

    private async Task<Outcome<Versioned<Consultation>>> MergeAndAccept(
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    )
    {
        var before = Journal.Durable.State;
        var mayDecide = before.Response.CannotDecide(command.By, id, before.NotOpenTo(command.By, Clock.Now())) is null;
        var open = mayDecide ? before.Response.OpenAmendments.First(it => it.Id == id) : null;
        var carried = open is null
            ? null
            : await discussion.Carry(Id, open, before.Response.Sections[open.Section - 1], cancellation);
        if (carried is { Collision: not null } or { Refusal: not null })
        {
            return carried.Refusal ?? ConsultationRefusals.AmendmentConflict;
        }

        if (version is not null && carried is not null && carried.Version != version)
        {
            return ConsultationRefusals.ChangedSinceRead($"{open!.Section}");
        }

        var written = carried is { Written: { } section, Text: { } made }
            ? await findings.In(Id, section, made.Body)
            : null;
        return await Record(
            command,
            consultation =>
                consultation.Response.Accept(
                    command.By,
                    id,
                    carried?.Version ?? 0,
                    written,
                    consultation.NotOpenTo(command.By, Clock.Now()),
                    confirmed
                ),
            carried?.Text is { } text ? AppendExtras.None with { Texts = [text] } : AppendExtras.None,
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
        if (Hidden(command.By) is { } hidden)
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

        var renewal = await discussion.Renewal(Id, Journal.Durable.State.Response, old, version, cancellation);
        var stored = WrittenText.Salted(renewal?.Text ?? "");
        OpenAmendment? renewed = renewal is { } range
            ? new(0, old.Section, basedOn, range.From, range.To, stored.Hash)
            : null;
        var outcome = await Record(
            command,
            consultation =>
                consultation.Response.Renew(
                    command.By,
                    old,
                    renewed,
                    consultation.Plan,
                    consultation.NotOpenTo(command.By, Clock.Now()),
                    Clock.Now()
                ),
            AppendExtras.None with
            {
                Texts = [stored],
            },
            cancellation
        );
        return await Shown(outcome, it => it.Response.Amendments, cancellation);
    }

    public async Task<Outcome<AmendmentShown>> RejectAmendment(
        Command command,
        int id,
        string reason,
        CancellationToken cancellation
    )
    {
        var (_, stored, refusal) = ResponseTexts.Words(reason);
        return refusal is not null
            ? refusal
            : await Shown(
                await Record(
                    command,
                    consultation =>
                        consultation
                            .Response.Reject(
                                command.By,
                                id,
                                reason,
                                stored[0].Hash,
                                consultation.NotOpenTo(command.By, Clock.Now())
                            )
                            .Unless(CommandTextFields.ResponseReason.Check(reason)),
                    AppendExtras.None with
                    {
                        Texts = stored,
                    },
                    cancellation
                ),
                _ => id,
                cancellation
            );
    }

    public async Task<Outcome<AmendmentShown>> Amendment(Caller by, int id, CancellationToken cancellation) =>
        Hidden(by) is { } hidden ? hidden
        : await discussion.Show(Id, Journal.Durable.State.Response, id, cancellation) is { } shown ? shown
        : ConsultationRefusals.NoAmendment;

    public async Task<Outcome<ImmutableArray<AmendmentView>>> Amendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    ) => Hidden(by) is { } hidden ? hidden : await discussion.Amendments(Id, state, after, limit, cancellation);

    public Task<Outcome<CommentView>> Comment(
        Command command,
        int section,
        int? thread,
        string text,
        CancellationToken cancellation
    ) => Comment(command, section, thread, text, _ => Decision.AlreadySo, cancellation);

    public Task<Outcome<CommentView>> ConcludeThread(
        Command command,
        int section,
        int thread,
        string text,
        CancellationToken cancellation
    ) =>
        Comment(
            command,
            section,
            thread,
            text,
            it => it.Response.Resolve(command.By, thread, it.NotOpenTo(command.By, Clock.Now())),
            cancellation
        );

    public async Task<Outcome<ImmutableArray<CommentView>>> Comments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        (Hidden(by) ?? Missing(section)) is { } refusal
            ? refusal
            : await discussion.Comments(Id, section, after, limit, cancellation);

    public async Task<Outcome<CommentView>> ResolveThread(
        Command command,
        int comment,
        CancellationToken cancellation
    ) =>
        await CommentViewOf(
            await Record(
                command,
                it => it.Response.Resolve(command.By, comment, it.NotOpenTo(command.By, Clock.Now())),
                AppendExtras.None,
                cancellation
            ),
            _ => comment,
            cancellation
        );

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
        if (Hidden(by) is { } hidden)
        {
            return hidden;
        }

        var consultation = Journal.Durable.State;
        var sections = (await discussion.Unanswered(Id, consultation.Response, organisation, cancellation)).RemoveAll(
            section => !consultation.Response.IsPart(section)
        );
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

    private async Task<Outcome<CommentView>> Comment(
        Command command,
        int section,
        int? thread,
        string text,
        Func<Consultation, Decision<ConsultationEvent>> then,
        CancellationToken cancellation
    )
    {
        var (body, stored, refusal) = ResponseTexts.Words(text);
        return refusal is not null
            ? refusal
            : await CommentViewOf(
                await Record(command, Decide, AppendExtras.None with { Texts = stored }, cancellation),
                it => it.Response.Comments,
                cancellation
            );

        Decision<ConsultationEvent> Decide(Consultation state) =>
            state
                .Response.Comment(
                    command.By,
                    section,
                    thread,
                    body!,
                    stored[0].Hash,
                    state.Plan,
                    state.NotOpenTo(command.By, Clock.Now()),
                    Clock.Now()
                )
                .Unless(CommandTextFields.Comment.Check(text))
                .Then(events => then(state.With(events)));
    }

    private Task<Outcome<AmendmentShown>> Shown(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> which,
        CancellationToken cancellation
    ) => outcome.Then(async it => (await discussion.Show(Id, it.State.Response, which(it.State), cancellation))!);

    private Task<Outcome<CommentView>> CommentViewOf(
        Outcome<Versioned<Consultation>> outcome,
        Func<Consultation, int> which,
        CancellationToken cancellation
    ) =>
        outcome.Then(async current =>
        {
            var id = which(current.State);
            var section = await discussion.SectionOf(Id, id, cancellation);
            return (await discussion.Comments(Id, section!.Value, id - 1, 1, cancellation)).Single();
        });
}
