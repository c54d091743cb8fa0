using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Evaluations;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Evaluations;

/// <summary>The filter and page of a comparison.</summary>
internal sealed record ComparisonListFilter(ComparisonFilter Filter, Page Page, ActivityCursor? Before)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly ImmutableArray<string> scales =
    [
        .. CommonQuestions.All.Where(it => it.Kind == QuestionKind.Scale).Select(it => it.Key),
    ];

    private static readonly SelectionRules rules = new("centre", "network", "topic", "tag", "kind", "from", "to")
    {
        Kinds = SelectionRules.NamesOf<ActivityKind>(),
    };

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Before is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ComparisonListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var filter = new ComparisonFilter(
            query.ReadOneOf("question", scales) ?? scales[0],
            query.ReadSelection(rules),
            query.ReadText("series", 64)
        );
        var page = query.ReadPaginationParameters();
        return new(
            new ComparisonListFilter(
                filter,
                page,
                TimeCursorKey.Parse<ActivityId>(page.After) is { } place ? new(place.Time, place.Id) : null
            )
        );
    }

    /// <summary>An activity's sort key, for cursors.</summary>
    public static string CursorKeyOf(ComparedResult result) =>
        TimeCursorKey.Format(result.Dated, result.Activity.Value);

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentChoiceQueryParameter("question", "The standard question. Default: overall.", scales);
        builder.DocumentSelectionAndEnableCache(rules, "start");
        builder.DocumentOptionalQueryParameter("series", "Only activities of this series.", maximum: 64);
        builder.DocumentPaginationParameters();
    }
}
