using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Consultations;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Consultations;

/// <summary>The filter and page of a list of consultations.</summary>
internal sealed record ConsultationListFilter(
    ConsultationState? State,
    Selection Selection,
    Page Page,
    ConsultationCursor? Before
) : IBoundParameter, IEndpointParameterMetadataProvider
{
    private const int MaxUrlLength = 2000;
    private const int MaxReferenceLength = 100;

    private static readonly SelectionRules rules = new("centre", "network", "topic", "kind", "from", "to")
    {
        Kinds = SelectionRules.Responses.Kinds,
    };

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Before is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ConsultationListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var state = query.ReadEnum<ConsultationState>("state");
        var selection = query.ReadSelection(rules);
        var url = query.ReadText("url", MaxUrlLength);
        var reference = query.ReadText("reference", MaxReferenceLength);
        var page = query.ReadPaginationParameters();
        return new(
            new ConsultationListFilter(state, selection, page, ParseCursor(page.After))
            {
                Url = url,
                Reference = reference,
            }
        );
    }

    /// <summary>Only consultations with this page among their documents.</summary>
    public string? Url { get; init; }

    /// <summary>Only consultations with this reference of the issuer.</summary>
    public string? Reference { get; init; }

    /// <summary>
    /// The page of consultations that were found by <see cref="Url"/> or <see cref="Reference"/>: a few, sorted like
    /// the list.
    /// </summary>
    public ImmutableArray<ConsultationView> FilterAndPage(ImmutableArray<ConsultationView> consultations) =>
        [.. consultations.Where(it => MatchesFilter(it) && IsAfterCursor(it)).Take(Page.Fetch)];

    private bool MatchesFilter(ConsultationView consultation) =>
        (State is null || consultation.State == State)
        && Selection.Covers(consultation.Deadline)
        && (Selection.Centres.IsEmpty || Selection.Centres.Contains(consultation.Owner))
        && (Selection.Kinds.IsEmpty || Selection.Kinds.Contains(SelectionRules.NameOf(consultation.Profile.Kind)))
        && (Selection.Networks.IsEmpty || Selection.Networks.Any(network => network == consultation.Profile.Network))
        && (Selection.Topics.IsEmpty || Selection.Topics.Any(consultation.Profile.Topics.Contains));

    private bool IsAfterCursor(ConsultationView consultation) =>
        Before is null
        || (consultation.Deadline, consultation.Id.Value).CompareTo((Before.Deadline, Before.Id.Value)) < 0;

    /// <summary>A consultation's sort key, for cursors.</summary>
    public static string CursorKeyOf(ConsultationView consultation) =>
        TimeCursorKey.Format(consultation.Deadline, consultation.Id.Value);

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("state", "Only consultations in this state.", typeof(ConsultationState));
        builder.DocumentSelectionAndEnableCache(
            rules,
            "deadline",
            ("kind", "Without it, op-eds are left out. Until one is submitted, only its parties get it."),
            (
                "centre",
                "A consultation is of the centre that registered it. Staff who name only their own also see those that it responds to."
            )
        );
        builder.DocumentOptionalQueryParameter(
            "url",
            "Only current consultations with this page, also by another copy of its URL. Look here before you register one.",
            typeof(string),
            maximum: MaxUrlLength
        );
        builder.DocumentOptionalQueryParameter(
            "reference",
            "Only current consultations with this reference of the issuer. With `url`, one of the two is enough.",
            typeof(string),
            maximum: MaxReferenceLength
        );
        builder.DocumentPaginationParameters();
    }

    private static ConsultationCursor? ParseCursor(string? key) =>
        TimeCursorKey.Parse<ConsultationId>(key) is { } place ? new(place.Time, place.Id) : null;
}
