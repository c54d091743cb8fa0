using System.Text.RegularExpressions;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Consultations;

/// <summary>A consultation in a list.</summary>
/// <param name="Submission">The submitted response, if there is one.</param>
public sealed record ListedConsultation(ConsultationView Consultation, SubmissionView? Submission);

/// <summary>The model of the list of consultations.</summary>
/// <param name="Consultations">The consultations, latest deadline first.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
/// <param name="IsLaterPage">True for a page after the first.</param>
public sealed record ShownResponses(
    ImmutableArray<ListedConsultation> Consultations,
    string? NextPageUrl,
    bool IsLaterPage
);

/// <summary>The model of a consultation's page.</summary>
/// <param name="Submission">The submitted response, if there is one.</param>
/// <param name="TextHtml">The text of the submitted response, as sanitised HTML without its title.</param>
public sealed record ShownResponse(
    ConsultationView Consultation,
    SubmissionView? Submission,
    string? TextHtml,
    string TextLanguage
)
{
    /// <summary>
    /// The section of the text that says it in short, as sanitised HTML; null if the centres wrote none.
    /// </summary>
    public string? SummaryHtml { get; init; }
}

/// <summary>Renders the pages of consultations and responses.</summary>
internal sealed partial class ConsultationPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PageSize = 30;

    public static SiteMenuEntry MenuEntry { get; } = new(4, it => it.Responses, it => it.Responses);

    public ImmutableArray<string> RootSegments => ["horingssvar"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["horingssvar"] => RenderList(at, query, cancellation),
            ["horingssvar", var hearing] when SiteLinks.ParseTrailingId<ConsultationId>(hearing, "con") is { } id =>
                RenderConsultation(at, id, cancellation),
            _ => null,
        };

    public bool CanPageBeLarge(string[] path) => path is ["horingssvar", _];

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        SitemapEntry
            .ReadAll<ConsultationView>(
                (last, maxCount) =>
                    grains.ConsultationQueries.List(
                        Caller.Public,
                        state: null,
                        centre: null,
                        last is null ? null : new(last.Deadline, last.Id),
                        maxCount,
                        cancellation
                    ),
                it => new(at.Links.PathOf(it.Id, it.Profile.Title))
            )
            .Prepend(new SitemapEntry(at.Links.Responses));

    private async Task<Outcome<SitePage>> RenderList(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        var before = query.BeforeConsultation is { } place ? new ConsultationCursor(place.Deadline, place.Id) : null;
        var consultations = await grains.ConsultationQueries.List(
            Caller.Public,
            state: null,
            centre: null,
            before,
            PageSize + 1,
            cancellation
        );
        var shownConsultations = consultations[..Math.Min(PageSize, consultations.Length)];
        var more =
            consultations.Length > PageSize
                ? $"{at.Links.Responses}?for={shownConsultations[^1].Deadline.UtcTicks}_{shownConsultations[^1].Id}"
                : null;
        return await renderer.RenderSitePage<ResponsesPage>(
            at,
            new ShownResponses(
                await WithSubmissions(grains, shownConsultations, cancellation),
                more,
                before is not null
            )
        );
    }

    /// <summary>
    /// Returns the consultations with the latest deadlines that the centres have answered, or still can.
    /// </summary>
    public static async Task<ImmutableArray<ListedConsultation>> ReadLatest(
        IGrainFactory grains,
        int number,
        CancellationToken cancellation
    )
    {
        var consultations = await grains.ConsultationQueries.List(
            Caller.Public,
            state: null,
            centre: null,
            before: null,
            PageSize,
            cancellation
        );
        var sentConsultations = consultations.Where(it => it.Response == ResponseState.Submitted);
        var current = consultations.Where(it =>
            it is { Response: ResponseState.Submitted } or { State: not ConsultationState.Closed }
        );

        // The newest sent response comes first, because open consultations have nothing to read yet.
        return await WithSubmissions(
            grains,
            [.. sentConsultations.Take(1).UnionBy(current, it => it.Id).Take(number)],
            cancellation
        );
    }

    private static async Task<ImmutableArray<ListedConsultation>> WithSubmissions(
        IGrainFactory grains,
        ImmutableArray<ConsultationView> consultations,
        CancellationToken cancellation
    ) =>
        [
            .. await Task.WhenAll(
                consultations.Select(async consultation => new ListedConsultation(
                    consultation,
                    consultation.Response == ResponseState.Submitted
                        ? (await grains.Consultation(consultation.Id).GetSubmission(Caller.Public, cancellation)).Value
                        : null
                ))
            ),
        ];

    private async Task<Outcome<SitePage>> RenderConsultation(
        SiteContext at,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var consultation = await grains.Consultation(id).Get(Caller.Public, cancellation);
        if (!consultation.Succeeded)
        {
            return consultation.Refusal;
        }

        var submission = await grains.Consultation(id).GetSubmission(Caller.Public, cancellation);
        var text = submission.Succeeded ? await grains.Consultation(id).GetSubmittedText(cancellation) : null;
        var announced = submission.Succeeded
            ? await grains.Update(submission.Value.Update).Get(Caller.Public, cancellation)
            : null;
        var whole = text?.Value is { } markdown ? LeadingTitlePattern().Replace(markdown, "", 1) : null;
        var language = announced?.Value?.Content.Texts.FirstOrDefault()?.Language ?? "nb";
        var notesLabel = new DocumentPhrases(language).FootnotesLabel;
        var allowsFootnotes = submission.Succeeded && submission.Value.Sections.Any(it => it.AllowsFootnotes);
        return await renderer.RenderSitePage<ResponsePage>(
            at,
            new ShownResponse(
                consultation.Value,
                submission.Value,
                whole is null ? null : FootnoteList.RenderWithNotesBelow(whole, allowsFootnotes, notesLabel),
                language
            )
            {
                SummaryHtml =
                    whole is not null && SummarySectionPattern().Match(whole) is { Success: true } match
                        ? RenderSummary(match.Groups[1].Value, allowsFootnotes)
                        : null,
            }
        );
    }

    /// <summary>Without its footnotes, which the whole text below it has.</summary>
    private static string RenderSummary(string markdown, bool allowsFootnotes) =>
        FootnoteHtml.Replace(FootnoteHtml.RenderMarkdown(markdown, allowsFootnotes), _ => "");

    /// <summary>Matches the section that centres call "Kort sagt" or the like, up to the next heading.</summary>
    [GeneratedRegex(
        @"^(?<level>#{1,3}) (?:\d+\\?\. )?(?:Kort sagt|Kort fortalt|Sammendrag|Samandrag|Oppsummering|In short|Summary)"
            + @"[ \r]*\n(.+?)(?=^(?:##?|\k<level>) |\z)",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex SummarySectionPattern();

    /// <summary>Matches the title at the top of the text, which the page shows already.</summary>
    [GeneratedRegex(@"\A# .*\n+", RegexOptions.CultureInvariant)]
    private static partial Regex LeadingTitlePattern();
}
