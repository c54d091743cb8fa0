using NetworkBackend.Activities;

namespace NetworkBackend.Notifications;

/// <summary>An e-mail that has not arrived yet.</summary>
/// <param name="RecipientKey">
/// A registration, a sign-in address, a centre's public address, or an organisation and one of its people.
/// </param>
/// <param name="Type">What it is about.</param>
/// <param name="CausedAt">When the reason for it occurred. A later reason replaces the message.</param>
/// <param name="Attempts">The number of attempts so far.</param>
internal sealed record QueuedMail(
    string RecipientKey,
    string Type,
    DateTimeOffset CausedAt,
    int Attempts,
    DateTimeOffset DueAt
);

/// <summary>Why a recipient may not have an e-mail.</summary>
/// <param name="IsFollowedUp">True if organisers have told them in a call.</param>
internal sealed record RecipientTrouble(string RecipientKey, MailTrouble Trouble, bool IsFollowedUp);

/// <summary>
/// The e-mails that have not arrived yet. Each has its own attempts, so that one that is not accepted never delays the
/// others. A message is removed after the mail server has accepted it: after a crash in between it is sent again, as
/// the same message.
/// </summary>
internal sealed class MailQueue(IReadModel readModel, IEventStore store, IMailSender mailSender, TimeProvider clock)
    : ISingleton
{
    private const string Taken = "mail.taken";
    private const int AtOnce = 500;

    /// <summary>
    /// At least the number of messages that one recipient can have at once, even after days without a mail server.
    /// </summary>
    private const int Types = 24;

    /// <summary>Long enough for the first attempts. Most delays are over by then, and worry nobody.</summary>
    private static readonly TimeSpan late = TimeSpan.FromMinutes(15);

    /// <summary>An activity that begins so soon is no longer for waiting: people have to be called.</summary>
    private static readonly TimeSpan soon = TimeSpan.FromDays(2);

    /// <summary>Queues a message, in the transaction of its reason.</summary>
    public static Statement Add(string recipient, string type, DateTimeOffset at) =>
        Statement.Of(
            $"""
            INSERT INTO mail (recipient, type, at, attempts, next) VALUES ({recipient}, {type}, {at}, 0, {at})
            ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
            """
        );

    /// <summary>Removes a recipient's message of one type, and those that were given up.</summary>
    public static Statement DeleteStatement(string recipient, string type) =>
        Statement.Of($"DELETE FROM mail WHERE recipient = {recipient} AND (type = {type} OR next IS NULL)");

    /// <summary>True if a message was refused before, or has waited for the mail server.</summary>
    public bool IsDelayed(QueuedMail mail) => mail.Attempts > 0 || mail.CausedAt < clock.Now() - late;

    /// <summary>Removes the messages to people who were erased.</summary>
    public async Task DeleteMailsToErasedPeople(CancellationToken cancellation)
    {
        var erased = await readModel.Query(
            $"""
            SELECT recipient FROM mail m WHERE NOT EXISTS (SELECT 1 FROM registrant r WHERE r.registration = m.recipient)
              AND NOT EXISTS (SELECT 1 FROM attention a WHERE a.organisation || '/' || a.person = m.recipient)
              AND NOT EXISTS (SELECT 1 FROM sign_in_address s WHERE s.id = m.recipient)
              AND m.type <> {CentreMailer.Type}
            """,
            row => row.Text("recipient"),
            cancellation
        );
        foreach (var some in erased.Distinct().Chunk(AtOnce))
        {
            await store.Write(
                [Statements.WithInList("DELETE FROM mail WHERE recipient IN", some)],
                clock.Now(),
                cancellation
            );
        }
    }

    /// <summary>
    /// The next message that is due; null if there is none. New ones come first, so that they never wait for those that
    /// fail.
    /// </summary>
    /// <param name="except">The recipients to whom something is being sent: they get their messages in order.</param>
    public async Task<QueuedMail?> NextDue(IReadOnlyCollection<string> except, CancellationToken cancellation)
    {
        var due = await readModel.Query(
            $"""
            SELECT recipient, type, at, attempts, next FROM mail WHERE next <= {clock.Now()}
            ORDER BY attempts, next, recipient LIMIT {(except.Count + 1L) * Types}
            """,
            row => new QueuedMail(
                row.Text("recipient"),
                row.Text("type"),
                row.Time("at"),
                (int)row.Long("attempts"),
                row.Time("next")
            ),
            cancellation
        );
        return due.FirstOrDefault(it => !except.Contains(it.RecipientKey));
    }

    /// <summary>Records an attempt before it is made. Returns false if another process makes it.</summary>
    public Task<bool> TryBeginAttempt(QueuedMail mail, CancellationToken cancellation)
    {
        long attempts = mail.Attempts;
        var next =
            clock.Now() + (MailRetrySchedule.DelayAfterAttempts(mail.Attempts + 1) ?? MailRetrySchedule.MaxDelay);
        return store.TryWrite(
            [
                Statement.Of(
                    $"""
                    UPDATE mail SET attempts = {mail.Attempts + 1L}, next = {next}
                    WHERE recipient = {mail.RecipientKey} AND type = {mail.Type} AND at = {mail.CausedAt} AND attempts = {attempts}
                    """,
                    Taken
                ),
            ],
            clock.Now(),
            cancellation
        );
    }

    /// <summary>Takes back an attempt that failed for a reason that has nothing to do with the message.</summary>
    public Task UndoAttempt(QueuedMail mail, CancellationToken cancellation)
    {
        long attempts = mail.Attempts;
        return store.Write(
            [
                Statement.Of(
                    $"""
                    UPDATE mail SET attempts = {attempts}, next = {mail.DueAt} WHERE recipient = {mail.RecipientKey} AND type = {mail.Type} AND at = {mail.CausedAt}
                    """
                ),
            ],
            clock.Now(),
            cancellation
        );
    }

    /// <summary>Schedules the next attempt.</summary>
    public Task ScheduleRetry(QueuedMail mail, DateTimeOffset next, CancellationToken cancellation) =>
        store.Write(
            [
                Statement.Of(
                    $"UPDATE mail SET next = {next} WHERE recipient = {mail.RecipientKey} AND type = {mail.Type} AND at = {mail.CausedAt}"
                ),
            ],
            clock.Now(),
            cancellation
        );

    /// <summary>
    /// Makes the messages that wait for a retry due. Each repeats its last attempt, so it has as many left as before.
    /// </summary>
    public Task RepeatLastAttempts(CancellationToken cancellation)
    {
        var now = clock.Now();
        var statement = Statement.Of(
            $"UPDATE mail SET attempts = attempts - 1, next = {now} WHERE attempts > 0 AND next > {now}"
        );
        return store.Write([statement], now, cancellation);
    }

    /// <summary>Keeps a message that did not arrive, so that people can be notified of the failure.</summary>
    public Task MarkUndeliverable(QueuedMail mail, ImmutableArray<Statement> besides, CancellationToken cancellation) =>
        store.Write(
            [
                Statement.Of(
                    $"UPDATE mail SET next = NULL WHERE recipient = {mail.RecipientKey} AND type = {mail.Type} AND at = {mail.CausedAt}"
                ),
                .. besides,
            ],
            clock.Now(),
            cancellation
        );

    /// <summary>
    /// Removes a message that has arrived. It says how things are now, so that earlier ones that were given up do not
    /// matter any more.
    /// </summary>
    public Task DeleteDeliveredMail(
        QueuedMail mail,
        ImmutableArray<Statement> besides,
        CancellationToken cancellation
    ) =>
        store.Write(
            [
                Statement.Of($"DELETE FROM mail WHERE recipient = {mail.RecipientKey} AND next IS NULL"),
                DeleteMailStatement(mail),
                .. besides,
            ],
            clock.Now(),
            cancellation
        );

    /// <summary>Removes a message that nobody needs any more.</summary>
    public Task DeleteUnneededMail(
        QueuedMail mail,
        ImmutableArray<Statement> besides,
        CancellationToken cancellation
    ) => store.Write([DeleteMailStatement(mail), .. besides], clock.Now(), cancellation);

    /// <summary>Which of the recipients may not have an e-mail. Without a mail server, nobody expects any.</summary>
    public async Task<ImmutableDictionary<string, MailTrouble>> TroublesByRecipient(
        IReadOnlyCollection<string> recipients,
        CancellationToken cancellation
    )
    {
        var troubles = await FindWorstTroubles(recipients, cancellation);
        return troubles.ToImmutableDictionary(it => it.RecipientKey, it => it.Trouble);
    }

    /// <summary>One for each recipient who may not have an e-mail. One that no call has settled is the worst.</summary>
    public async Task<ImmutableArray<RecipientTrouble>> FindWorstTroubles(
        IReadOnlyCollection<string> recipients,
        CancellationToken cancellation
    )
    {
        List<RecipientTrouble> troubles = [];
        foreach (var some in mailSender.IsConfigured ? recipients.Chunk(AtOnce) : [])
        {
            var mails = await readModel.Query(
                Statements.WithInList("SELECT recipient, at, next, followed_up FROM mail WHERE recipient IN", some),
                row => new RecipientTrouble(
                    row.Text("recipient"),
                    TroubleIn(row),
                    IsFollowedUp: row.TimeOrNull("followed_up") == row.Time("at")
                ),
                cancellation
            );
            troubles.AddRange(
                from mail in mails
                where mail.Trouble != MailTrouble.None
                group mail by mail.RecipientKey into mine
                select mine.MaxBy(it => (!it.IsFollowedUp, it.Trouble))!
            );
        }

        return [.. troubles];

        MailTrouble TroubleIn(IRow row)
        {
            if (row.TimeOrNull("next") is null)
            {
                return MailTrouble.Failed;
            }

            return row.Time("at") < clock.Now() - late ? MailTrouble.Delayed : MailTrouble.None;
        }
    }

    /// <summary>
    /// The coming activities of an organiser for which somebody may not have received the latest e-mail. A change never
    /// waits, because the date that people know may be much sooner than the new one.
    /// </summary>
    public async Task<ImmutableArray<ActivityId>> ActivitiesWithUndeliveredMail(
        OrganisationId organiser,
        CancellationToken cancellation
    )
    {
        if (!mailSender.IsConfigured)
        {
            return [];
        }

        var now = clock.Now();
        var lateBefore = now - late;
        var soonUntil = now + soon;
        return await readModel.Query(
            $"""
            SELECT DISTINCT a.id FROM mail m JOIN registrant r ON r.registration = m.recipient JOIN activity_row a ON a.id = r.activity
              JOIN activity_label l ON l.activity = a.id AND l.kind = {"any.party"} AND l.value = {organiser.Value}
            WHERE m.type <> {ParticipantMail.LostLink} AND (m.followed_up IS NULL OR m.followed_up <> m.at) AND a.ends > {now}
              AND (m.next IS NULL OR (m.at < {lateBefore} AND (a.dated < {soonUntil} OR m.type = {ParticipantMail.Reshaped})))
            ORDER BY a.id
            """,
            row => new ActivityId(row.Text("id")),
            cancellation
        );
    }

    /// <summary>When the oldest message that is still tried was queued; null if there is none.</summary>
    public async Task<DateTimeOffset?> OldestQueuedAt(CancellationToken cancellation)
    {
        var oldest = await readModel.Query(
            $"SELECT MIN(at) AS at FROM mail WHERE next IS NOT NULL",
            row => row.TimeOrNull("at"),
            cancellation
        );
        return oldest.Single();
    }

    /// <summary>
    /// True if a message of this type is queued already, so that the recipient will be notified of a change anyway.
    /// </summary>
    public async Task<bool> HasPendingMail(string recipient, string type, CancellationToken cancellation)
    {
        var queued = await readModel.Query(
            $"SELECT type FROM mail WHERE recipient = {recipient} AND type = {type} AND next IS NOT NULL",
            row => row.Text("type"),
            cancellation
        );
        return !queued.IsEmpty;
    }

    private static Statement DeleteMailStatement(QueuedMail mail) =>
        Statement.Of(
            $"DELETE FROM mail WHERE recipient = {mail.RecipientKey} AND type = {mail.Type} AND at = {mail.CausedAt}"
        );
}
