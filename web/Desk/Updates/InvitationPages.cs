using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of another organisation's update.</summary>
/// <param name="Accepted">The content that the organisation accepted; null if it has not changed since.</param>
/// <param name="Changes">The changes since then.</param>
/// <param name="Announcement">The same update with its source, if it is an announcement.</param>
public sealed record InvitationModel(
    UpdateView Update,
    UpdateContent? Accepted,
    ImmutableArray<TextChange> Changes,
    AnnouncementModel? Announcement
);

/// <summary>Records what centres say about each other's updates: questions, answers, and words that come with them.</summary>
internal sealed class InvitationPages(IGrainFactory grains) : IDeskSection
{
    /// <summary>The query parameter of an item's page after an answer to an older text.</summary>
    public const string Overtaken = "nytt-innhold";

    /// <summary>The query parameter of an item's page after a question was taken back.</summary>
    public const string TakenBack = "tatt-tilbake";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("answerItem", "POST", UpdateLinks.Route.Answer, Role.Editor, With<UpdateId>(Answer))
            {
                ButtonName = "svar",
                Buttons = ConsentButtons.All,
            },
        ];

    /// <summary>Handles the buttons below an item and in the list of tasks.</summary>
    private async Task<DeskResponse> Answer(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var address = request.At.Links.Update(id);
        var update = grains.Update(id);
        var about = OrganisationId.TryFrom(request.Text("senter"), out var named) ? named : request.Organisation;
        switch (request.Text("svar"))
        {
            case ConsentButtons.TakeBackQuestion:
                var taken = await update.TakeBack(request.Command(), about, cancellation);
                return taken.Succeeded ? DeskResponse.To($"{address}?{TakenBack}=ja") : TooLate(address);
            case ConsentButtons.AskAgain:
                UpdateChange change = new(Texts: null, Topics: null, Tags: null, Networks: null, Invite: null);
                var asked = await update.Revise(request.Command(), change with { AskAgain = [about] }, cancellation);
                return asked.Succeeded ? DeskResponse.To(address, UpdateMessages.AskedAgain) : TooLate(address);
            case ConsentButtons.EraseWords:
                var erased = await update.RedactComments(request.Command(), about, cancellation);
                return erased.Succeeded ? DeskResponse.To(address, SharedMessages.Deleted) : TooLate(address);
            case ConsentButtons.Acknowledge:
                await update.Read(request.Command(), request.Organisation, cancellation);
                return DeskResponse.To(request.At.Home);
            case ConsentButtons.Withdraw when await AnnouncementPages.AnnouncementIn(request, cancellation) is not null:
                // The text would still name them. Its page leads to the source.
                return DeskResponse.To(address);
            case ConsentButtons.Accept or ConsentButtons.Decline or ConsentButtons.Withdraw:
                return await Answer(request, id, address, cancellation);
            default:
                return DeskResponse.To(address);
        }
    }

    private async Task<DeskResponse> Answer(
        DeskRequest request,
        UpdateId id,
        string address,
        CancellationToken cancellation
    )
    {
        var answer = request.Text("svar") switch
        {
            ConsentButtons.Accept => ConsentAnswer.Accept,
            ConsentButtons.Withdraw => ConsentAnswer.Withdraw,
            _ => ConsentAnswer.Decline,
        };
        var outcome = await grains
            .Update(id)
            .Answer(
                request.Command(),
                new(
                    request.Organisation,
                    answer,
                    request.TextOrNull("ord", InvitationAnswerLimits.Comment),
                    request.Number("versjon")
                ),
                cancellation
            );
        if (!outcome.Succeeded)
        {
            var isOvertaken = outcome.Refusal.Code == "consent.new_content";
            return isOvertaken ? DeskResponse.To($"{address}?{Overtaken}=ja") : TooLate(address);
        }

        // The item's page also lets them change the answer.
        return outcome.Value.Centres.First(centre => centre.Id == request.Organisation).Consent switch
        {
            ConsentState.Accepted => TaskPages.AfterAccepting(request.At, id.Value),
            ConsentState.Withdrawn => DeskResponse.To(address, UpdateMessages.ConsentWithdrawn),
            _ => DeskResponse.To(address, SharedMessages.Declined),
        };
    }

    /// <summary>Says that nothing was recorded. What somebody wrote stays among their unsaved texts.</summary>
    private static DeskResponse TooLate(string address) =>
        DeskResponse.To(address, SharedMessages.TooLateToAnswer) with
        {
            HasSaved = false,
        };
}
