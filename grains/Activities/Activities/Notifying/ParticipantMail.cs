namespace NetworkBackend.Activities;

/// <summary>
/// The types of e-mail to participants, and the statements that queue one in the transaction of its reason.
/// The queue holds no text: a message is written when it is sent.
/// </summary>
internal static class ParticipantMail
{
    /// <summary>The first message, which confirms the registration.</summary>
    public const string SignedUp = "registration.signed_up";

    /// <summary>A link that replaces the earlier ones.</summary>
    public const string NewLink = "registration.new_link";

    /// <summary>The same link again, on request.</summary>
    public const string LostLink = "registration.lost_link";

    /// <summary>The reminder before each day.</summary>
    public const string Tomorrow = "activity.tomorrow";

    /// <summary>The message to those who attended.</summary>
    public const string Thanks = "activity.thanks";

    /// <summary>Something differs for the participant.</summary>
    public const string Reshaped = "activity.reshaped";

    private const string Message = "activity.message ";
    private const int AtOnce = 100;

    /// <summary>
    /// The type of an organisers' message: each text has its own, so that a later one does not replace it.
    /// </summary>
    public static string MessageTypeFor(string hash) => $"{Message}{hash}";

    /// <summary>The hash of the text of an organisers' message; null for all other types.</summary>
    public static string? TextHashOf(string type) =>
        type.StartsWith(Message, StringComparison.Ordinal) ? type[Message.Length..] : null;

    /// <summary>Queues a message, in place of an unsent one of the same type.</summary>
    public static Statement Add(RegistrationId recipient, string type, DateTimeOffset now) =>
        Statement.Of(
            $"""
            INSERT INTO mail (recipient, type, at, attempts, next) VALUES ({recipient.Value}, {type}, {now}, 0, {now})
            ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
            """
        );

    /// <summary>Queues a message to those of several participants who have an e-mail address.</summary>
    public static ImmutableArray<Statement> QueueForParticipantsStatements(
        IEnumerable<RegistrationId> recipients,
        string type,
        DateTimeOffset now
    ) =>
        [
            .. recipients
                .Chunk(AtOnce)
                .Select(some =>
                    Statements.WithInList(
                        """
                        INSERT INTO mail (recipient, type, at, attempts, next) SELECT r.registration, @p0, @p1, 0, @p1 FROM registrant r
                        WHERE r.email IS NOT NULL AND NOT EXISTS (SELECT 1 FROM mail m WHERE m.recipient = r.registration AND m.type = @p0) AND r.registration IN
                        """,
                        some.Select(it => it.Value),
                        type,
                        now
                    )
                ),
        ];

    /// <summary>
    /// Queues one message for the sign-ups of a mailbox. Fails if that was done in the last 24 hours.
    /// </summary>
    public static ImmutableArray<Statement> QueueLinkResendStatements(RegistrationId[] signUps, DateTimeOffset now) =>
        [
            .. signUps.Select(recipient =>
                Statement.Of(
                    $"""
                    UPDATE registrant SET link_resent = {now}
                    WHERE registration = {recipient.Value} AND (link_resent IS NULL OR link_resent <= {now.AddDays(-1)})
                    """,
                    "mail.resent"
                )
            ),
            Add(signUps[0], LostLink, now),
        ];

    /// <summary>
    /// Settles the messages that were queued before staff opened the list of people to call. Those that are delayed are
    /// still sent. A later reason gives a message another time, and so needs another call.
    /// </summary>
    public static Statement MarkFollowedUpStatement(RegistrationId recipient, DateTimeOffset listedAt) =>
        Statement.Of($"UPDATE mail SET followed_up = at WHERE recipient = {recipient.Value} AND at <= {listedAt}");

    /// <summary>Asks for a call about the undelivered messages again.</summary>
    public static Statement UndoFollowUpStatement(RegistrationId recipient) =>
        Statement.Of($"UPDATE mail SET followed_up = NULL WHERE recipient = {recipient.Value}");

    /// <summary>Removes all messages to a participant.</summary>
    public static Statement DeleteQueuedMailStatement(RegistrationId recipient) =>
        Statement.Of($"DELETE FROM mail WHERE recipient = {recipient.Value}");
}
