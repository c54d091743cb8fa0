using NetworkBackend.Centres;

namespace NetworkBackend.Consultations;

/// <summary>Sign-off: asking for and collecting the parties' verdicts.</summary>
internal sealed partial class ConsultationGrain : IConsultationSigning
{
    public async Task<Outcome<ResponseView>> RequestSignatures(
        Command command,
        SigningRequest request,
        CancellationToken cancellation
    )
    {
        var message = ResponseTexts.NormaliseTextForStorage(request.Message);
        if (message?.Refusal is { } invalid)
        {
            return invalid;
        }

        var outcome = await Execute(
            command,
            it => it.RequestSignatures(WorkContextFor(it, command), request, message?.Value),
            cancellation
        );

        // If findings hold the signing, the confirmations stay recorded.
        return outcome.Value?.State.Response.CheckSigningHasBegun() is { } refusal
            ? refusal
            : await outcome.Then(it => BuildResponseView(it, command.By, cancellation));
    }

    public async Task<Outcome<ResponseView>> GiveVerdict(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    )
    {
        var written = ResponseTexts.NormaliseTextForStorage(verdict.Text);
        var (consultation, _) = await Read(cancellation);
        if (
            (written?.Refusal ?? consultation.CheckVerdictRequest(command.By, verdict, Clock.GetUtcNow())) is
            { } refusal
        )
        {
            return refusal;
        }

        var statement = written?.Value is { } text ? await PrepareStatement(centre, text, cancellation) : null;
        var signers = Consultation.NewSigners(verdict, centre);
        var closed = await GrainFactory.ClosedAmong(signers, command.By, cancellation);
        return await Execute(command, Decide, BuildResponseView, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state)
        {
            var work = WorkContextFor(state, command) with { ClosedCentres = closed };
            return state.GiveVerdictAndConfirmFindings(work, centre, verdict, statement);
        }
    }

    public Task<Outcome<ResponseView>> ReturnToDrafting(Command command, string reason, CancellationToken cancellation)
    {
        var storedReason = ResponseTexts.NormaliseTextForStorage(reason);
        return Execute(
            command,
            it => it.ReturnToDrafting(WorkContextFor(it, command), reason, storedReason),
            BuildResponseView,
            cancellation
        );
    }

    public async Task<Outcome<ChangesSinceReading>> GetChangesSinceReading(
        Caller by,
        OrganisationId party,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        UnreadChanges changes = new(readModel, texts, Id, consultation.Response);
        return consultation.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await changes.FindFor(party, Journal.Stream, cancellation);
    }

    public async Task<Outcome<ImmutableArray<SectionDifference>>> ListDifferencesSinceVerdict(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        UnreadChanges changes = new(readModel, texts, Id, consultation.Response);
        return consultation.CheckCanReadResponse(by) ?? await changes.ListDifferencesSinceVerdict(centre, cancellation);
    }

    private async Task<VerdictStatement> PrepareStatement(
        OrganisationId centre,
        StoredText text,
        CancellationToken cancellation
    )
    {
        // Stored texts are salted. An unchanged statement keeps its hash, so that a repeated verdict changes nothing.
        var earlierHash = Committed.Response.FindVerdictOf(centre)?.TextHash;
        var isUnchanged = earlierHash is not null && await texts.ReadText(earlierHash, cancellation) == text.Body;
        var replaced = await ScanCurrentStatement(centre, cancellation);
        var found = replaced.Compare(await findings.ScanInBackground(Id, centre, text.Body));
        return isUnchanged
            ? new(text.Body, earlierHash!, found, NewText: null)
            : new(text.Body, text.Hash, found, ConsultationSearch.WithTerms(text));
    }
}
