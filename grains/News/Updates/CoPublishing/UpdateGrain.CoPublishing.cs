using NetworkBackend.Centres;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Invitations to co-publish, and their answers.</summary>
internal sealed partial class UpdateGrain : IUpdateCoPublishing
{
    public async Task<Outcome<UpdateView>> AnswerInvitation(
        Command command,
        InvitationAnswer answer,
        CancellationToken cancellation
    )
    {
        var comment = string.IsNullOrWhiteSpace(answer.Comment)
            ? null
            : StoredTextFactory.ToSalted(answer.Comment.Trim());
        ConsentContext context = new(
            ReadWritingNumber: await history.WritingNumberAt(answer.Version, cancellation),
            comment,
            AnsweringCentreIfClosedDown: await GrainFactory.ClosedAmong([answer.Centre], command.By, cancellation)
        );
        return await Execute(
            command,
            (it, viewer) => it.AnswerInvitation(viewer, answer, context, Clock.Now()),
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> RevokeInvitation(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => Execute(command, (it, viewer) => it.RevokeInvitation(viewer, centre, Clock.Now()), cancellation);

    public async Task<Outcome<UpdateView>> ReinviteCoPublisher(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var closed = await GrainFactory.ClosedAmong([centre], command.By, cancellation);
        return await Execute(command, (it, viewer) => it.ReinviteCoPublisher(viewer, centre, closed), cancellation);
    }

    public Task<Outcome<UpdateView>> RemoveCoPublisher(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => Execute(command, (it, viewer) => it.RemoveCoPublisher(viewer, centre, Clock.Now()), cancellation);

    public Task<Outcome<UpdateView>> MarkNoticesAsRead(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => Execute(command, (it, viewer) => it.MarkNoticesAsRead(viewer, centre), cancellation);

    public async Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var hashes = await history.CommentHashesOf(centre, cancellation);
        return await Execute(
            command,
            (it, viewer) => it.RedactComments(viewer, centre, hashes, Clock.Now()),
            cancellation
        );
    }

    public async Task<ChangesSinceAnswer?> GetChangesSinceAnswer(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var visible = await ReadIfVisible(by, cancellation);
        return visible.Succeeded && visible.Value.State.ShowsChangesSinceAnswer(by, centre)
            ? await history.FindChangesSinceAnswer(visible.Value.State, centre, cancellation)
            : null;
    }
}
