using NetworkBackend.Formats.PersonalDataDetector;

namespace NetworkBackend.Consultations;

/// <summary>Shows findings with their passages, which the state does not hold. It serves one request.</summary>
internal sealed class FindingViews(
    ResponseFindings findings,
    ResponseTexts texts,
    ConsultationId id,
    Consultation jointText,
    Caller caller,
    DateTimeOffset now
)
{
    /// <summary>The number of a finding that is shown outside the response's list.</summary>
    private const int Unnumbered = 0;

    private JointResponse Response => jointText.Response;

    public async Task<FindingView> Get(FindingId finding, CancellationToken cancellation)
    {
        var placed = Response.PersonalDataFindings.First(it => it.Finding.Id == finding);
        var passages = await FindPassages(placed, cancellation);
        return ToView(Unnumbered, placed, passages);
    }

    /// <inheritdoc cref="IConsultationPrivacy.ListPersonalDataFindings"/>
    public async Task<ImmutableArray<FindingView>> List(
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var page = Response
            .PersonalDataFindings.Index()
            .Skip(after)
            .Where(it => confirmed is null || Response.ConfirmedFindings.Contains(it.Item.Finding.Id) == confirmed)
            .Take(limit);

        // Each text is scanned once.
        List<FindingView> views = [];
        foreach (var inOneText in page.GroupBy(it => (it.Item.SectionNumber, it.Item.VerdictCentre)))
        {
            var passages = await FindPassages(inOneText.First().Item, cancellation);
            views.AddRange(inOneText.Select(it => ToView(it.Index + 1, it.Item, passages)));
        }

        return [.. views];
    }

    public async Task<ImmutableArray<FindingView>> PreviewSection(
        Section section,
        string text,
        ReplacedFindings replaced
    ) => ToUnconfirmedViews(await findings.ScanInBackground(id, section, text), replaced, section, party: null);

    public async Task<ImmutableArray<FindingView>> PreviewStatement(
        OrganisationId party,
        string words,
        ReplacedFindings replaced
    ) => ToUnconfirmedViews(await findings.ScanInBackground(id, party, words), replaced, section: null, party);

    /// <summary>The passages of all findings in the text that has this one.</summary>
    private async Task<Dictionary<FindingId, FoundPart>> FindPassages(
        PlacedFinding placed,
        CancellationToken cancellation
    )
    {
        if (placed.SectionNumber is { } number)
        {
            var section = Response.Sections[number - 1];
            var body = await texts.ReadText(section.Stored, cancellation);
            return findings
                .Scan(id, number, section.Title, body)
                .ToDictionary(ResponseFindings.IdOf, it => ResponseFindings.PositionOf(it, section.Title));
        }

        var centre = placed.VerdictCentre!.Value;
        var words = await texts.ReadText(Response.FindVerdictOf(centre)!.TextHash!, cancellation);
        return findings
            .Scan(id, centre, words)
            .ToDictionary(ResponseFindings.IdOf, it => ResponseFindings.PositionOf(it, title: null));
    }

    private FindingView ToView(int number, PlacedFinding placed, Dictionary<FindingId, FoundPart> passages) =>
        new(
            number,
            placed.Finding.Id,
            placed.Finding.Kind,
            placed.SectionNumber,
            placed.VerdictCentre,
            passages.GetValueOrDefault(placed.Finding.Id),
            Response.ConfirmedFindings.Contains(placed.Finding.Id)
        )
        {
            CanBeConfirmed = new AllowedActions(jointText, caller, now).CanConfirmFinding(placed),
        };

    private ImmutableArray<FindingView> ToUnconfirmedViews(
        ImmutableArray<Finding> found,
        ReplacedFindings replaced,
        Section? section,
        OrganisationId? party
    ) =>
        [
            .. from finding in found.Take(ResponseFindings.MaxPerText)
            let findingId = ResponseFindings.IdOf(finding)
            where !Response.ConfirmedFindings.Contains(findingId) && !replaced.HasConfirmationFor(finding)
            let part = ResponseFindings.PositionOf(finding, section?.Title)
            select new FindingView(
                Unnumbered,
                findingId,
                finding.Kind,
                section?.Number,
                party,
                part,
                IsConfirmed: false
            )
            {
                CanBeConfirmed = JointResponse.MayConfirmFindings(caller),
            },
        ];
}
