using System.Globalization;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Sources;
using NetworkBackend.Imports;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Imports;

/// <summary>An imported update and an update of the centre that may be duplicates.</summary>
internal sealed record MergeProposalResponse(UpdateId Update, UpdateId Into, DateTimeOffset At)
{
    public static MergeProposalResponse From(MergeProposal proposal) =>
        new(proposal.Imported, proposal.Into, proposal.At);
}

internal sealed class NewsImportEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/centres/{id}/merge-proposals").InChapter(SourceEndpoints.Chapter);
        group
            .MapMethods("", Endpoints.GetAndHeadMethods, ListMergeProposals)
            .WithOperation(NewsImportOperations.ListMergeProposals);
        group
            .MapDelete("/{update}/{into}", DismissMergeProposal)
            .WithOperation(NewsImportOperations.DismissMergeProposal);
    }

    private static async Task<ApiResult<ListResponse<MergeProposalResponse>>> ListMergeProposals(
        OrganisationId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (!long.TryParse(page.After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after))
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains.NewsImportQueries.ListMergeProposals(caller, id, after, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(
                outcome.Value,
                it => it.Seq.ToString(CultureInfo.InvariantCulture),
                MergeProposalResponse.From
            )
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<NoContent>> DismissMergeProposal(
        OrganisationId id,
        UpdateId update,
        UpdateId into,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.NewsImport(id).DismissMergeProposal(write.Command, update, into, cancellation)).ToResult(_ =>
            NoContent.Instance
        );
}
