using NetworkBackend.Html.Converting;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Finding, confirming and erasing personal data in a response.</summary>
internal sealed partial class ConsultationGrain : IConsultationPrivacy
{
    public Task<Outcome<FindingView>> ApproveFindingForPublication(
        Command command,
        FindingId finding,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Response.ApproveFindingForPublication(WorkContextFor(it, command), finding),
            (current, by, _) => FindingViewsOf(current.State, by).Get(finding, cancellation),
            cancellation
        );

    public async Task<Outcome<ResponseView>> RedactResponse(
        Command command,
        ResponseRedaction redaction,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var refusal = consultation.CheckCanReadResponse(command.By) ?? consultation.Response.CheckCanRedact(command.By);
        if (refusal is not null)
        {
            return refusal; // before the whole history is read
        }

        var inventory = await textParts.ReadTextInventory(cancellation);
        var hashes = inventory.HashesErasedBy(redaction);
        return await Execute(
            command,
            it => it.RedactResponseTextOrTitle(command.By, redaction, hashes),
            BuildResponseView,
            cancellation,
            CommandOptions.WaitsForOutbox
        );
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> ListPersonalDataFindings(
        Caller by,
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await FindingViewsOf(consultation, by).List(confirmed, after, limit, cancellation);
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInSection(
        Caller by,
        int number,
        SectionText text,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var coordinates = await IsNationalCoordinator(by, cancellation);
        var asSaved = (SectionText)CommandTexts.Map(text, TypedLinks.RemoveReaders)!;
        var prepared = ResponseTexts.PrepareSection(number, asSaved);
        if (consultation.CheckCanPreviewSection(by, coordinates) is { } refusal)
        {
            return refusal;
        }

        var replaced = await ScanCurrentSection(number, cancellation);
        return await prepared.Then(it =>
            FindingViewsOf(consultation, by).PreviewSection(it.Section, it.Text.Body, replaced)
        );
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInStatement(
        Caller by,
        OrganisationId party,
        string statement,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        var text = ResponseTexts.NormaliseTextForStorage(TypedLinks.RemoveReaders(statement));
        var refusal = consultation.CheckCanReadResponse(by) ?? JointResponse.CheckCanPreviewStatement(by, party);
        if (refusal is not null)
        {
            return refusal;
        }

        var replaced = await ScanCurrentStatement(party, cancellation);
        return await text.Then(it => FindingViewsOf(consultation, by).PreviewStatement(party, it.Body, replaced));
    }

    public async Task<ImmutableArray<SearchablePart>> ListSearchableParts(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanRead(by) is null ? [.. await textParts.ReadParts(by, cancellation)] : [];
    }

    public async Task<WordMatches> GetWordMatches(Caller by, string words, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        return consultation.CheckCanRead(by) is null
            ? await textParts.Search(by, words, cancellation)
            : new(HasAllWords: false, Parts: []);
    }

    private async Task<ReplacedFindings> ScanCurrentSection(int number, CancellationToken cancellation)
    {
        if (Committed.Response.Sections.FirstOrDefault(it => it.Number == number) is not { } section)
        {
            return ReplacedFindings.None;
        }

        var body = await texts.ReadText(section.Stored, cancellation);
        var found = await findings.ScanInBackground(Id, section, body);
        return new(found, Committed.Response.ConfirmedFindings);
    }

    private async Task<ReplacedFindings> ScanCurrentStatement(OrganisationId party, CancellationToken cancellation)
    {
        if (Committed.Response.FindVerdictOf(party)?.TextHash is not { } hash)
        {
            return ReplacedFindings.None;
        }

        var words = await texts.ReadText(hash, cancellation);
        var found = await findings.ScanInBackground(Id, party, words);
        return new(found, Committed.Response.ConfirmedFindings);
    }

    private FindingViews FindingViewsOf(Consultation state, Caller by) =>
        new(findings, texts, Id, state, by, Clock.Now());
}
