using NetworkBackend.Ids;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>Answers a request to the desk.</summary>
internal delegate Task<DeskResponse> DeskHandler(DeskRequest request, CancellationToken cancellation);

/// <summary>Reads what a path names; null if it does not exist, or is not the caller's.</summary>
internal delegate Task<T?> RouteItemFinder<T>(DeskRequest request, CancellationToken cancellation)
    where T : class;

/// <summary>
/// Handlers for paths that name something. If it is not found, they lead to the list that it would be in.
/// </summary>
internal static class DeskHandlers
{
    public static DeskHandler WithRouteItemOrRedirect<T>(
        RouteItemFinder<T> find,
        Func<DeskRequest, T, CancellationToken, Task<DeskResponse>> answer
    )
        where T : class =>
        async (request, cancellation) =>
            await find(request, cancellation) is { } found
                ? await answer(request, found, cancellation)
                : request.RedirectToSectionList();

    public static DeskHandler WithRouteItemOrRedirect<TId>(
        Func<DeskRequest, TId, CancellationToken, Task<DeskResponse>> answer
    )
        where TId : struct, IId<TId> =>
        async (request, cancellation) =>
            request.RouteId<TId>() is { } id
                ? await answer(request, id, cancellation)
                : request.RedirectToSectionList();

    public static DeskHandler CreateShowPageHandler<TPage, T>(this PageRenderer renderer, RouteItemFinder<T> find)
        where TPage : DeskPageOf<T>
        where T : class =>
        WithRouteItemOrRedirect(find, (request, model, _) => renderer.RenderDeskPage<TPage>(request.Context, model));
}
