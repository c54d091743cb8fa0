using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Responses;
using NetworkBackend.Web.Desk.Updates;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>The update, activity or joint text that a desk page is about.</summary>
/// <param name="RelativePath">The path of its main page, below a desk's start page.</param>
/// <param name="Parties">The organisations that take part or are invited, and so have it at their desks.</param>
internal sealed record JointItemOnPage(string RelativePath, ImmutableArray<OrganisationId> Parties)
{
    /// <summary>Null on other pages. An item that the caller may not see has no parties.</summary>
    public static async Task<JointItemOnPage?> Find(DeskContext at, CancellationToken cancellation)
    {
        if (at.Organisation is null || at.Path.Split('/') is not ["", _, _, _, var id, ..])
        {
            return null;
        }

        var links = DeskLinks.RelativeToHome;
        if (UpdateId.TryFrom(id, out var updateId))
        {
            var update = await at.Grains.Update(updateId).Get(at.By, cancellation);
            return new(links.Update(updateId), CurrentParties(update.Value?.Centres ?? []));
        }

        if (ActivityId.TryFrom(id, out var activityId))
        {
            var activity = await at.Grains.Activity(activityId).Get(at.By, cancellation);
            return new(links.Activity(activityId), CurrentParties(activity.Value?.OrganisersAndMembers() ?? []));
        }

        if (ConsultationId.TryFrom(id, out var consultationId))
        {
            var response = await at.Grains.Consultation(consultationId).GetResponse(at.By, cancellation);
            return new(links.Response(consultationId), response.Value?.Centres ?? []);
        }

        return null;
    }

    private static ImmutableArray<OrganisationId> CurrentParties(IEnumerable<CentreConsent> consents) =>
        [
            .. consents
                .Where(it => it.Consent is ConsentState.Owner or ConsentState.Accepted or ConsentState.Invited)
                .Select(it => it.Id),
        ];
}
