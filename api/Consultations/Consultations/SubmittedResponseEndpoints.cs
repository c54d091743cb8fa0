using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Consultations;

/// <summary>The selection and page of the submitted responses, in any format.</summary>
internal sealed record ResponseListFilter(Selection Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public ResponseCursor? Before =>
        TimeCursorKey.Parse<ConsultationId>(Page.After) is { } key ? new(key.Time, key.Id) : null;

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Before is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ResponseListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new ResponseListFilter(query.ReadSelection(SelectionRules.Responses), query.ReadPaginationParameters())
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(
            SelectionRules.Responses,
            "submission",
            ("centre", "A response is of those that signed it."),
            ("q", "It searches the consultation."),
            ("member", "A response is of those that signed it."),
            ("kind", "Without it, op-eds are left out.")
        );
        builder.DocumentPaginationParameters();
    }

    public async Task<ListResponse<T>> ReadSubmittedResponsesPage<T>(
        IGrainFactory grains,
        Func<SubmittedResponse, T> view,
        CancellationToken cancellation
    ) =>
        Page.ToListResponse(
            await grains.ConsultationQueries.ListSubmittedResponses(Selection, Before, Page.Fetch, cancellation),
            it => TimeCursorKey.Format(it.Submitted, it.Consultation.Value),
            view
        );
}

/// <summary>A joint response that was submitted.</summary>
/// <param name="Consultation">The consultation that it responds to.</param>
/// <param name="Title">The title of the consultation.</param>
/// <param name="Issuer">The authority that holds the consultation, such as a ministry.</param>
/// <param name="Summary">A sentence that says who answered whom, and which signers have a reservation.</param>
/// <param name="Submitted">When it was submitted.</param>
/// <param name="Centres">The organisations that signed it.</param>
/// <param name="Url">The path of the submission.</param>
/// <param name="Page">The URL of its page on the site.</param>
internal sealed record SubmissionSummaryResponse(
    ConsultationId Consultation,
    string Title,
    string Issuer,
    string Summary,
    DateTimeOffset Submitted,
    ImmutableArray<OrganisationId> Centres,
    string Url,
    string Page
)
{
    /// <summary>What the parties wrote.</summary>
    public JointTextKind Kind { get; init; }

    /// <summary>The network that it was written for.</summary>
    public NetworkId? Network { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    public ImmutableArray<string> Topics { get; init; }

    public static SubmissionSummaryResponse Of(SubmittedResponse response, SiteContext at)
    {
        var item = ListedItem.Of(response, at);
        return new(
            response.Consultation,
            response.Title,
            response.Issuer,
            item.Text,
            response.Submitted,
            response.Centres,
            Url: $"/v1/consultations/{response.Consultation}/submission",
            Page: at.PublicOrigin + item.Address
        )
        {
            Kind = response.Kind,
            Network = response.Network,
            Topics = response.Topics,
        };
    }
}

internal sealed class SubmittedResponseEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/responses")
            .InChapter(ConsultationEndpoints.Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, List)
            .WithOperation(SelectionOperations.ListResponses);

    private static async Task<ApiResult<ListResponse<SubmissionSummaryResponse>>> List(
        ResponseListFilter filter,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var at = await contexts.LoadSiteContext(filter.Selection, http);
        return SelectionContexts.CheckFeedPeriodAndNames(filter.Selection, at) is { } problem
            ? problem
            : await filter.ReadSubmittedResponsesPage(
                grains,
                it => SubmissionSummaryResponse.Of(it, at),
                http.RequestAborted
            );
    }
}
