using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>
/// Asks a guest organiser whether the host has agreed, before something takes place on the host's closed premises.
/// </summary>
/// <param name="HostCentre">The centre whose house it is.</param>
/// <param name="FormPath">Where the form was sent.</param>
/// <param name="ReturnPath">The page that the question came from.</param>
public sealed record HostQuestion(OrganisationId HostCentre, string FormPath, string ReturnPath)
{
    internal const string Answer = "vert-enig";

    /// <summary>The page with the question; null on the caller's own premises, and once it is answered.</summary>
    internal static async Task<DeskResponse?> RenderQuestionIfNeeded(
        PageRenderer renderer,
        DeskRequest request,
        OrganisationId? house,
        string back
    )
    {
        if (house is not { } host || host == request.Organisation || request.HasField(Answer))
        {
            return null;
        }

        return await renderer.RenderDeskPage<HostQuestionPage>(
            request.Context,
            new HostQuestion(host, request.Path, back)
        );
    }
}
