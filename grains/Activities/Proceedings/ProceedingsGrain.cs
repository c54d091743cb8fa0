using NetworkBackend.Activities;
using NetworkBackend.Proceedings.Reports;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Proceedings;

/// <summary>Holds an activity's minutes and group work, with their versions and the participants' agreement.</summary>
/// <remarks>Gets the caller's permissions from the activity first. They apply until the request ends.</remarks>
[GrainType("proceedings")]
internal sealed class ProceedingsGrain(
    IJournal<ActivityProceedings, ProceedingsEvent> journal,
    PartHistory history,
    ActivityReports reports,
    ReportFindings findings,
    RegistrantPseudonyms pseudonyms,
    TimeProvider clock
) : EventSourcedGrain<ActivityProceedings, ProceedingsEvent>(journal), IProceedingsGrain
{
    private ActivityId Id => new(IdText);

    public async Task<Outcome<PartView>> Write(
        Command command,
        PartId part,
        int basedOn,
        PartText text,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(command.By, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var prepared = ActivityProceedings.ValidateAndNormalisePart(standing.Value, part, text, clock.Now());
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        var (writtenPart, storedText) = prepared.Value;
        var addsFindings = await findings.AddsToPublicReport(
            Journal.Stream,
            standing.Value,
            Committed.FindPart(part),
            storedText,
            ReportFindings.ValidConfirmations(command.By, text.ConfirmedFindings),
            cancellation
        );
        var erasesEarlier = text.ErasesEarlier && basedOn > 0;
        PartRedaction earlierVersions = new(part, Version: null, ErasedTexts.AfterCorrection);
        var outcome = erasesEarlier
            ? await RecordRedactionAndEraseTexts(
                command,
                Decide,
                [storedText],
                standing.Value,
                earlierVersions,
                cancellation
            )
            : await Record(command, Decide, AppendExtras.None with { Texts = [storedText] }, cancellation);
        return outcome.Select(it => new PartView(
            it.State.FindPart(part)!.WithTitleIfMissing(storedText.Title).Summary,
            storedText.Body
        ));

        Decision<ProceedingsEvent> Decide(ActivityProceedings proceedings) =>
            proceedings.WritePart(standing.Value, basedOn, writtenPart, addsFindings);
    }

    public async Task<Outcome<PartView>> Redact(
        Command command,
        PartRedaction redaction,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(command.By, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var outcome = await RecordRedactionAndEraseTexts(
            command,
            _ => Decision.AlreadySo,
            [],
            standing.Value,
            redaction,
            cancellation
        );

        // The current text: the one of that time may have been erased before a repeated request.
        return await outcome.Then(async _ =>
            (await LoadView(Committed.FindPart(redaction.Part)!, cancellation)).Value!
        );
    }

    public async Task<Outcome<PartView>> Get(Caller by, PartId part, int? version, CancellationToken cancellation)
    {
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var (foundPart, refusal) = Committed.FindVisible(part, standing.Value);
        if (refusal is not null)
        {
            return refusal;
        }

        return await LoadView(foundPart!, version, standing.Value, cancellation);
    }

    public async Task<Outcome<ImmutableArray<PartVersion>>> Versions(
        Caller by,
        PartId part,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(by, cancellation);
        var proceedings = Committed;
        var refusal = standing.Refusal ?? proceedings.FindVisible(part, standing.Value!).Refusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var first = ActivityProceedings.FirstVisibleVersion(proceedings.FindPart(part)!, standing.Value!);
        var versions = await history.ListVersions(Id, part, Math.Max(after, first - 1), limit, cancellation);
        var reasons = await history.LoadRedactionReasons(Journal.Stream, proceedings.Redactions, cancellation);

        // As with updates, only organisers see the authors.
        return versions
            .Select(version =>
                version with
                {
                    Person = standing.Value!.IsOrganiser ? version.Person : null,
                    Redacted = proceedings.RedactionOf(part, version.Number) is { } redaction
                        ? new(redaction.At, reasons.GetValueOrDefault(redaction.ReasonHash))
                        : null,
                }
            )
            .ToImmutableArray();
    }

    public async Task<Outcome<ImmutableArray<PartSummary>>> GroupWork(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var parts = Committed.VisibleGroupWork(standing.Value);
        var titled = await history.WithTitles(Journal.Stream, [.. parts], cancellation);
        return titled.Select(it => it.Summary).ToImmutableArray();
    }

    public async Task<Outcome<ImmutableArray<ReportFinding>>> ListFindings(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var unpublished = Committed.UnpublishedParts(standing.Value);
        return await findings.FindInReport(
            Journal.Stream,
            unpublished,
            standing.Value.Publisher,
            confirmed: [],
            cancellation
        );
    }

    public async Task<bool> HasUnconfirmedFindings(
        OrganisationId publisher,
        ImmutableArray<string> confirmed,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var open = await findings.FindInReport(Journal.Stream, Committed.Parts, publisher, confirmed, cancellation);
        return !open.IsEmpty;
    }

    public async Task<Outcome<MinutesView>> Minutes(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        if (Committed.FindVisible(PartId.Minutes, standing.Value).Refusal is { } refusal)
        {
            return refusal;
        }

        return await LoadView(Committed, standing.Value, cancellation);
    }

    public async Task<Outcome<MinutesView>> Agree(Command command, string hash, CancellationToken cancellation)
    {
        var standing = await LoadActivityStatus(command.By, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        // Recorded anonymously, because taking part is private. The journal holds only the registration's id.
        var outcome = await Record(
            pseudonyms.AnonymiseCommand(command),
            it => it.AgreeToMinutes(command.By, standing.Value, hash),
            cancellation
        );

        // The current minutes: those of that time may have been corrected before a repeated request.
        return await outcome.Then(_ => LoadView(Committed, standing.Value, cancellation));
    }

    public async Task<Outcome<QuotedPart>> Quote(Caller by, PartId part, int? version, CancellationToken cancellation)
    {
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var (foundPart, refusal) = Committed.FindQuotable(part, standing.Value);
        if (refusal is not null)
        {
            return refusal;
        }

        var quoted = await LoadView(foundPart!, version, standing.Value, cancellation);
        return quoted.Select(view => new QuotedPart(
            new Provenance(Id, part, view.Part.Version, view.Part.Hash),
            view.Part.Title,
            view.Text,
            standing.Value.Language
        ));
    }

    public async Task<Outcome<ActivityFile>> Report(
        Caller by,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        if (ActivityProceedings.CheckReportVisible(standing.Value) is { } refusal)
        {
            return refusal;
        }

        return await reports.Render(Id, by, Journal.Stream, Committed, format, cancellation);
    }

    private async Task<MinutesView> LoadView(
        ActivityProceedings proceedings,
        ActivityStanding standing,
        CancellationToken cancellation
    )
    {
        var minutes = proceedings.Minutes!;
        return new(
            (await LoadView(minutes, cancellation)).Value!,
            proceedings.Agreed,
            proceedings.Agreements.Count - proceedings.Agreed,
            standing.Seat is { } seat ? proceedings.Agreements.GetValueOrDefault(seat) == minutes.Version : null
        );
    }

    /// <summary>A version that the caller may see; the newest by default.</summary>
    private async Task<Outcome<PartView>> LoadView(
        ProceedingsPart newest,
        int? version,
        ActivityStanding standing,
        CancellationToken cancellation
    )
    {
        var proceedings = Committed;
        if (version is null || version == newest.Version)
        {
            return await LoadView(newest, cancellation);
        }

        var isHidden = version < ActivityProceedings.FirstVisibleVersion(newest, standing);
        if (isHidden || await history.FindVersion(Id, newest.Id, version.Value, cancellation) is not { } part)
        {
            return ProceedingsRefusals.NoVersion;
        }

        var isRedacted = proceedings.RedactionOf(part.Id, part.Version) is not null;
        return isRedacted ? ProceedingsRefusals.Redacted : await LoadView(part, cancellation);
    }

    /// <summary>A text can also be erased with another one that said the same.</summary>
    private async Task<Outcome<PartView>> LoadView(ProceedingsPart part, CancellationToken cancellation) =>
        await history.LoadView(Journal.Stream, part, cancellation) is { } view ? view : ProceedingsRefusals.Redacted;

    private static ImmutableArray<string> RedactedHashes(Decision<ProceedingsEvent> decision) =>
        decision.Events is [PartRedacted redacted] ? redacted.Hashes : [];

    private async Task<Outcome<ActivityStanding>> LoadActivityStatus(Caller by, CancellationToken cancellation)
    {
        var standing = await GrainFactory.Activity(Id).GetStatusForCaller(by, cancellation);
        DeactivateSoonIfUnknown();

        return standing;
    }

    private Task<Outcome<Versioned<ActivityProceedings>>> RecordRedactionAndEraseTexts(
        Command command,
        Func<ActivityProceedings, Decision<ProceedingsEvent>> decide,
        ImmutableArray<StoredText> texts,
        ActivityStanding standing,
        PartRedaction redaction,
        CancellationToken cancellation
    )
    {
        return RecordAndErase(
            command,
            decide,
            Plan,
            it => (it.Parts.Sum(part => part.Version), it.Redactions.Length),
            cancellation,
            ProceedingsRefusals.WrittenMeanwhile
        );

        async Task<ErasurePlan<ProceedingsEvent>> Plan(
            ActivityProceedings before,
            ImmutableArray<ProceedingsEvent> events
        )
        {
            var reason = StoredTextFactory.FromBody(redaction.Reason);
            var versions = redaction.Version is { } one
                ?
                [
                    .. new[]
                    {
                        await history.FindVersion(Id, redaction.Part, one, cancellation),
                    }.OfType<ProceedingsPart>(),
                ]
                : await history.LoadAllVersions(Id, redaction.Part, cancellation);
            var decision = events
                .Aggregate(before, (state, change) => state.With(change))
                .RedactEarlierVersions(standing, redaction, versions, reason.Hash, clock.Now());
            return new(
                decision,
                new AppendExtras(
                    [.. texts, reason],
                    ErasedTexts.ErasureAppendExtras(Journal.Stream, RedactedHashes(decision)).ExtraStatements
                )
            );
        }
    }
}
