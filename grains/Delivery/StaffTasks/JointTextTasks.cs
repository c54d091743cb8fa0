using NetworkBackend.Consultations;
using NetworkBackend.Networks;

namespace NetworkBackend.StaffTasks;

/// <summary>An organisation's tasks about consultations and joint texts.</summary>
internal sealed class JointTextTasks(
    IReadModel readModel,
    IGrainFactory grains,
    OwnStepReminders reminders,
    TimeProvider clock
) : ISingleton
{
    /// <summary>How long a lead is asked to send a published text whose deadline has passed.</summary>
    private static readonly TimeSpan timeToSendLate = TimeSpan.FromDays(7);

    /// <summary>
    /// How long parties are shown a notice that a text has ended, unless they note it. It outlasts a summer holiday.
    /// </summary>
    private static readonly TimeSpan timeToHearOfEnd = TimeSpan.FromDays(60);

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        List<StaffTask> tasks = [.. await HearingTasks(centre, cancellation)];
        foreach (var (id, profile) in await FindTexts(centre, cancellation))
        {
            // The owner of a consultation need not take part in the response.
            var waiting = await grains.Consultation(id).ListNextStepsForParty(staff, centre, cancellation);
            tasks.AddRange((waiting.Value?.Steps ?? []).Select(step => TaskOf(step, id, profile)));
        }

        return await Task.WhenAll(tasks.Select(WithReminder));

        // While the parties sign, the response has its own reminders.
        Task<StaffTask> WithReminder(StaffTask task) =>
            task switch
            {
                { Type: TaskTypes.Finishing, Origin: not TaskOrigin.Reminder }
                or { Type: TaskTypes.Signing or TaskTypes.Submission, Origin: TaskOrigin.Elsewhere } =>
                    reminders.AsLastReminderIfDue(task, cancellation),
                _ when TaskOrder.IsNotice(task) || task.Type == TaskTypes.Signature => Task.FromResult(task),
                _ => reminders.AsReminderIfDue(task, centre, cancellation),
            };
    }

    private static StaffTask TaskOf(ResponseStep step, ConsultationId id, ConsultationProfile profile)
    {
        var hasDeadline = !profile.IsCancelled && !ResponseTasks.OutlastsDeadline(step);
        return new(step.Type, profile.Title, hasDeadline ? step.Until : null, Consultation: id)
        {
            AskedBy = step.By,
            Section = step.Section,
            TextKind = profile.Kind,
            Change = step.Change,
            IsAskedAgain = step.IsAskedAgain,
            TimesAnswered = step.TimesAnswered,
            IsPaused = step.IsPaused,
            HasMessage = step.HasMessage,
            IsEndOfThread = step.IsEndOfThread,
            Events = step.Events,
            Origin = step.Origin,
            TimesMovedEarlier = step.TimesMovedEarlier,
        };
    }

    /// <summary>Finds the joint texts that can have tasks for a party.</summary>
    private async Task<IEnumerable<(ConsultationId Id, ConsultationProfile Profile)>> FindTexts(
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var underWay = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile FROM consultation_party p JOIN consultation_row c ON c.id = p.consultation
            WHERE p.centre = {centre.Value} AND p.state = 'open' AND c.response IN ('drafting', 'frozen', 'signing', 'ready', 'submitted')
            ORDER BY p.deadline, p.consultation LIMIT {(long)TaskPaging.PageSize}
            """,
            TextOf,
            cancellation
        );

        // A lead can finish after the deadline. Only the latest closed texts are read, because they add up for ever.
        // A fixed file waits without a limit.
        var late = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile FROM consultation_row c
            WHERE c.id IN (
                SELECT p.consultation FROM consultation_party p WHERE p.centre = {centre.Value} AND p.state = 'closed'
                ORDER BY p.deadline DESC, p.consultation DESC LIMIT {(long)TaskPaging.PageSize})
              AND (c.response IN ('drafting', 'frozen', 'signing', 'ready')
                OR (c.response = 'submitted' AND c.changed > {clock.GetUtcNow() - timeToSendLate}))
            UNION ALL
            SELECT c.id AS id, c.profile AS profile FROM consultation_row c WHERE c.unsent_by = {centre.Value}
            """,
            TextOf,
            cancellation
        );
        var ended = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile FROM notice n JOIN consultation_row c ON c.id = n.consultation
            WHERE n.centre = {centre.Value} AND n.at > {clock.GetUtcNow() - timeToHearOfEnd}
              AND n.type IN ('response.submitted', 'response.abandoned')
            ORDER BY n.at DESC LIMIT {(long)TaskPaging.MaxRows}
            """,
            TextOf,
            cancellation
        );
        return underWay.Concat(ended).UnionBy(late, it => it.Id);

        static (ConsultationId Id, ConsultationProfile Profile) TextOf(IRow row) =>
            (new(row.Text("id")), JournalJson.Read<ConsultationProfile>(row.Text("profile")));
    }

    /// <summary>
    /// What a centre registered itself, and what the server found, if the centre coordinates the national network: each
    /// of those decides for itself.
    /// </summary>
    private async Task<IEnumerable<StaffTask>> HearingTasks(OrganisationId centre, CancellationToken cancellation)
    {
        var coordinates = await grains.MayEditNationalContent(
            new Caller(Person: null, centre, Role.Editor, Scopes: [], Key: null),
            cancellation
        );
        var coordinatesFlag = coordinates ? 1L : 0L;
        var found = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile, c.deadline AS deadline,
              (SELECT j.organisation FROM journal j WHERE j.stream = 'consultation/h:' || c.id AND j.version = 1) AS author
            FROM consultation_row c
            WHERE c.state = 'discovered' AND c.deadline > {clock.GetUtcNow()}
              AND (c.owner = {centre.Value} OR ({coordinatesFlag} = 1 AND EXISTS (SELECT 1 FROM hearing_seen s WHERE s.consultation = c.id)))
              AND NOT EXISTS (SELECT 1 FROM consultation_declined d WHERE d.consultation = c.id AND d.centre = {centre.Value})
            ORDER BY c.deadline, c.id LIMIT {(long)TaskPaging.PageSize}
            """,
            row =>
                (
                    Id: new ConsultationId(row.Text("id")),
                    Profile: JournalJson.Read<ConsultationProfile>(row.Text("profile")),
                    Deadline: row.Time("deadline"),
                    Author: row.IdOrNull<OrganisationId>("author")
                ),
            cancellation
        );
        return
        [
            .. from hearing in found
            where !hearing.Profile.IsCancelled
            select new StaffTask(TaskTypes.Hearing, hearing.Profile.Title, hearing.Deadline, hearing.Id)
            {
                TextKind = hearing.Profile.Kind,
                Origin = hearing.Author == centre ? TaskOrigin.OwnStep : TaskOrigin.Elsewhere,
            },
        ];
    }
}
