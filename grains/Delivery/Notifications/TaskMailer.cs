using Microsoft.Extensions.Logging;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Persons;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Notifications;

/// <summary>E-mail to staff about the new tasks of their organisations.</summary>
internal sealed partial class TaskMailer(
    IReadModel readModel,
    IEventStore store,
    IMailSender mailSender,
    CentreMailboxes mailboxes,
    IGrainFactory grains,
    TimeProvider clock,
    ILogger<TaskMailer> log
) : ISingleton
{
    /// <summary>The type in the queue.</summary>
    public const string Type = "tasks";

    /// <summary>
    /// The maximum number of tasks to read for one organisation. Further ones follow when some of these are done.
    /// </summary>
    public const int MaxTasks = 1_000;

    private const int AtOnce = 200;

    /// <summary>The hour in Norwegian time from which daily messages are sent.</summary>
    private const int Morning = 7;

    /// <summary>Somebody with a role in an organisation, as recipient in the queue.</summary>
    public static string RecipientKeyOf(OrganisationId organisation, PersonId person) => $"{organisation}/{person}";

    /// <summary>Queues a message to everybody who has new tasks and has chosen e-mail about them.</summary>
    public async Task QueueMails(CancellationToken cancellation)
    {
        var never = MailFrequencyNames.NameOf(MailPace.Never);
        for (ImmutableArray<TaskSubscriber> page = []; ; )
        {
            var (organisation, person) = page is [.., var last]
                ? (last.Organisation.Value, last.Person.Value)
                : ("", "");
            page = await readModel.Query(
                $"""
                SELECT person, organisation, pace, address, language, seen, told, mailed FROM attention a
                WHERE pace <> {never} AND (organisation, person) > ({organisation}, {person})
                  AND NOT EXISTS (SELECT 1 FROM mail m WHERE m.recipient = a.organisation || '/' || a.person AND m.next IS NOT NULL)
                ORDER BY organisation, person LIMIT {(long)AtOnce}
                """,
                ReadSubscriber,
                cancellation
            );
            foreach (var group in page.GroupBy(it => it.Organisation))
            {
                await QueueMails(group.Key, [.. group], cancellation);
            }

            if (page.Length < AtOnce)
            {
                return;
            }
        }
    }

    /// <summary>Writes the message about the tasks that are new now.</summary>
    public async Task<WrittenMail> WriteMail(QueuedMail mail, CancellationToken cancellation)
    {
        var (organisation, person) = mail.RecipientKey.Split('/') is [var first, var second]
            ? (first, second)
            : ("", "");
        var subscribers = await readModel.Query(
            $"SELECT person, organisation, pace, address, language, seen, told, mailed FROM attention WHERE person = {person} AND organisation = {organisation}",
            ReadSubscriber,
            cancellation
        );
        if (subscribers is not [{ Frequency: not MailPace.Never } subscriber])
        {
            return WrittenMail.Unneeded;
        }

        var waiting = await ListWaitingTasks(subscriber.Organisation, cancellation);
        waiting = await KeepTasksForRole(subscriber, waiting, cancellation);
        var news = TasksNotSeenOrMailed(subscriber, waiting);
        if (
            news.Length == 0
            || await grains.Person(subscriber.Person).GetRole(subscriber.Organisation, cancellation) == Role.None
        )
        {
            return new(null, [MarkMailedStatement(subscriber, waiting, subscriber.LastMailedAt)]);
        }

        TaskMailRecipient recipient = new(subscriber.Organisation, subscriber.Address, subscriber.Language);
        return new(
            await ComposeTaskMail(mail, recipient, news, cancellation),
            [MarkMailedStatement(subscriber, waiting, clock.Now())]
        );
    }

    public async Task<MailMessage> ComposeTaskMail(
        QueuedMail mail,
        TaskMailRecipient recipient,
        StaffTask[] news,
        CancellationToken cancellation
    )
    {
        var senders = news.SelectMany(it => it.Senders()).Distinct().ToArray();
        var names = await grains.NamesByOrganisationId([recipient.Organisation, .. senders], cancellation);
        var telephones = await ReadPublicTelephones(recipient.IsPublicAddress ? senders : [], cancellation);
        MailText writer = new(
            recipient,
            it => names[it],
            telephones.GetValueOrDefault,
            mailSender.SiteUrl,
            clock.Now()
        );
        var (subject, text) = writer.Compose(news);

        // With further tasks it is another message, which mailboxes must not drop as a copy.
        var id = $"{mail.RecipientKey}/{mail.Type}/{mail.CausedAt:O}/{NameListColumn.Join(news.Select(it => it.Name))}";
        return new(id, recipient.Address, subject, text);
    }

    public async Task<ImmutableArray<StaffTask>> ListWaitingTasks(
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var reader = ReaderCallerFor(organisation);
        var tasks = await grains.StaffTaskQueries.List(reader, organisation, null, MaxTasks, cancellation);
        return tasks.Value;
    }

    private async Task<Dictionary<OrganisationId, string?>> ReadPublicTelephones(
        OrganisationId[] centres,
        CancellationToken cancellation
    )
    {
        Dictionary<OrganisationId, string?> telephones = [];
        foreach (var centre in centres)
        {
            var shownCentre = await grains.CentreQueries.GetForDisplay(centre, cancellation);
            telephones[centre] = shownCentre?.Profile.Contact?.Telephone;
        }

        return telephones;
    }

    private static Caller ReaderCallerFor(OrganisationId organisation) =>
        new(Person: null, organisation, Role.Reader, Scopes: [], Key: null);

    /// <summary>Never throws, so that tasks of one organisation that cannot be read hold up no others.</summary>
    private async Task QueueMails(OrganisationId organisation, TaskSubscriber[] readers, CancellationToken cancellation)
    {
        try
        {
            var all = await ListWaitingTasks(organisation, cancellation);
            foreach (var subscriber in readers)
            {
                var waiting = await KeepTasksForRole(subscriber, all, cancellation);
                var news = TasksNotSeenOrMailed(subscriber, waiting);

                if (news.Any(it => CannotWaitUntilMorning(it) || IsMailAllowedByFrequency(subscriber)))
                {
                    await store.Write(
                        [MailQueue.Add(RecipientKeyOf(organisation, subscriber.Person), Type, clock.Now())],
                        clock.Now(),
                        cancellation
                    );
                }
                else if (
                    news is []
                    && subscriber.AlreadyMailedTasks.WithTasksMarkedAsMailed(waiting) != subscriber.AlreadyMailedTasks
                )
                {
                    await store.Write(
                        [MarkMailedStatement(subscriber, waiting, subscriber.LastMailedAt)],
                        clock.Now(),
                        cancellation
                    );
                }
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotQueued(organisation, e.GetType().Name);
        }
    }

    /// <summary>
    /// Other staff get the leaders' tasks only if no leader has notifications. The public address is no fallback
    /// then, because it gets nothing while any of the staff has them.
    /// </summary>
    private async Task<ImmutableArray<StaffTask>> KeepTasksForRole(
        TaskSubscriber subscriber,
        ImmutableArray<StaffTask> waiting,
        CancellationToken cancellation
    )
    {
        var forAllStaff = waiting.RemoveAll(LeadersTasks.Includes);
        if (forAllStaff.Length == waiting.Length)
        {
            return waiting;
        }

        var role = await grains.Person(subscriber.Person).GetRole(subscriber.Organisation, cancellation);
        var notified = await mailboxes.ListNotifiedStaff(cancellation);
        var reachesLeader = notified.Any(it => it.Organisation == subscriber.Organisation && it.IsLeader);
        return role >= Role.Leader || !reachesLeader ? waiting : forAllStaff;
    }

    /// <summary>Tasks that the reader has seen at the desk are not new.</summary>
    private static StaffTask[] TasksNotSeenOrMailed(TaskSubscriber subscriber, ImmutableArray<StaffTask> waiting)
    {
        var seen = NameListColumn.Split(subscriber.SeenTaskKeys).ToHashSet();
        return subscriber.AlreadyMailedTasks.FindTasksToMail(waiting.Where(it => !seen.Contains(it.Name)));
    }

    /// <summary>
    /// By then, the lead can have finished a corrected text, and a photo of somebody has been public for a night.
    /// </summary>
    private static bool CannotWaitUntilMorning(StaffTask task) =>
        task.IsAskedAgain || task.TellsOf(TaskEventKind.Objected);

    private static Statement MarkMailedStatement(
        TaskSubscriber subscriber,
        ImmutableArray<StaffTask> waiting,
        DateTimeOffset? mailed
    ) =>
        Statement.Of(
            $"""
            UPDATE attention SET told = {subscriber.AlreadyMailedTasks.WithTasksMarkedAsMailed(
                waiting
            ).KnownTaskKeys}, mailed = {mailed}
            WHERE person = {subscriber.Person.Value} AND organisation = {subscriber.Organisation.Value}
            """
        );

    /// <summary>A message in the night does not count as that of the day.</summary>
    private bool IsMailAllowedByFrequency(TaskSubscriber subscriber)
    {
        var now = clock.GetUtcNow();
        var morning = Oslo.InstantOfLocalTime(Oslo.DayOf(now).ToDateTime(new TimeOnly(Morning, 0)));
        var hasTodaysMessage = subscriber.LastMailedAt >= morning;
        return subscriber.Frequency == MailPace.AtOnce || (now >= morning && !hasTodaysMessage);
    }

    private static TaskSubscriber ReadSubscriber(IRow row) =>
        new(
            new PersonId(row.Text("person")),
            new OrganisationId(row.Text("organisation")),
            MailFrequencyNames.Parse(row.Text("pace")),
            row.TextOrNull("address") ?? "",
            row.Text("language"),
            row.Text("seen"),
            new MailedTasks(row.Text("told"), IsPublicAddress: false),
            row.TimeOrNull("mailed")
        );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The new tasks of {Organisation} could not be read for e-mail ({Cause}); it is tried again"
    )]
    private partial void NotQueued(OrganisationId organisation, string cause);

    private sealed record TaskSubscriber(
        PersonId Person,
        OrganisationId Organisation,
        MailPace Frequency,
        string Address,
        string Language,
        string SeenTaskKeys,
        MailedTasks AlreadyMailedTasks,
        DateTimeOffset? LastMailedAt
    );
}
