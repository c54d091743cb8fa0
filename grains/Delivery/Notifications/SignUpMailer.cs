using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Notifications;

/// <summary>
/// E-mail about registrations, to people who signed up without an API key or were entered by organisers.
/// </summary>
/// <remarks>
/// <para>Offers of a seat. When a seat at an activity becomes free, the server offers it by e-mail to a person on the
/// waiting list, who has a limited time to accept. The seat stays reserved for that person while the server is still
/// trying to send the e-mail:</para>
/// <para>If the e-mail is still unsent after 15 minutes, the organisers get a task to telephone the person.</para>
/// <para>If the offer expires before the e-mail has been sent, the time to accept starts again.</para>
/// <para>The time to accept also starts again when a delayed e-mail is finally sent, and the e-mail states the new
/// deadline. An e-mail counts as delayed if an earlier attempt to send it was refused, or if it has waited for more
/// than 15 minutes.</para>
/// <para>If the person has no e-mail address, or the server stops retrying the e-mail, the offer waits for a call
/// until the next day of the activity begins. Without a telephone number, it expires at its current deadline.</para>
/// <para>The reference of <c>POST /v1/activities/{id}/registrations</c> says when an offer ends at the latest.</para>
/// </remarks>
internal sealed class SignUpMailer(
    IReadModel readModel,
    IEventStore store,
    MailQueue queue,
    IMailSender mailSender,
    Registrants registrants,
    IGrainFactory grains,
    TimeProvider clock
) : ISingleton
{
    private const int AtOnce = 100;
    private const string Registrations = "registrations";
    private const string Reminders = "reminders";

    /// <summary>The hour in Norwegian time from which people are reminded of the next day.</summary>
    private const int Morning = 10;

    /// <summary>Sorts after all registrations.</summary>
    private const string AfterAll = "~";

    /// <summary>A confirmation that follows an offer within this time leaves its deadline as it is.</summary>
    private static readonly TimeSpan minExtension = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Queues the reminders of the next day's activities and course days, once a day. Whoever has no seat then gets
    /// none.
    /// </summary>
    public async Task QueueReminders(CancellationToken cancellation)
    {
        var now = clock.Now();
        var today = Oslo.DayOf(now);
        if (Oslo.TimeOf(now).Hour < Morning)
        {
            return;
        }

        long dayNumber = today.DayNumber;
        var remindedDays = await readModel.Query(
            $"SELECT seq FROM mail_position WHERE name = {Reminders}",
            row => row.Long("seq"),
            cancellation
        );
        if (remindedDays.Any(it => it >= dayNumber))
        {
            return;
        }

        var tomorrow = today.AddDays(1);
        var running = await readModel.Query(
            $"SELECT id, facts FROM activity_row WHERE ends >= {Oslo.StartOfNextDay(today)} AND dated < {Oslo.StartOfNextDay(tomorrow)}",
            row => (Id: row.Text("id"), Facts: JournalJson.Read<ActivityFacts>(row.Text("facts"))),
            cancellation
        );
        var meeting = running.Where(it =>
            PlannedDays.MeetingDays(it.Facts.Times, it.Facts.Programme).Any(day => day.Day == tomorrow)
        );
        await store.Write(
            [
                .. meeting.Select(activity =>
                    Statement.Of(
                        $"""
                        INSERT INTO mail (recipient, type, at, attempts, next)
                        SELECT registration, {ParticipantMail.Tomorrow}, {now}, 0, {now} FROM registrant WHERE activity = {activity.Id} AND email IS NOT NULL
                        ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
                        """
                    )
                ),
                Statement.Of(
                    $"""
                    INSERT INTO mail_position (name, seq, registration) VALUES ({Reminders}, {dayNumber}, {""})
                    ON CONFLICT (name) DO UPDATE SET seq = excluded.seq
                    """
                ),
            ],
            now,
            cancellation
        );
    }

    /// <summary>Queues a message for each new notification.</summary>
    public async Task QueueMails(CancellationToken cancellation)
    {
        for (var length = AtOnce; length == AtOnce; )
        {
            var positions = await readModel.Query(
                $"SELECT seq, registration FROM mail_position WHERE name = {Registrations}",
                row => (row.Long("seq"), row.Text("registration")),
                cancellation
            );
            var (seq, registration) = positions.Single();
            var next = await readModel.Query(
                $"SELECT DISTINCT seq FROM registration_notice WHERE (seq, registration) > ({seq}, {registration}) ORDER BY seq LIMIT {(long)AtOnce}",
                row => row.Long("seq"),
                cancellation
            );
            length = next.Length;
            if (next is [.., var last])
            {
                // Of several notifications of one type, the last one counts: the message says how things are when it is
                // sent. A renewed offer keeps its attempts, or a full mailbox would hold the seat for ever.
                await store.Write(
                    [
                        Statement.Of(
                            $"""
                            INSERT INTO mail (recipient, type, at, attempts, next)
                            SELECT n.registration, n.type, MAX(n.at), 0, MAX(n.at) FROM registration_notice n JOIN registrant r ON r.registration = n.registration
                            WHERE (n.seq, n.registration) > ({seq}, {registration}) AND n.seq <= {last} AND r.email IS NOT NULL GROUP BY n.registration, n.type
                            ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
                            WHERE mail.type <> {SignUpMail.Offered} OR mail.next IS NULL
                            """
                        ),
                        Statement.Of(
                            $"UPDATE mail_position SET seq = {last}, registration = {AfterAll} WHERE name = {Registrations}"
                        ),
                    ],
                    clock.Now(),
                    cancellation
                );
            }
        }
    }

    /// <summary>Writes the message about a registration as it is now.</summary>
    public async Task<WrittenMail> WriteMail(QueuedMail mail, CancellationToken cancellation)
    {
        RegistrationId id = new(mail.RecipientKey);
        var activities = await readModel.Query(
            $"SELECT activity FROM registrant WHERE registration = {id.Value}",
            row => new ActivityId(row.Text("activity")),
            cancellation
        );

        // The address and the link are read together, so that a new link never goes to the address before it.
        if (
            activities is not [var activityId]
            || await registrants.Find(id, cancellation) is not { Details.Email: { } email } registrant
        )
        {
            return WrittenMail.Unneeded;
        }

        var days = await grains.AgendaQueries.ListActivityOccurrences(activityId, cancellation);
        var schedule = days.Succeeded ? new MailedSchedule(days.Value, clock.GetUtcNow()) : null;
        if (
            schedule is null
            || await ReadSignUpAndActivateLink(activityId, registrant, cancellation) is not { } signUp
            || !SignUpMail.IsStillRelevant(mail.Type, schedule, signUp.Registration)
        )
        {
            return WrittenMail.Unneeded;
        }

        if (
            mail.Type == ParticipantMail.SignedUp
            && await queue.HasPendingMail(mail.RecipientKey, ParticipantMail.Reshaped, cancellation)
        )
        {
            return WrittenMail.Unneeded;
        }

        var message = ParticipantMail.TextHashOf(mail.Type) is { } hash
            ? (await store.ReadTexts($"activity/a:{activityId}", [hash], cancellation)).GetValueOrDefault(hash)?.Body
            : null;
        if (message is null && ParticipantMail.TextHashOf(mail.Type) is not null)
        {
            return WrittenMail.Unneeded;
        }

        var restarted = await ExtendedOfferForDelayedMail(mail, activityId, signUp.Registration, cancellation);
        if (restarted is not null)
        {
            signUp = signUp with { Registration = signUp.Registration with { OfferExpires = restarted.Until } };
        }

        var (untold, told) = await ReadUnmailedChanges(mail, cancellation);
        var (subject, text) = await ComposeSubjectAndText(
            mail.Type,
            schedule with
            {
                UnmailedChanges = untold,
                Telephone = await FindTelephone(schedule.Activity, cancellation),
            },
            signUp,
            message,
            cancellation
        );

        // With each message comes the private link, which is what the first one is for.
        var confirmed = Statement.Of(
            $"DELETE FROM mail WHERE recipient = {mail.RecipientKey} AND type = {ParticipantMail.SignedUp} AND at <= {mail.CausedAt}"
        );
        return new(new MailMessage($"{mail.RecipientKey}/{mail.Type}/{mail.CausedAt:O}", email, subject, text), [])
        {
            StatementsWhenArrived = [confirmed, .. told],
            OnDelivered = restarted is null
                ? null
                : token => grains.Activity(activityId).ExtendSeatOfferDeadline(restarted, token),
        };
    }

    /// <summary>The number of the first organiser that has one, which the activity's page shows too.</summary>
    private async Task<string?> FindTelephone(ActivityView activity, CancellationToken cancellation)
    {
        foreach (var organiser in activity.Organisers.Select(it => it.Id).Prepend(activity.Owner).Distinct())
        {
            var centre = await grains.Centre(organiser).Get(cancellation);
            var telephone = centre.Succeeded
                ? centre.Value.Profile.Contact?.Telephone
                : (await grains.Member(organiser).Get(cancellation)).Value?.Profile.Telephone;
            if (telephone is not null)
            {
                return telephone;
            }
        }

        return null;
    }

    /// <summary>
    /// The later deadline for a delayed message that can be the first news of an offer; null for other messages.
    /// It is recorded only when the message has left, so that failed attempts hold no seat.
    /// </summary>
    private async Task<MailedOffer?> ExtendedOfferForDelayedMail(
        QueuedMail mail,
        ActivityId activity,
        RegistrationView registration,
        CancellationToken cancellation
    )
    {
        var tellsOfSeat = mail.Type is SignUpMail.Offered or ParticipantMail.Reshaped or ParticipantMail.SignedUp;
        var isDelayed = tellsOfSeat && queue.IsDelayed(mail);

        // An offer stops waiting for a call when a message arrives after all, such as the one to a corrected address.
        var mustStateDeadline = isDelayed || registration.WaitsForCall;
        if (registration.OfferExpires is null || !(mustStateDeadline || mail.Type == ParticipantMail.SignedUp))
        {
            return null;
        }

        var deadline = await grains.Activity(activity).PreviewRestartedOfferDeadline(registration.Id, cancellation);
        var givesMoreTime = deadline - registration.OfferExpires > minExtension;
        return deadline is { } until && (mustStateDeadline || givesMoreTime) ? new(registration.Id, until) : null;
    }

    /// <summary>Other sign-ups are mentioned only to a mailbox that gets their e-mail anyway.</summary>
    private async Task<(string Subject, string Text)> ComposeSubjectAndText(
        string type,
        MailedSchedule schedule,
        MailedSignUp signUp,
        string? message,
        CancellationToken cancellation
    )
    {
        var activity = schedule.Activity;
        var registrant = signUp.SignedUpPerson;
        if (type is SignUpMail.Cancelled or ParticipantMail.SignedUp && !schedule.IsCancelledOrPostponed)
        {
            var remaining = (await OtherSignUpsOfMailbox(activity.Id, registrant, cancellation))
                .Where(it => it.Registration is { State: not RegistrationState.Cancelled, IsMuted: false })
                .FirstOrDefault(it =>
                    ContactComparison
                        .WordsOfName(it.SignedUpPerson.Details!.Name)
                        .SetEquals(ContactComparison.WordsOfName(registrant.Details!.Name))
                );
            if (remaining is not null && type == ParticipantMail.SignedUp)
            {
                type = SignUpMail.SignedUpAgain;
            }
            else if (remaining is not null)
            {
                type = SignUpMail.DuplicateEnded;
                signUp = remaining;
            }
        }

        var (subject, text) = SignUpMail.Compose(
            type,
            schedule,
            signUp.Registration,
            signUp.LinkCode,
            mailSender.SiteUrl,
            message,
            registrant.SignUpLanguage
        );
        var further =
            type == ParticipantMail.LostLink ? await OtherSignUpsOfMailbox(activity.Id, registrant, cancellation) : [];
        var links =
            from other in further
            where !other.Registration.IsMuted
            let language = other.SignedUpPerson.SignUpLanguage ?? activity.Profile.Language
            select SignUpMail.OtherSignUpParagraph(
                mailSender.SiteUrl,
                activity.Id,
                other.LinkCode,
                other.Registration.State,
                new PhraseSelector(language)
            );
        return (subject, text + string.Concat(links));
    }

    private async Task<List<MailedSignUp>> OtherSignUpsOfMailbox(
        ActivityId activity,
        Registrant registrant,
        CancellationToken cancellation
    )
    {
        List<MailedSignUp> others = [];
        foreach (var other in await registrants.FindByContact(activity, registrant.Details!, cancellation))
        {
            if (
                other.Registration != registrant.Registration
                && await ReadSignUpAndActivateLink(activity, other, cancellation) is { } signUp
            )
            {
                others.Add(signUp);
            }
        }

        return others;
    }

    /// <summary>Reads a registration with the link that its e-mails have, and makes that link work.</summary>
    private async Task<MailedSignUp?> ReadSignUpAndActivateLink(
        ActivityId activity,
        Registrant registrant,
        CancellationToken cancellation
    )
    {
        var code = registrants.LinkCodes.CurrentCode(registrant, registrant.Links.LinkKindSentByMail);
        if (
            registrants.LinkCodes.StatementsToActivateCode(registrant, registrant.Links.LinkKindSentByMail) is
            { Length: > 0 } activation
        )
        {
            await store.Write([.. activation], clock.Now(), cancellation);
        }

        var own = await grains.Activity(activity).ListOwnRegistrations(PrivateLink.Of(code), cancellation);
        return own is { Succeeded: true, Value: [var registration, ..] } ? new(registrant, registration, code) : null;
    }

    /// <summary>
    /// All changes that a message stands for, because a later one replaces it in the queue, and the statements that
    /// mark them as mailed.
    /// </summary>
    private async Task<(ScheduleDifference Untold, Statement[] Told)> ReadUnmailedChanges(
        QueuedMail mail,
        CancellationToken cancellation
    )
    {
        if (mail.Type != ParticipantMail.Reshaped)
        {
            return (ScheduleDifference.None, []);
        }

        var notices = await readModel.Query(
            $"""
            SELECT n.seq AS seq, n.difference AS difference
            FROM registrant r JOIN registration_notice n ON n.registration = r.registration
            WHERE r.registration = {mail.RecipientKey} AND n.difference IS NOT NULL AND n.seq > COALESCE(r.told_seq, 0)
              AND n.at <= {mail.CausedAt} AND n.seq <= (SELECT p.seq FROM mail_position p WHERE p.name = {Registrations})
            ORDER BY n.seq
            """,
            row => (Seq: row.Long("seq"), Difference: JournalJson.Read<ScheduleDifference>(row.Text("difference"))),
            cancellation
        );
        if (notices.IsEmpty)
        {
            return (ScheduleDifference.None, []);
        }

        var untold = notices.Aggregate(ScheduleDifference.None, (all, notice) => all.CombineWith(notice.Difference));
        var told = Statement.Of(
            $"UPDATE registrant SET told_seq = {notices[^1].Seq} WHERE registration = {mail.RecipientKey}"
        );
        return (untold, [told]);
    }

    private sealed record MailedSignUp(Registrant SignedUpPerson, RegistrationView Registration, string LinkCode);
}
