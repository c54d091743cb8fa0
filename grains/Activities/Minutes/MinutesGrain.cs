using NetworkBackend.Activities;
using NetworkBackend.Minutes.Reports;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Minutes;

/// <summary>Holds an activity's minutes and group work, with their versions and the participants' agreement.</summary>
/// <remarks>Gets the caller's permissions from the activity first. They apply until the request ends.</remarks>
[GrainType("proceedings")]
internal sealed class MinutesGrain(
    IJournal<ActivityMinutes, MinutesEvent> journal,
    PartHistory history,
    ActivityReports reports,
    ReportFindings findings,
    RegistrantPseudonyms pseudonyms,
    TimeProvider clock
) : EventSourcedGrain<ActivityMinutes, MinutesEvent>(journal), IMinutesGrain
{
    private ActivityId Id => new(IdText);

    public async Task<Outcome<PartView>> WritePart(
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

        var prepared = ActivityMinutes.ValidateAndNormalisePart(standing.Value, part, text, clock.Now());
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

        Decision<MinutesEvent> Decide(ActivityMinutes proceedings) =>
            proceedings.WritePart(standing.Value, basedOn, writtenPart, addsFindings);
    }

    public async Task<Outcome<PartView>> RedactPart(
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

    public async Task<Outcome<PartView>> GetPart(Caller by, PartId part, int? version, CancellationToken cancellation)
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

    public async Task<Outcome<ImmutableArray<PartVersion>>> ListPartVersions(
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

        var first = ActivityMinutes.FirstVisibleVersion(proceedings.FindPart(part)!, standing.Value!);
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

    public async Task<Outcome<ImmutableArray<PartSummary>>> ListGroupWork(Caller by, CancellationToken cancellation)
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

    public async Task<Outcome<MinutesView>> GetMinutes(Caller by, CancellationToken cancellation)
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

    public async Task<Outcome<MinutesView>> ApproveMinutes(Command command, string hash, CancellationToken cancellation)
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

    public async Task<Outcome<QuotedPart>> GetPartForQuoting(Caller by, PartId part, int? version, CancellationToken cancellation)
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

    public async Task<Outcome<ActivityFile>> GetReportFile(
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

        if (ActivityMinutes.CheckReportVisible(standing.Value) is { } refusal)
        {
            return refusal;
        }

        return await reports.Render(Id, by, Journal.Stream, Committed, format, cancellation);
    }

    private async Task<MinutesView> LoadView(
        ActivityMinutes proceedings,
        ActivityAccess standing,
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
        MinutesPart newest,
        int? version,
        ActivityAccess standing,
        CancellationToken cancellation
    )
    {
        var proceedings = Committed;
        if (version is null || version == newest.Version)
        {
            return await LoadView(newest, cancellation);
        }

        var isHidden = version < ActivityMinutes.FirstVisibleVersion(newest, standing);
        if (isHidden || await history.FindVersion(Id, newest.Id, version.Value, cancellation) is not { } part)
        {
            return MinutesRefusals.NoVersion;
        }

        var isRedacted = proceedings.RedactionOf(part.Id, part.Version) is not null;
        return isRedacted ? MinutesRefusals.Redacted : await LoadView(part, cancellation);
    }

    /// <summary>A text can also be erased with another one that said the same.</summary>
    private async Task<Outcome<PartView>> LoadView(MinutesPart part, CancellationToken cancellation) =>
        await history.LoadView(Journal.Stream, part, cancellation) is { } view ? view : MinutesRefusals.Redacted;

    private static ImmutableArray<string> RedactedHashes(Decision<MinutesEvent> decision) =>
        decision.Events is [PartRedacted redacted] ? redacted.Hashes : [];

    private async Task<Outcome<ActivityAccess>> LoadActivityStatus(Caller by, CancellationToken cancellation)
    {
        var standing = await GrainFactory.Activity(Id).GetAccess(by, cancellation);
        DeactivateSoonIfUnknown();

        return standing;
    }

    private Task<Outcome<Versioned<ActivityMinutes>>> RecordRedactionAndEraseTexts(
        Command command,
        Func<ActivityMinutes, Decision<MinutesEvent>> decide,
        ImmutableArray<StoredText> texts,
        ActivityAccess standing,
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
            MinutesRefusals.WrittenMeanwhile
        );

        async Task<ErasurePlan<MinutesEvent>> Plan(
            ActivityMinutes before,
            ImmutableArray<MinutesEvent> events
        )
        {
            var reason = StoredTextFactory.FromBody(redaction.Reason);
            var versions = redaction.Version is { } one
                ?
                [
                    .. new[]
                    {
                        await history.FindVersion(Id, redaction.Part, one, cancellation),
                    }.OfType<MinutesPart>(),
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
