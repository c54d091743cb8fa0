using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>Comments on a joint text.</summary>
internal sealed class DiscussionPages(IGrainFactory grains, JointTextPage page) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "comment",
                "POST",
                ResponseLinks.Route.Comment("{del}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(CommentOrResolveThread)
            )
            {
                AllowedButtonValues = [DiscussionButtons.Resolve],
            },
        ];

    private async Task<DeskResponse> CommentOrResolveThread(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var command = request.CreateCommand();
        var section = request.RouteNumber("del") ?? 0;
        var words = request.ReadTextOrNull("kommentar", CommandTextLimits.Comment);
        var outcome = (request.PressedButton, request.ReadNumber("trad")) switch
        {
            (DiscussionButtons.Resolve, { } thread) when words is null => await grain.ResolveThread(
                command,
                thread,
                cancellation
            ),
            _ when words is null => null,
            (DiscussionButtons.Resolve, { } thread) => await grain.AddComment(
                command,
                new NewComment(section, thread, words, ResolvesThread: true),
                cancellation
            ),
            (_, var thread) => await grain.AddComment(command, new NewComment(section, thread, words), cancellation),
        };
        if (outcome?.Refusal is { } refusal)
        {
            return await page.Show(request.WithError(refusal), cancellation);
        }

        return DeskResponse.Redirect(request.Context.Links.Response(id).Discussion) with
        {
            ClearsUnsavedText = true,
        };
    }
}
