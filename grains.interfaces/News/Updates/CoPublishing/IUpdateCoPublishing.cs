namespace NetworkBackend.Updates;

/// <summary>Invitations to co-publish, and their answers.</summary>
[Alias("update-co-publishing")]
public interface IUpdateCoPublishing : IGrainWithStringKey
{
    /// <summary>
    /// Records an invited centre's answer. Accepting a version that has got new content since is refused
    /// (<c>consent.new_content</c>). Idempotent.
    /// </summary>
    [Alias("answer-invitation")]
    Task<Outcome<UpdateView>> AnswerInvitation(
        Command command,
        InvitationAnswer answer,
        CancellationToken cancellation
    );

    /// <summary>Takes back an invitation that the centre has not answered. Idempotent.</summary>
    [Alias("take-back-invitation")]
    Task<Outcome<UpdateView>> RevokeInvitation(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>Invites a centre that declined, withdrew or was removed, also to the same text. Idempotent.</summary>
    [Alias("reinvite-co-publisher")]
    Task<Outcome<UpdateView>> ReinviteCoPublisher(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    );

    /// <summary>
    /// Removes a co-publisher, or takes back its invitation. It cannot accept until it is invited again. Idempotent.
    /// </summary>
    [Alias("remove-co-publisher")]
    Task<Outcome<UpdateView>> RemoveCoPublisher(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Records that a centre has read the answers or corrections in <see cref="UpdateView.Unread"/>. Idempotent.
    /// </summary>
    [Alias("mark-notices-as-read")]
    Task<Outcome<UpdateView>> MarkNoticesAsRead(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Erases everything that a centre ever wrote with its answers. For that centre and the owner. Idempotent.
    /// </summary>
    [Alias("redact-comments")]
    Task<Outcome<UpdateView>> RedactComments(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Compares the current content with the one that a co-publisher accepted last, or that a centre which is asked
    /// again said no to. Null if nothing has changed, or if the caller cannot read for that centre.
    /// </summary>
    [Alias("find-changes-since-answer")]
    Task<ChangesSinceAnswer?> GetChangesSinceAnswer(Caller by, OrganisationId centre, CancellationToken cancellation);
}
