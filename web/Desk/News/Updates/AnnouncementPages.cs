using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an announcement.</summary>
/// <param name="AnnouncedSource">Its activity or joint text.</param>
public sealed record AnnouncementModel(UpdateView Update, Announced AnnouncedSource)
{
    internal string SourceListPath(DeskContext at) =>
        AnnouncedSource.Activity is null ? at.Links.Responses : at.Links.Activities;

    /// <summary>Its page at the desk, or on the site for an organisation that has no part in it.</summary>
    internal string AddressOfSource(DeskContext at) =>
        AnnouncedSource switch
        {
            _ when !Update.Full => at.Site.Links.PathOf(AnnouncedSource),
            { Activity: { } activity } => at.Links.Activity(activity),
            _ => at.Links.Response(AnnouncedSource.Consultation.GetValueOrDefault()),
        };
}

/// <summary>Leads from an announcement to its source, because a change of the copy would not reach it.</summary>
internal static class AnnouncementPages
{
    /// <summary>The field of a form that has informed staff that it concerns the announcement alone.</summary>
    public const string OnlyAnnouncement = "bare-nyheten";

    /// <summary>The announcement in the path; null for other updates.</summary>
    public static async Task<AnnouncementModel?> FindAnnouncement(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<UpdateId>() is not { } id)
        {
            return null;
        }

        var grains = request.Context.Grains;
        var source = await grains.UpdateQueries.GetAnnouncedItemForStaff(
            request.By,
            request.Organisation,
            id,
            cancellation
        );
        if (source is null)
        {
            return null;
        }

        var update = await grains.Update(id).Get(request.By, cancellation);
        return update.Succeeded ? new(update.Value, source) : null;
    }

    public static DeskHandler RedirectAnnouncementToSource(DeskHandler handler) =>
        async (request, cancellation) =>
            await FindAnnouncement(request, cancellation) is { } announcement
                ? DeskResponse.Redirect(announcement.AddressOfSource(request.Context))
                : await handler(request, cancellation);
}
