using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Html.Converting;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Finding, confirming and erasing personal data in a response.</summary>
internal sealed partial class ConsultationGrain : IConsultationPrivacy
{
    public async Task<Outcome<FindingView>> ApproveFindingForPublication(
        Command command,
        FindingId finding,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(
            command,
            it => it.Response.ConfirmFinding(WorkContextFor(it, command), finding),
            cancellation
        );
        return await outcome.Then(async current =>
        {
            var confirmed = current.State.Response.PersonalDataFindings.Where(it => it.Finding.Id == finding);
            var shownFindings = await BuildFindingViews(
                current.State,
                command.By,
                [.. confirmed.Select(it => (0, it))],
                cancellation
            );
            return shownFindings[0];
        });
    }

    public async Task<Outcome<ResponseView>> RedactResponse(
        Command command,
        ResponseRedaction redaction,
        CancellationToken cancellation
    )
    {
        var response = Committed.Response;
        var refusal = CheckCanReadResponse(command.By) ?? response.CheckCanRedact(command.By);
        if (refusal is not null)
        {
            return refusal; // before the whole history is read
        }

        var inventory = await textParts.ReadTextInventory(cancellation);
        var hashes = inventory.HashesErasedBy(redaction);
        var outcome = await RecordAndViewResponse(
            command,
            consultation => consultation.RedactResponseTextOrTitle(command.By, redaction, hashes),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes.RemoveAll(response.RedactedHashes.Contains)),
            cancellation
        );
        await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        return outcome;
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> ListPersonalDataFindings(
        Caller by,
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var response = Committed.Response;
        var page = response
            .PersonalDataFindings.Index()
            .Skip(after)
            .Where(one => confirmed is null || response.ConfirmedFindings.Contains(one.Item.Finding.Id) == confirmed)
            .Take(limit);
        return await BuildFindingViews(Committed, by, [.. page.Select(one => (one.Index + 1, one.Item))], cancellation);
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInSection(
        Caller by,
        int number,
        SectionText text,
        CancellationToken cancellation
    )
    {
        var coordinates = await IsNationalCoordinator(by, cancellation);
        var state = Committed;
        var accessRefusal = state.Response.IsBegun
            ? CheckCanReadResponse(by)
            : CheckCanRead(by) ?? state.CheckOwner(by, coordinates);
        var asSaved = (SectionText)CommandTexts.Map(text, TypedLinks.RemoveReaders)!;
        var (section, storedText, invalid) = ResponseTexts.PrepareSection(number, asSaved);
        var refusal = accessRefusal ?? invalid;
        if (refusal is not null)
        {
            return refusal;
        }

        var foundFindings = await findings.ScanUnsavedText(Id, section!, storedText!.Body);
        return UnconfirmedFindingViews(by, foundFindings, section, party: null);
    }

    public async Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInStatement(
        Caller by,
        OrganisationId party,
        string statement,
        CancellationToken cancellation
    )
    {
        var accessRefusal = CheckCanReadResponse(by) ?? JointResponse.CheckCanPreviewStatement(by, party);
        var (words, _, invalid) = ResponseTexts.NormaliseTextForStorage(TypedLinks.RemoveReaders(statement));
        var refusal = accessRefusal ?? invalid;
        if (refusal is not null)
        {
            return refusal;
        }

        return UnconfirmedFindingViews(by, await findings.ScanUnsavedText(Id, party, words!), section: null, party);
    }

    public async Task<ImmutableArray<SearchablePart>> ListSearchableParts(Caller by, CancellationToken cancellation) =>
        CheckCanRead(by) is null ? [.. await textParts.ReadParts(by, cancellation)] : [];

    public async Task<bool> ContainsWords(Caller by, string words, CancellationToken cancellation) =>
        CheckCanRead(by) is null && await textParts.ContainsWords(by, words, cancellation);

    public async Task<ImmutableArray<TextPart>> ListPartsWithWords(
        Caller by,
        string words,
        CancellationToken cancellation
    ) => CheckCanRead(by) is null ? await textParts.FindPartsWithWords(by, words, cancellation) : [];

    /// <summary>The findings with the passages found. Each text is scanned once.</summary>
    private async Task<ImmutableArray<FindingView>> BuildFindingViews(
        Consultation jointText,
        Caller by,
        ImmutableArray<(int Number, PlacedFinding Placed)> page,
        CancellationToken cancellation
    )
    {
        AllowedActions allowed = new(jointText, by, Clock.Now());
        var found = ImmutableArray.CreateBuilder<FindingView>();
        foreach (
            var (place, some) in page.GroupBy(one => (one.Placed.SectionNumber, one.Placed.VerdictCentre))
                .Select(it => (it.Key, it))
        )
        {
            var parts = await Parts(jointText.Response, place.SectionNumber, place.VerdictCentre, cancellation);
            found.AddRange(
                some.Select(one => new FindingView(
                    one.Number,
                    one.Placed.Finding.Id,
                    one.Placed.Finding.Kind,
                    place.SectionNumber,
                    place.VerdictCentre,
                    parts.GetValueOrDefault(one.Placed.Finding.Id),
                    jointText.Response.ConfirmedFindings.Contains(one.Placed.Finding.Id)
                )
                {
                    CanBeConfirmed = allowed.CanConfirmFinding(one.Placed),
                })
            );
        }

        return found.ToImmutable();
    }

    private async Task<Dictionary<FindingId, FoundPart>> Parts(
        JointResponse response,
        int? number,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        if (number is { } sectionNumber)
        {
            var section = response.Sections[sectionNumber - 1];
            return findings
                .Scan(Id, sectionNumber, section.Title, await texts.ReadText(section.Stored, cancellation))
                .ToDictionary(ResponseFindings.IdOf, it => ResponseFindings.PositionOf(it, section.Title));
        }

        var words = await texts.ReadText(response.Verdicts.First(it => it.Centre == centre).TextHash!, cancellation);
        return findings
            .Scan(Id, centre!.Value, words)
            .ToDictionary(ResponseFindings.IdOf, it => ResponseFindings.PositionOf(it, title: null));
    }

    private ImmutableArray<FindingView> UnconfirmedFindingViews(
        Caller caller,
        ImmutableArray<Finding> findings,
        Section? section,
        OrganisationId? party
    ) =>
        [
            .. from finding in findings.Take(ResponseFindings.MaxPerText)
            let id = ResponseFindings.IdOf(finding)
            where !Committed.Response.ConfirmedFindings.Contains(id)
            let part = ResponseFindings.PositionOf(finding, section?.Title)
            select new FindingView(Number: 0, id, finding.Kind, section?.Number, party, part, IsConfirmed: false)
            {
                CanBeConfirmed = JointResponse.MayConfirmFindings(caller),
            },
        ];
}
