using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities.Organisers;

/// <summary>Turns the owner's buttons in the list of organisers into commands.</summary>
internal static class OrganiserCommands
{
    public static async Task<Outcome<DeskResponse>> Send(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var at = request.Context;
        var button = request.PressedButton;
        if (
            !OrganisationId.TryFrom(request.ReadText("senter"), out var other)
            || !OrganiserButtons.OfOwner.Contains(button)
        )
        {
            return at.Words.UnknownButton;
        }

        var activity = at.Grains.Activity(id);
        OrganiserRemoval removal = new(other, IsInvitationOnly: button == OrganiserButtons.TakeBack);
        var outcome =
            button == OrganiserButtons.AskAgain
                ? await activity.Edit(request.CreateCommand(), basedOn: null, InvitationTo(other, at), cancellation)
                : await activity.RemoveOrganiser(request.CreateCommand(), removal, cancellation);
        var message = button switch
        {
            OrganiserButtons.AskAgain => ActivityMessages.OrganiserAskedAgain,
            OrganiserButtons.TakeBack => ActivityMessages.InvitationTakenBack,
            _ => ActivityMessages.OrganiserRemoved,
        };
        var page = $"{at.Links.Activity(id)}?{ActivitySaveFeedback.Organisation}={other}";
        return outcome.Select(_ => DeskResponse.Redirect(page, message));
    }

    private static ActivityChange InvitationTo(OrganisationId other, DeskContext at) =>
        at.Site.IsMemberOrganisation(other)
            ? ActivityChange.None with
            {
                InviteMembers = [other],
            }
            : ActivityChange.None with
            {
                Organisers = [other],
            };
}
