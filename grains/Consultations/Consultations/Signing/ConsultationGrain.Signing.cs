using NetworkBackend.Centres;
using NetworkBackend.Formats.Diff;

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
        var (_, message, invalid) = ResponseTexts.NormaliseTextForStorage(request.Message);
        if (invalid is not null)
        {
            return invalid;
        }

        // No erasure would reach a text that was stored without its event.
        message = Committed.Response.LeavesFindingsOpen(request) ? [] : message;
        var outcome = await RecordAndViewResponse(
            command,
            it =>
                it.Response.ConfirmFindingsAndBeginSigning(WorkContextFor(it, command), request)
                    .Then(events => FeedbackFor(it, command).SetReplyDateAfter(events, request.ReplyBy))
                    .Then(events => CommentsFor(it, command).WriteToAllAfter(events, message.FirstOrDefault())),
            ExtrasWithTexts(message),
            cancellation
        );

        // If findings hold the signing, the confirmations stay recorded.
        return outcome.Value?.State == ResponseState.Drafting ? ConsultationRefusals.FindingsOpen : outcome;
    }

    public async Task<Outcome<ResponseView>> GiveVerdict(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    )
    {
        var (words, storedTexts, invalid) = ResponseTexts.NormaliseTextForStorage(verdict.Text);
        var refusal = invalid
            ?? CheckCanRead(command.By)
            ?? Committed.CheckVerdictRequest(command.By, verdict, Clock.GetUtcNow());
        if (refusal is not null)
        {
            return refusal;
        }

        // Stored texts are salted. An unchanged statement keeps its hash, so that a repeated verdict changes nothing.
        var before = Committed.Response.Verdicts.FirstOrDefault(it => it.Centre == centre)?.TextHash;
        if (words is not null && before is not null && await texts.ReadText(before, cancellation) == words)
        {
            storedTexts = [];
        }

        var read = verdict
            .Hashes.OrderBy(it => it.Number)
            .Select(it => new SignedSection(it.Number, Version: 0, it.Hash))
            .ToImmutableArray();
        CentreVerdict givenVerdict = new(
            centre,
            verdict.Verdict,
            [.. verdict.Except.Distinct().Order()],
            words is null ? null : storedTexts.FirstOrDefault()?.Hash ?? before,
            read,
            verdict.At?.ToUniversalTime() ?? Clock.Now()
        )
        {
            IsBackdated = verdict.At is not null,
            Findings = words is null ? [] : await findings.ScanForSaving(Id, centre, words),
        };
        var closed = await GrainFactory.ClosedAmong(
            Consultation.IsSignatureGivenNow(verdict) ? [centre] : [],
            command.By,
            cancellation
        );
        return await RecordAndViewResponse(
            command,
            it =>
                it.GiveVerdictAndConfirmFindings(
                    WorkContextFor(it, command) with
                    {
                        ClosedCentres = closed,
                    },
                    verdict,
                    givenVerdict,
                    words
                ),
            ExtrasWithTexts([.. storedTexts.Select(ConsultationSearch.WithTerms)]),
            cancellation
        );
    }

    public Task<Outcome<ResponseView>> ReturnToDrafting(
        Command command,
        string reason,
        CancellationToken cancellation
    ) =>
        Committed.Response.FixedFile is null
            ? RecordWithReason(
                command,
                reason,
                (it, hash) => it.Reopen(command.By, reason, hash!, Clock.Now()),
                cancellation
            )
            : DiscardUnsentFile(command, cancellation);

    public async Task<Outcome<ChangesSinceReading>> GetChangesSinceReading(
        Caller by,
        OrganisationId party,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        UnreadChanges changes = new(readModel, texts, Id, Committed.Response);
        return Committed.Response.FindVerdictOf(party) is { } verdict
            ? await changes.FindSinceVerdict(verdict, cancellation)
            : await changes.FindSinceReply(Journal.Stream, party, cancellation);
    }

    public async Task<Outcome<ImmutableArray<SectionDifference>>> ListDifferencesSinceVerdict(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var response = Committed.Response;
        if (response.FindVerdictOf(centre) is not { } verdict)
        {
            return ConsultationRefusals.NoVerdictGiven;
        }

        var differences = ImmutableArray.CreateBuilder<SectionDifference>();
        foreach (var number in response.LapsedSectionsOf(verdict with { IsForEarlierHeadline = false }))
        {
            var current = response.Sections[number - 1];
            var read = verdict.Read.FirstOrDefault(it => it.Number == number) is { } previousSection
                ? await SectionHistory.ReadVersion(readModel, Id, number, previousSection.Version, cancellation)
                : null;
            var before = read is null ? "" : await ReadTextCoveredBySignature(read, cancellation);
            var after = response.IsCurrentSection(number)
                ? await ReadTextCoveredBySignature(current, cancellation)
                : "";
            differences.Add(new(number, Difference.RunsBetween(before, after)));
        }

        return differences.ToImmutable();
    }

    /// <summary>The text that a signature covers: the section's title and body.</summary>
    private async Task<string> ReadTextCoveredBySignature(Section section, CancellationToken cancellation) =>
        $"{section.Title}\n\n{await texts.ReadText(section.Stored, cancellation)}";
}
