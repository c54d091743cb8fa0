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
        var prepared = await PrepareSection(number, text, command.By, cancellation);
        var (consultation, _) = await Read(cancellation);
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        if (consultation.CheckCanReadResponse(command.By) is { } refusal)
        {
            return refusal;
        }

        var (section, storedText) = prepared.Value;
        var replaced = await ScanCurrentSection(number, cancellation);
        var scanned = await findings.ScanForSaving(Id, section, storedText.Body, replaced);
        SectionEdit requested = new(basedOn, text, scanned, storedText);
        var edit = await SectionsOf(Committed).AddHistory(requested, cancellation);
        var outcome = await Execute(
            command,
            it => it.Response.ApplyEdit(WorkContextFor(it, command), edit),
            it => it.State.Response.ViewOf(number, storedText.Body),
            cancellation
        );
        return outcome.Succeeded
            ? outcome
            : await SectionsOf(Committed).AddDifferences(outcome.Refusal, edit, cancellation);
    }

    public async Task<Outcome<EditReview>> PreviewSectionEdit(
        Caller by,
        EditToReview edit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, edit.Section)
            ?? await SectionsOf(consultation).Review(edit, cancellation);
    }

    public Task<Outcome<ResponseView>> MoveSection(
        Command command,
        int number,
        int? before,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Response.MoveSection(WorkContextFor(it, command), number, before),
            BuildResponseView,
            cancellation
        );

    public Task<Outcome<ResponseView>> DeleteSection(Command command, int number, CancellationToken cancellation) =>
        Execute(
            command,
            it => it.Response.DeleteSection(WorkContextFor(it, command), number),
            BuildResponseView,
            cancellation
        );

    public Task<Outcome<ResponseView>> AcknowledgeReplacedText(
        Command command,
        OrganisationId organisation,
        int section,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Response.AcknowledgeReplacedText(command.By, organisation, section),
            BuildResponseView,
            cancellation
        );

    public async Task<Outcome<SectionView>> GetSection(Caller by, int number, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, number) is { } refusal
            ? refusal
            : await SectionsOf(consultation).ReadCurrent(number, cancellation);
    }

    public async Task<Outcome<SectionView>> GetSectionAtVersion(
        Caller by,
        int number,
        int version,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, number)
            ?? await SectionsOf(consultation).ReadVersion(number, version, cancellation);
    }

    public async Task<Outcome<ImmutableArray<SectionVersion>>> ListSectionVersions(
        Caller by,
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, number) is { } refusal
            ? refusal
            : await SectionsOf(consultation).ListVersions(number, after, limit, cancellation);
    }

    public async Task<Outcome<VersionDifference>> GetSectionDifference(
        Caller by,
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadSection(by, number)
            ?? await SectionsOf(consultation).Compare(number, from, to, cancellation);
    }

    private SectionReader SectionsOf(Consultation state) => new(readModel, texts, Id, state.Response);

    /// <summary>Creates a section from the given text, or from a quoted part of minutes, and the text to store.</summary>
    private async Task<Outcome<PreparedSection>> PrepareSection(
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
        return quoted.Succeeded ? ResponseTexts.PrepareSection(number, text, quoted.Value) : quoted.Refusal;
    }
}
