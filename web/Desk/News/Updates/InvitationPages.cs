using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of another organisation's update.</summary>
/// <param name="Changes">What has changed since the organisation answered; null if nothing has.</param>
/// <param name="Announcement">The same update with its source, if it is an announcement.</param>
public sealed record InvitationModel(UpdateView Update, ChangesSinceAnswer? Changes, AnnouncementModel? Announcement);

/// <summary>
/// Records what centres say about each other's updates: questions, answers, and words that come with them.
/// </summary>
internal sealed class InvitationPages(IGrainFactory grains) : IDeskSection
{
    /// <summary>The query parameter of an item's page after an answer to an older text.</summary>
    public const string Overtaken = "nytt-innhold";

    /// <summary>The hidden field with the comment that the box had at first.</summary>
    public const string ShownComment = "vist-ord";

    /// <summary>The query parameter of an item's page after a question was taken back.</summary>
    public const string TakenBack = "tatt-tilbake";

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "answerItem",
                "POST",
                UpdateLinks.Route.AnswerInvitation,
                Role.Editor,
                WithRouteItemOrRedirect<UpdateId>(AnswerInvitation)
            )
            {
                ButtonName = "svar",
                AllowedButtonValues = ConsentButtons.All,
            },
        ];

    /// <summary>Handles the buttons below an item and in the list of tasks.</summary>
    private async Task<DeskResponse> AnswerInvitation(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var links = request.Context.Links.Update(id);
        var update = grains.Update(id);
        var about = OrganisationId.TryFrom(request.ReadText("senter"), out var namedOrganisation)
            ? namedOrganisation
            : request.Organisation;
        switch (request.ReadText("svar"))
        {
            case ConsentButtons.TakeBackQuestion:
                var taken = await update.RevokeInvitation(request.CreateCommand(), about, cancellation);
                return taken.Succeeded ? DeskResponse.Redirect($"{links}?{TakenBack}=ja") : TooLateResponse(links);
            case ConsentButtons.AskAgain:
                var asked = await update.ReinviteCoPublisher(request.CreateCommand(), about, cancellation);
                return asked.Succeeded
                    ? DeskResponse.Redirect(links, UpdateMessages.AskedAgain)
                    : TooLateResponse(links);
            case ConsentButtons.Remove:
                var removed = await update.RemoveCoPublisher(request.CreateCommand(), about, cancellation);
                return removed.Succeeded
                    ? DeskResponse.Redirect(links, UpdateMessages.CoPublisherRemoved)
                    : TooLateResponse(links);
            case ConsentButtons.EraseWords:
                var erased = await update.RedactComments(request.CreateCommand(), about, cancellation);
                return erased.Succeeded
                    ? DeskResponse.Redirect(links, UpdateMessages.CommentErased)
                    : TooLateResponse(links);
            case ConsentButtons.Acknowledge:
                await MarkShownAnswersAsRead(request, update, cancellation);
                return DeskResponse.Redirect(request.Context.HomePath);
            case ConsentButtons.Withdraw
                when await AnnouncementPages.FindAnnouncement(request, cancellation) is not null:
                // The text would still name them. Its page leads to the source.
                return DeskResponse.Redirect(links);
            case ConsentButtons.Comment when request.ReadTextOrNull("ord") is null:
                return DeskResponse.Redirect(links, UpdateMessages.CommentIsEmpty);
            case ConsentButtons.Accept or ConsentButtons.Decline or ConsentButtons.Withdraw or ConsentButtons.Comment:
                return await AnswerInvitation(request, id, links, cancellation);
            default:
                return DeskResponse.Redirect(links);
        }
    }

    /// <summary>
    /// The task stays if an answer, an erasure, a removal or the withdrawal has come meanwhile, so nobody
    /// dismisses it unseen.
    /// </summary>
    private static async Task MarkShownAnswersAsRead(
        DeskRequest request,
        IUpdateGrain update,
        CancellationToken cancellation
    )
    {
        var latestShown = request.ReadNumber("siste-svar");
        var found = await update.Get(request.By, cancellation);
        var unread = found.Value?.UnreadAnswers ?? [];
        var isWithdrawn = found.Value?.State == UpdateState.Withdrawn;
        var isRemoved = found.Value?.Centres.Any(it => it.Id == request.Organisation && it.IsRemoved) == true;
        if (
            !isWithdrawn
            && !isRemoved
            && found.Value?.UnreadErasure is null
            && !unread.Any(it => it.Number > latestShown)
        )
        {
            await update.MarkNoticesAsRead(request.CreateCommand(), request.Organisation, cancellation);
        }
    }

    /// <summary>An earlier comment that was left in the box is no reason for leaving.</summary>
    private static string? ReadComment(DeskRequest request, ConsentAnswer answer)
    {
        var comment = request.ReadTextOrNull("ord", InvitationAnswerLimits.Comment);
        var isUntouched = comment == request.ReadTextOrNull(ShownComment, InvitationAnswerLimits.Comment);
        return isUntouched && answer != ConsentAnswer.Comment ? null : comment;
    }

    private async Task<DeskResponse> AnswerInvitation(
        DeskRequest request,
        UpdateId id,
        string address,
        CancellationToken cancellation
    )
    {
        var answer = request.ReadText("svar") switch
        {
            ConsentButtons.Accept => ConsentAnswer.Accept,
            ConsentButtons.Withdraw => ConsentAnswer.Withdraw,
            ConsentButtons.Comment => ConsentAnswer.Comment,
            _ => ConsentAnswer.Decline,
        };
        var outcome = await grains
            .Update(id)
            .AnswerInvitation(
                request.CreateCommand(),
                new(request.Organisation, answer, ReadComment(request, answer), request.ReadNumber("versjon")),
                cancellation
            );
        if (!outcome.Succeeded)
        {
            var isOvertaken = outcome.Refusal.Code == "consent.new_content";
            return isOvertaken ? DeskResponse.Redirect($"{address}?{Overtaken}=ja") : TooLateResponse(address);
        }

        // The item's page also lets them change the answer.
        return outcome.Value.Centres.First(centre => centre.Id == request.Organisation).Consent switch
        {
            _ when answer == ConsentAnswer.Comment => DeskResponse.Redirect(address, UpdateMessages.CommentSent),
            ConsentState.Accepted => TaskPages.RedirectAfterAccepting(request.Context, id.Value),
            ConsentState.Withdrawn => DeskResponse.Redirect(address, UpdateMessages.ConsentWithdrawn),
            _ => DeskResponse.Redirect(address, SharedMessages.Declined),
        };
    }

    /// <summary>Says that nothing was recorded. What somebody wrote stays among their unsaved texts.</summary>
    private static DeskResponse TooLateResponse(string address) =>
        DeskResponse.Redirect(address, SharedMessages.TooLateToAnswer) with
        {
            ClearsUnsavedText = false,
        };
}
