using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of the updates that have what was erased from another one.</summary>
/// <param name="Id">The update from which it was erased.</param>
public sealed record SimilarUpdatesModel(UpdateId Id, ImmutableArray<SimilarUpdate> Similar);

/// <summary>Erases or keeps the updates that an erasure has found.</summary>
internal sealed class SimilarUpdatePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "similarItemsPage",
                "GET",
                UpdateLinks.Route.SimilarUpdates,
                Role.Reader,
                WithRouteItemOrRedirect<UpdateId>(Show)
            ),
            new(
                "reviewSimilarItems",
                "POST",
                UpdateLinks.Route.SimilarUpdates,
                Role.Editor,
                WithRouteItemOrRedirect<UpdateId>(Review)
            ),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var similar = await grains.Update(id).ListSimilarToReview(request.By, cancellation);
        return similar.IsEmpty
            ? DeskResponse.Redirect(request.Context.Links.Updates)
            : await renderer.RenderDeskPage<SimilarUpdatesPage>(request.Context, new SimilarUpdatesModel(id, similar));
    }

    private async Task<DeskResponse> Review(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var review = SimilarUpdateChoice.Read(request);
        var outcome = await grains.Update(id).ReviewSimilarUpdates(request.CreateCommand(), review, cancellation);
        if (!outcome.Succeeded)
        {
            return await Show(request.WithError(outcome.Refusal), id, cancellation);
        }

        var message = review.Erase.IsEmpty ? UpdateMessages.SimilarKept : UpdateMessages.SimilarErased;
        return DeskResponse.Redirect(request.Context.Links.Updates, message);
    }
}
