using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Asks a borrower whether the host has agreed, before something goes on in its closed house.</summary>
/// <param name="Host">The centre whose house it is.</param>
/// <param name="Path">Where the form was sent.</param>
/// <param name="Back">The page that the question came from.</param>
public sealed record HostQuestion(OrganisationId Host, string Path, string Back)
{
    internal const string Answer = "vert-enig";

    /// <summary>The page with the question; null in the caller's own house, and once it is answered.</summary>
    internal static async Task<DeskResponse?> Ask(
        PageRenderer renderer,
        DeskRequest request,
        OrganisationId? house,
        string back
    )
    {
        if (house is not { } host || host == request.Organisation || request.Has(Answer))
        {
            return null;
        }

        return await renderer.Desk<HostQuestionPage>(request.At, new HostQuestion(host, request.Path, back));
    }
}
