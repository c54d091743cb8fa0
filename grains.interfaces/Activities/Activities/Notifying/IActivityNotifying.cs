namespace NetworkBackend.Activities;

/// <summary>E-mails and calls to an activity's participants.</summary>
[Alias("activity-notifying")]
public interface IActivityNotifying : IGrainWithStringKey
{
    /// <summary>
    /// Sends an e-mail to everybody who has a seat. The view lists them in <see cref="ActivityView.Told"/>.
    /// For organisers.
    /// </summary>
    [Alias("send-message-to-participants")]
    Task<Outcome<ActivityView>> SendMessageToParticipants(
        Command command,
        ParticipantMessage message,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records that an organiser has contacted a participant. <paramref name="changesSeen"/> is the
    /// <see cref="ParticipantChanges.Count"/> that the organiser knew of: a later change stays to be told.
    /// For <see cref="FollowUpKind.Message"/>, it is the <see cref="SentMessageView.Number"/> of the last one told.
    /// </summary>
    [Alias("mark-participant-as-contacted")]
    Task<Refusal?> MarkParticipantAsContacted(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    );

    /// <summary>Returns what calls are about. Empty for callers who may not see the participants.</summary>
    [Alias("read-call-log")]
    Task<CallLog> GetCallLog(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Undoes <see cref="MarkParticipantAsContacted"/>, if <see cref="CallLog.Calls"/> has that call. For organisers.
    /// Idempotent.
    /// </summary>
    [Alias("undo-call")]
    Task<Refusal?> UndoCall(Command command, CallReversal reversal, CancellationToken cancellation);

    /// <summary>
    /// Called by the mailer when an offer's delayed e-mail has left. Gives the offer the deadline that it states. Safe
    /// to repeat.
    /// </summary>
    [Alias("extend-seat-offer-deadline")]
    Task ExtendSeatOfferDeadline(MailedOffer offer, CancellationToken cancellation);

    /// <summary>
    /// Returns the participants whom the caller should contact. Empty for callers who may not see them.
    /// </summary>
    /// <param name="hasMail">False if the installation sends no e-mail.</param>
    [Alias("list-participants-to-contact")]
    Task<ImmutableArray<ParticipantFollowUp>> ListParticipantsToContact(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the messages that were sent while the caller's centre was an organiser, oldest first. Empty for callers
    /// who may not see the participants.
    /// </summary>
    [Alias("list-sent-messages")]
    Task<ImmutableArray<SentMessageView>> ListSentMessages(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the messages whose <see cref="MessageAudience"/> includes the caller, newest first, without erased ones.
    /// Empty unless the caller has a seat or an offer.
    /// </summary>
    [Alias("list-received-messages")]
    Task<ImmutableArray<ReceivedMessage>> ListReceivedMessages(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the notifications of a registration, oldest first, after a cursor, at most <paramref name="limit"/>. For
    /// the participant and organisers.
    /// </summary>
    [Alias("list-registration-notices")]
    Task<Outcome<ImmutableArray<RegistrationNotice>>> ListRegistrationNotices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// When an offer would expire if its time to answer began now; null without an offer. For the mailer. It changes
    /// nothing.
    /// </summary>
    [Alias("preview-restarted-offer-deadline")]
    Task<DateTimeOffset?> PreviewRestartedOfferDeadline(RegistrationId id, CancellationToken cancellation);
}
