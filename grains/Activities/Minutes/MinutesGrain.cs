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

    private MinutesViews Views => field ??= new(Id, Journal.Stream, history);

    public async Task<Outcome<PartView>> WritePart(
        Command command,
        PartId part,
        int basedOn,
        PartText text,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        var prepared = ActivityMinutes.ValidateAndNormalisePart(access.Value, part, text, clock.Now());
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        var (writtenPart, storedText) = prepared.Value;
        var addsFindings = await findings.AddsToPublicReport(
            Journal.Stream,
            access.Value,
            Committed.FindPart(part),
            storedText,
            ReportFindings.ValidConfirmations(command.By, text.ConfirmedFindings),
            cancellation
        );
        var erasesEarlier = text.ErasesEarlier && basedOn > 0;
        PartRedaction earlierVersions = new(part, Version: null, ErasedTexts.AfterCorrection);
        return await Execute(
            command,
            it => it.WritePart(access.Value, basedOn, writtenPart, storedText, addsFindings),
            it => new PartView(it.State.FindPart(part)!.WithTitleIfMissing(storedText.Title).Summary, storedText.Body),
            cancellation,
            erasure: erasesEarlier ? SearchForVersions(access.Value, earlierVersions, cancellation) : null
        );
    }

    public async Task<Outcome<PartView>> RedactPart(
        Command command,
        PartRedaction redaction,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        // Answers with the current text: the one of that time may have been erased before a repeated request.
        return await Execute(
            command,
            _ => Decision.AlreadySo,
            (_, _, _) => Views.LoadCurrentPart(Committed.FindPart(redaction.Part)!, cancellation),
            cancellation,
            erasure: SearchForVersions(access.Value, redaction, cancellation)
        );
    }

    public async Task<Outcome<MinutesView>> ApproveMinutes(Command command, string hash, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        // Recorded anonymously, because taking part is private. The journal holds only the registration's id.
        // Answers with the current minutes: those of that time may have been corrected before a repeated request.
        return await Execute(
            pseudonyms.AnonymiseCommand(command),
            it => it.AgreeToMinutes(command.By, access.Value, hash),
            (_, _, _) => Views.LoadMinutes(Committed, access.Value, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<PartView>> GetPart(Caller by, PartId part, int? version, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.FindVisible(part, access.Value!).Refusal;
        return refusal ?? await Views.LoadVersion(Committed, part, version, access.Value!, cancellation);
    }

    public async Task<Outcome<ImmutableArray<PartVersion>>> ListPartVersions(
        Caller by,
        PartId part,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.FindVisible(part, access.Value!).Refusal;
        return refusal is null
            ? await Views.ListVersions(Committed, part, after, limit, access.Value!, cancellation)
            : refusal;
    }

    public async Task<Outcome<ImmutableArray<PartSummary>>> ListGroupWork(Caller by, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        return await access.Then(it => Views.ListGroupWork(Committed, it, cancellation));
    }

    public async Task<Outcome<ImmutableArray<ReportFinding>>> ListFindings(Caller by, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        return await access.Then(it =>
            findings.FindInReport(
                Journal.Stream,
                Committed.UnpublishedParts(it),
                it.Publisher,
                confirmed: [],
                cancellation
            )
        );
    }

    public async Task<bool> HasUnconfirmedFindings(
        OrganisationId publisher,
        ImmutableArray<string> confirmed,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        var open = await findings.FindInReport(Journal.Stream, current.State.Parts, publisher, confirmed, cancellation);
        return !open.IsEmpty;
    }

    public async Task<Outcome<MinutesView>> GetMinutes(Caller by, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.FindVisible(PartId.Minutes, access.Value!).Refusal;
        return refusal is null ? await Views.LoadMinutes(Committed, access.Value!, cancellation) : refusal;
    }

    public async Task<Outcome<ActivityFile>> GetReportFile(
        Caller by,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(by, cancellation);
        if ((access.Refusal ?? ActivityMinutes.CheckReportVisible(access.Value!)) is { } refusal)
        {
            return refusal;
        }

        return await reports.Render(Id, by, Journal.Stream, Committed, format, cancellation);
    }

    public async Task<Outcome<QuotedPart>> GetPartForQuoting(
        Caller by,
        PartId part,
        int? version,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.FindQuotable(part, access.Value!).Refusal;
        var quoted = refusal ?? await Views.LoadVersion(Committed, part, version, access.Value!, cancellation);
        return quoted.Select(view => new QuotedPart(
            new Provenance(Id, part, view.Part.Version, view.Part.Hash),
            view.Part.Title,
            view.Text,
            access.Value!.Language
        ));
    }

    /// <summary>Reads first, so that the grain of an invented id is deactivated although the activity refuses.</summary>
    private async Task<Outcome<ActivityAccess>> ReadWithAccess(Caller by, CancellationToken cancellation)
    {
        await Read(cancellation);
        return await GrainFactory.Activity(Id).GetAccess(by, cancellation);
    }

    /// <summary>The state has only the current versions, so an erasure looks the earlier ones up.</summary>
    private ErasureSearch<ActivityMinutes, MinutesEvent> SearchForVersions(
        ActivityAccess access,
        PartRedaction redaction,
        CancellationToken cancellation
    )
    {
        return new(
            Plan,
            it => (it.Parts.Sum(part => part.Version), it.Redactions.Length),
            MinutesRefusals.WrittenMeanwhile
        );

        async Task<Decision<MinutesEvent>> Plan(ActivityMinutes before, ImmutableArray<MinutesEvent> events)
        {
            var versions = await history.LoadVersionsToErase(Id, redaction, cancellation);
            return before.With(events).RedactEarlierVersions(access, redaction, versions, clock.Now());
        }
    }
}
