using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>
/// Answers a private link that does not work. After a restore, its holder may still believe that they have a seat.
/// </summary>
internal static class LostSignUps
{
    private static readonly TimeSpan explainedFor = TimeSpan.FromDays(90);

    /// <summary>
    /// The same for every code and activity, so that it says nothing about who comes. Null without a recent restore.
    /// </summary>
    public static async Task<DeskResponse?> ExplainIfRecentlyRestored(
        IGrainFactory grains,
        PageRenderer renderer,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var restored = await grains.Installation.GetLastRestoreTime(cancellation);
        var isRecent = request.Context.Site.Now - restored < explainedFor;
        if (!isRecent)
        {
            return null;
        }

        // A bookmark can still carry the message that confirmed the sign-up.
        var page = await renderer.RenderDeskPage<LostSignUpPage>(request.Context with { SuccessMessage = null });
        return page with { StatusCode = 404, CountsTowardsGuessLimit = true };
    }
}
