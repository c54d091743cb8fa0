using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Consultations;

/// <summary>The sections of a response, and their versions.</summary>
internal sealed partial class ConsultationGrain : IConsultationSections
{
    public async Task<Outcome<SectionView>> WriteSection(
        Command command,
        int number,
        int basedOn,
        SectionText text,
        CancellationToken cancellation
    )
    {
        var (section, storedText, invalid) = await PrepareSection(number, text, command.By, cancellation);
        var refusal = invalid ?? CheckCanReadResponse(command.By);
        if (refusal is not null)
        {
            return refusal;
        }

        // The version before the new one: a command that is based on another one is refused.
        var replaced = text.Replaces
            ? (
                await SectionHistory.ListVersions(readModel, Id, number, basedOn - 1, 1, [], cancellation)
            ).FirstOrDefault()
            : null;
        var writtenSection = await findings.ScanForSaving(Id, section!, storedText!.Body);
        writtenSection = await AddShifts(writtenSection, basedOn, storedText.Body, cancellation);
        var outcome = await Record(
            command,
            it => it.WriteSection(WorkContextFor(it, command), basedOn, text, writtenSection, replaced?.Organisation),
            ExtrasWithTexts([storedText!]),
            cancellation
        );
        if (outcome.Refusal is { Kind: RefusalKind.Stale } stale && basedOn > 0)
        {
            return await RefuseWithDifferences(
                stale,
                number,
                basedOn,
                $"{section!.Title}\n\n{storedText.Body}",
                cancellation
            );
        }

        if (!outcome.Succeeded)
        {
            return outcome.Refusal;
        }

        var response = outcome.Value.State.Response;
        SectionView view = new(response.Sections[number - 1].Summary, storedText.Body)
        {
            PartyChanges = response.PartyChangeCount,
        };
        return outcome.Select(_ => view);
    }

    public async Task<Outcome<EditReview>> PreviewSectionEdit(Caller by, EditToReview edit, CancellationToken cancellation)
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(edit.Section);
        if (refusal is not null)
        {
            return refusal;
        }

        var versions = await ReadVersionsWithTexts(edit.Section, cancellation);
        return new EditReviewer(versions).Review(edit);
    }

    public Task<Outcome<ResponseView>> MoveSection(
        Command command,
        int number,
        int? before,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => it.Response.MoveSection(WorkContextFor(it, command), number, before),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> DeleteSection(Command command, int number, CancellationToken cancellation) =>
        RecordAndViewResponse(
            command,
            it => it.Response.DeleteSection(WorkContextFor(it, command), number),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> AcknowledgeReplacedText(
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

    public async Task<Outcome<SectionView>> GetSection(Caller by, int number, CancellationToken cancellation)
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(number);
        if (refusal is not null)
        {
            return refusal;
        }

        return await BuildView(Committed.Response.Sections[number - 1], cancellation);
    }

    public async Task<Outcome<SectionView>> GetSectionAtVersion(
        Caller by,
        int number,
        int version,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(number);
        if (refusal is not null)
        {
            return refusal;
        }

        var section = await SectionHistory.ReadVersion(readModel, Id, number, version, cancellation);
        return section is null ? ConsultationRefusals.NoSectionVersion : await BuildView(section, cancellation);
    }

    public async Task<Outcome<ImmutableArray<SectionVersion>>> ListSectionVersions(
        Caller by,
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(number);
        if (refusal is not null)
        {
            return refusal;
        }

        var redacted = Committed.Response.RedactedHashes;
        return await SectionHistory.ListVersions(readModel, Id, number, after, limit, redacted, cancellation);
    }

    public async Task<Outcome<VersionDifference>> GetSectionDifference(
        Caller by,
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    )
    {
        var refusal = CheckCanReadResponse(by) ?? CheckSectionExists(number);
        if (refusal is not null)
        {
            return refusal;
        }

        var last = to ?? Committed.Response.Sections[number - 1].Version;
        var first = from ?? Math.Max(1, last - 1);
        var before = await SectionHistory.ReadVersion(readModel, Id, number, first, cancellation);
        var after = await SectionHistory.ReadVersion(readModel, Id, number, last, cancellation);
        if (before is null || after is null)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var oldText = await texts.ReadText(before.Stored, cancellation);
        var newText = await texts.ReadText(after.Stored, cancellation);
        return new VersionDifference(first, last, Difference.RunsBetween(oldText, newText));
    }

    /// <summary>
    /// Creates a section from the given text, or from a quoted part of an activity's proceedings, and the text to
    /// store.
    /// </summary>
    private async Task<(Section? Section, StoredText? Text, Refusal? Refusal)> PrepareSection(
        int number,
        SectionText text,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (text.Source is not { } source)
        {
            return ResponseTexts.PrepareSection(number, text);
        }

        var quoted = await GrainFactory
            .Minutes(source.Activity)
            .GetPartForQuoting(by, source.Part, source.Version, cancellation);
        return quoted.Succeeded
            ? ResponseTexts.PrepareSection(number, text, quoted.Value)
            : (null, null, quoted.Refusal);
    }

    /// <summary>
    /// Adds the differences between the versions to the refusal of a conflicting edit. Nothing of the edit is saved.
    /// </summary>
    private async Task<Outcome<SectionView>> RefuseWithDifferences(
        Refusal stale,
        int number,
        int basedOn,
        string mine,
        CancellationToken cancellation
    )
    {
        var current = Committed.Response.Sections[number - 1];
        var before = await SectionHistory.ReadVersion(readModel, Id, number, basedOn, cancellation);
        if (before is null)
        {
            return stale;
        }

        var original = await ReadTextCoveredBySignature(before, cancellation);
        var theirs = await ReadTextCoveredBySignature(current, cancellation);
        return stale with { Difference = SectionHistory.CompareThreeWay(original, mine, theirs) };
    }

    private async Task<List<VersionWithText>> ReadVersionsWithTexts(int number, CancellationToken cancellation)
    {
        var redacted = Committed.Response.RedactedHashes;
        var versions = await SectionHistory.ListVersions(
            readModel,
            Id,
            number,
            after: 0,
            int.MaxValue,
            redacted,
            cancellation
        );
        var sections = await SectionHistory.ReadAllVersions(readModel, Id, cancellation);
        var hashes = versions.Select(it => sections[(number, it.Number)].Stored).ToList();
        var bodies = await texts.ReadTexts([.. hashes.Distinct()], cancellation);
        return [.. versions.Zip(hashes, (version, hash) => new VersionWithText(version, bodies[hash]))];
    }

    /// <summary>A new section has none, and an outdated or overlong edit is about to be refused.</summary>
    private async Task<Section> AddShifts(Section section, int basedOn, string text, CancellationToken cancellation)
    {
        var previous = Committed.Response.Sections.ElementAtOrDefault(section.Number - 1);
        if (previous?.Version != basedOn || section.Bytes > JointResponse.MaxBytes)
        {
            return section;
        }

        var before = await texts.ReadText(previous.Stored, cancellation);
        return section with { Shifts = ParagraphShift.Between(before, text) };
    }

    private async Task<SectionView> BuildView(Section section, CancellationToken cancellation) =>
        new(section.Summary, await texts.ReadText(section.Stored, cancellation))
        {
            PartyChanges = Committed.Response.PartyChangeCount,
        };
}
