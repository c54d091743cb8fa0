using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Consultations;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Consultations;

/// <summary>The selection and page of the feed of open consultations.</summary>
internal sealed record ConsultationFeedFilter(Selection Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public ConsultationCursor? After =>
        TimeCursorKey.Parse<ConsultationId>(Page.After) is { } key ? new(key.Time, key.Id) : null;

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && After is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ConsultationFeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new ConsultationFeedFilter(
                query.ReadSelection(SelectionRules.Consultations),
                query.ReadPaginationParameters()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(SelectionRules.Consultations, "deadline");
        builder.DocumentPaginationParameters();
    }
}
