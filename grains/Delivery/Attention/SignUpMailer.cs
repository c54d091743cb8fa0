using NetworkBackend.Activities;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Attention;

/// <summary>E-mail about registrations, to people who signed up without an API key or were entered by organisers.</summary>
internal sealed class SignUpMailer(
    IReadModel readModel, IEventStore store, MailQueue queue, IMailSender post, Registrants registrants, IGrainFactory grains, TimeProvider clock) : ISingleton
{
    private const int AtOnce = 100;
    private const string Registrations = "registrations";
    private const string Reminders = "reminders";

    /// <summary>The hour in Norwegian time from which people are reminded of the next day.</summary>
    private const int Morning = 10;

    /// <summary>Sorts after all registrations.</summary>
    private const string AfterAll = "~";

    /// <summary>Queues the reminders of the next day's activities and course days, once a day. Whoever has no seat then gets none.</summary>
    public async Task Remind(CancellationToken cancellation)
    {
        var now = clock.Now();
        var today = Oslo.DayOf(now);
        if (Oslo.TimeOf(now).Hour < Morning || (await readModel.Query(
            $"SELECT seq FROM mail_position WHERE name = {Reminders}", row => row.Long("seq"), cancellation)).Any(it => it >= today.DayNumber))
        {
            return;
        }

        var tomorrow = today.AddDays(1);
        var running = await readModel.Query(
            $"SELECT id, facts FROM activity_row WHERE ends >= {Oslo.EndOf(today)} AND dated < {Oslo.EndOf(tomorrow)}",
            row => (Id: row.Text("id"), Facts: JournalJson.Read<ActivityFacts>(row.Text("facts"))), cancellation);
        var meeting = running.Where(it => PlannedDays.Meetings(it.Facts.Times, it.Facts.Programme).Any(day => day.Day == tomorrow));
        await store.Write(
            [
                .. meeting.Select(it => Statement.Of($"""
                    INSERT INTO mail (recipient, type, at, attempts, next)
                    SELECT registration, {ParticipantMail.Tomorrow}, {now}, 0, {now} FROM registrant WHERE activity = {it.Id} AND email IS NOT NULL
                    ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
                    """)),
                Statement.Of($"""
                    INSERT INTO mail_position (name, seq, registration) VALUES ({Reminders}, {(long)today.DayNumber}, {""})
                    ON CONFLICT (name) DO UPDATE SET seq = excluded.seq
                    """),
            ],
            now, cancellation);
    }

    /// <summary>Queues a message for each new notification.</summary>
    public async Task Queue(CancellationToken cancellation)
    {
        for (var length = AtOnce; length == AtOnce;)
        {
            var (seq, registration) = (await readModel.Query(
                $"SELECT seq, registration FROM mail_position WHERE name = {Registrations}", row => (row.Long("seq"), row.Text("registration")), cancellation))
                .Single();
            var next = await readModel.Query(
                $"SELECT DISTINCT seq FROM registration_notice WHERE (seq, registration) > ({seq}, {registration}) ORDER BY seq LIMIT {(long)AtOnce}",
                row => row.Long("seq"), cancellation);
            length = next.Length;
            if (next is [.., var last])
            {
                // Of several notifications of one type, the last one counts: the message says how things are when it is sent.
                await store.Write(
                    [
                        Statement.Of($"""
                            INSERT INTO mail (recipient, type, at, attempts, next)
                            SELECT n.registration, n.type, MAX(n.at), 0, MAX(n.at) FROM registration_notice n JOIN registrant r ON r.registration = n.registration
                            WHERE (n.seq, n.registration) > ({seq}, {registration}) AND n.seq <= {last} AND r.email IS NOT NULL GROUP BY n.registration, n.type
                            ON CONFLICT (recipient, type) DO UPDATE SET at = excluded.at, attempts = 0, next = excluded.next
                            """),
                        Statement.Of($"UPDATE mail_position SET seq = {last}, registration = {AfterAll} WHERE name = {Registrations}"),
                    ],
                    clock.Now(), cancellation);
            }
        }
    }

    /// <summary>Writes the message about a registration as it is now.</summary>
    public async Task<WrittenMail> Write(QueuedMail mail, CancellationToken cancellation)
    {
        RegistrationId id = new(mail.Recipient);
        var activities = await readModel.Query(
            $"SELECT activity FROM registrant WHERE registration = {id.Value}", row => new ActivityId(row.Text("activity")), cancellation);

        // The address and the link are read together, so that a new link never goes to the address before it.
        if (activities is not [var of] || await registrants.Of(id, cancellation) is not { Details.Email: { } email } who)
        {
            return WrittenMail.Unneeded;
        }

        var code = registrants.Links.CurrentCode(who, who.Links.Mailed);
        if (registrants.Links.Activate(who, who.Links.Mailed) is { Length: > 0 } activation)
        {
            await store.Write([.. activation], clock.Now(), cancellation);
        }

        var days = await grains.AgendaQueries.OfActivity(of, cancellation);
        var schedule = days.Succeeded ? new MailedSchedule(days.Value, clock.GetUtcNow()) : null;
        if (schedule is null
            || (await grains.Activity(of).OwnRegistrations(PrivateLink.Of(code), cancellation)).Value is not [var registration, ..]
            || !SignUpMail.IsTrue(mail.Type, schedule, registration)
            || (mail.Type == ParticipantMail.SignedUp && await queue.HasNews(mail.Recipient, ParticipantMail.Reshaped, cancellation)))
        {
            return WrittenMail.Unneeded;
        }

        var message = ParticipantMail.TextOf(mail.Type) is { } hash
            ? (await store.ReadTexts($"activity/a:{of}", [hash], cancellation)).GetValueOrDefault(hash)?.Body : null;
        if (message is null && ParticipantMail.TextOf(mail.Type) is not null)
        {
            return WrittenMail.Unneeded;
        }

        var (subject, text) = SignUpMail.Of(mail.Type, schedule, registration, code, post.Site, message, who.Language);
        return new(new($"{mail.Recipient}/{mail.Type}/{mail.At:O}", email, subject, text), [])
        {
            // With each message comes the private link, which is what the first one is for.
            WhenArrived = [Statement.Of($"DELETE FROM mail WHERE recipient = {mail.Recipient} AND type = {ParticipantMail.SignedUp} AND at <= {mail.At}")],
        };
    }
}
