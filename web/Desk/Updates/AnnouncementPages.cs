using NetworkBackend.Activities;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an activity's announcement.</summary>
/// <param name="Update">The announcement.</param>
/// <param name="Activity">The activity.</param>
public sealed record AnnouncementModel(UpdateView Update, ActivityId Activity);

/// <summary>Leads from an announcement to its activity, because changing the copy would tell no participant.</summary>
internal static class AnnouncementPages
{
    /// <summary>The activity that the update in the path announces; null for other updates.</summary>
    public static async Task<ActivityId?> ActivityOf(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<UpdateId>() is not { } id)
        {
            return null;
        }

        // The id of an unlisted activity is its link, so outsiders must not get it from a withdrawn announcement.
        var grains = request.At.Grains;
        var activity = (await grains.UpdateQueries.Announced(id, cancellation))?.Activity;
        var update = activity is null ? null : (await grains.Update(id).Get(request.By, cancellation)).Value;
        return update?.State == UpdateState.Published || update?.Owner == request.Organisation ? activity : null;
    }

    public static DeskHandler UnlessAnnouncement(DeskHandler answer) => async (request, cancellation) =>
        await ActivityOf(request, cancellation) is { } activity
            ? DeskResponse.To($"{request.At.Home}/aktiviteter/{activity}")
            : await answer(request, cancellation);
}
