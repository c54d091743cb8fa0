using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>Lets an update that is taken over follow its original again.</summary>
internal sealed class FollowAgainPages(IGrainFactory grains) : IDeskSection
{
    /// <summary>The hidden field with the version whose original staff have seen.</summary>
    public const string VersionField = "sett-versjon";

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "followItemAgain",
                "POST",
                UpdateLinks.Route.FollowAgain,
                Role.Editor,
                WithRouteItemOrRedirect<UpdateId>(Follow)
            ),
        ];

    private async Task<DeskResponse> Follow(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var command = request.CreateCommand(expected: request.ReadNumber(VersionField) ?? 0);
        var outcome = await grains.Update(id).FollowOriginal(command, cancellation);
        var message = outcome.Succeeded ? UpdateMessages.FollowsAgain : UpdateMessages.DoesNotFollowAgain;
        return DeskResponse.Redirect(request.Context.Links.Update(id), message);
    }
}
