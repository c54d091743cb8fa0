using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>An organiser's tasks: invitations, what the other organisers have done, and people to call.</summary>
internal sealed class ActivityTasks(IReadModel readModel, IGrainFactory grains, TimeProvider clock) : ISingleton
{
    /// <summary>An activity without a date is sorted by the start of its period, which can be this long ago.</summary>
    private static readonly TimeSpan maxPeriod = TimeSpan.FromDays(366);

    /// <summary>How long a no or a cancellation is shown, even if the activity's last day has begun.</summary>
    private static readonly TimeSpan timeToHearLate = TimeSpan.FromDays(14);

    private static readonly ImmutableArray<ActivityState> toCome =
    [
        ActivityState.Proposed,
        ActivityState.Confirmed,
        ActivityState.Open,
        ActivityState.Full,
        ActivityState.Postponed,
    ];

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();
        ActivityFilter filter = new(centre, Network: null, Kind: null, State: null, now - maxPeriod, To: null)
        {
            States = toCome,
            IsSoonestFirst = true,
        };
        var allActivities = await TaskPaging.ReadAll<ActivityView>(last =>
            grains.ActivityQueries.List(
                staff,
                filter,
                last is null ? null : new(last.Dated, last.Id),
                TaskPaging.PageSize,
                cancellation
            )
        );
        var ahead = allActivities.Where(it => it.Starts is null || it.Starts > now || it.LastStart > now);
        return
        [
            .. from activity in ahead
            where activity.OrganisersAndMembers().Any(one => one.Id == centre && one.Consent == ConsentState.Invited)
            let deadline = activity.Starts <= now ? activity.LastStart : activity.Starts
            select TaskOf(TaskTypes.Invitation, activity, deadline) with
            {
                AskedBy = activity.Organisers.FirstOrDefault(one => one.Consent == ConsentState.Owner)?.Id,
            },
            .. await PhoneCallTasks(allActivities.Where(it => it.LastStart > now), centre, cancellation),
            .. await UndeliveredMailTasks(staff, centre, cancellation),
            .. await ChangedActivityTasks(staff, centre, now, cancellation),
            .. await RemovalNotices(staff, centre, cancellation),
            .. await HeldReportTasks(staff, centre, cancellation),
        ];
    }

    public static StaffTask TaskOf(string type, ActivityView activity, DateTimeOffset? deadline) =>
        new(type, activity.Profile.Title, deadline, Activity: activity.Id)
        {
            EnglishTitle = activity.Profile.Language == "en" ? activity.Profile.Title : null,
        };

    /// <summary>Each further part makes it a new task, also for staff who have seen it.</summary>
    public static StaffTask WithParts(StaffTask task, ImmutableArray<string> parts)
    {
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(parts)));
        return task with { Parts = parts, Change = BitConverter.ToInt32(digest) & int.MaxValue };
    }

    /// <summary>
    /// What others have moved, cancelled, changed or said no to, until the last day has begun. A recent no or
    /// cancellation stays longer, because it may have come just before the start, or after it.
    /// </summary>
    private async Task<IEnumerable<StaffTask>> ChangedActivityTasks(
        Caller staff,
        OrganisationId centre,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var unseen = await readModel.Query(
            $"""
            SELECT a.id AS id, a.facts AS facts FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = {ActivityRows.UnawareLabel} AND l.value = {centre.Value} AND l.dated >= {now - maxPeriod}
            ORDER BY l.dated DESC, l.activity DESC LIMIT {(long)TaskPaging.PageSize}
            """,
            row => (Id: new ActivityId(row.Text("id")), LastStart: LastStartOf(row)),
            cancellation
        );
        var coming = unseen.Where(it => it.LastStart is null || it.LastStart > now).Select(it => it.Id).ToArray();
        var recent = coming.Length == unseen.Length ? [] : await FindRecentlyChanged(centre, now, cancellation);
        var changedLate = unseen.Select(it => it.Id).Intersect(recent);
        var found = await Task.WhenAll(
            coming.Union(changedLate).Select(it => grains.Activity(it).Get(staff, cancellation))
        );
        return from activity in found.Select(it => it.Value).OfType<ActivityView>()
            let events = activity.UnseenEvents
            where coming.Contains(activity.Id) || events.Any(IsDeclineOrCancellation)
            select TaskOf(TaskTypes.Reshaped, activity, deadline: null) with
            {
                Events = events,
                Change = events.Max(it => it.Number),
            };

        static DateTimeOffset? LastStartOf(IRow row) =>
            PlannedDays.DayStartTimes(JournalJson.Read<ActivityFacts>(row.Text("facts"))).LastOrDefault();

        static bool IsDeclineOrCancellation(TaskEvent taskEvent) =>
            taskEvent.Kind is TaskEventKind.Declined or TaskEventKind.Cancelled;
    }

    private async Task<StaffTask[]> RemovalNotices(Caller staff, OrganisationId centre, CancellationToken cancellation)
    {
        var removals = await readModel.Query(
            $"""
            SELECT a.id AS id, a.owner AS owner FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = {ActivityRows.RemovedLabel} AND l.value = {centre.Value}
            ORDER BY l.dated DESC, l.activity DESC LIMIT {(long)TaskPaging.PageSize}
            """,
            row => (Id: new ActivityId(row.Text("id")), Owner: new OrganisationId(row.Text("owner"))),
            cancellation
        );
        return await Task.WhenAll(removals.Select(it => ReadNotice(it.Id, it.Owner)));

        async Task<StaffTask> ReadNotice(ActivityId id, OrganisationId owner)
        {
            var found = await grains.Activity(id).Get(staff, cancellation);
            if (found.Value is { } activity)
            {
                return TaskOf(TaskTypes.OrganiserRemoved, activity, deadline: null) with { AskedBy = owner };
            }

            // A former organiser no longer sees a draft, whose title can have changed since.
            return new(TaskTypes.OrganiserRemoved, "Utkast til en aktivitet", Activity: id, AskedBy: owner)
            {
                EnglishTitle = "Draft activity",
            };
        }
    }

    /// <summary>Reports that findings have held, until they are published or the passages are removed.</summary>
    private async Task<IEnumerable<StaffTask>> HeldReportTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var held = await readModel.Query(
            $"""
            SELECT activity FROM activity_label WHERE kind = {ActivityRows.ReviewerLabel} AND value = {centre.Value}
            ORDER BY dated DESC, activity DESC LIMIT {(long)TaskPaging.PageSize}
            """,
            row => new ActivityId(row.Text("activity")),
            cancellation
        );
        List<StaffTask> tasks = [];
        foreach (var id in held)
        {
            var findings = await grains.Minutes(id).ListFindings(staff, cancellation);
            var found = await grains.Activity(id).Get(staff, cancellation);
            if (!findings.Value.IsDefaultOrEmpty && found.Value is { } activity)
            {
                tasks.Add(TaskOf(TaskTypes.ReportFindings, activity, deadline: null));
            }
        }

        return tasks;
    }

    private Task<ImmutableArray<ActivityId>> FindRecentlyChanged(
        OrganisationId centre,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT activity FROM activity_notice
            WHERE centre = {centre.Value} AND at > {now - timeToHearLate}
              AND type IN ('activity.declined', 'activity.left', 'activity.reshaped')
            ORDER BY seq DESC LIMIT {(long)TaskPaging.MaxRows}
            """,
            row => new ActivityId(row.Text("activity")),
            cancellation
        );

    /// <summary>Also cancelled activities: nobody should come in vain.</summary>
    private async Task<IEnumerable<StaffTask>> UndeliveredMailTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var unheard = await grains.NotificationSettings.ListActivitiesWithFailedMail(centre, cancellation);
        var all = await Task.WhenAll(unheard.Select(it => grains.Activity(it).Get(staff, cancellation)));
        return from activity in all.Select(outcome => outcome.Value).OfType<ActivityView>()
            where activity.State is not (ActivityState.Held or ActivityState.Reported)
            where
                activity.Organisers.Any(one =>
                    one.Id == centre && one.Consent is ConsentState.Owner or ConsentState.Accepted
                )
            select TaskOf(TaskTypes.Unheard, activity, activity.Changed);
    }

    /// <summary>
    /// Seats that are offered to people whom no e-mail reaches. Without a call, they lose the seat and their place on
    /// the waiting list.
    /// </summary>
    private async Task<IEnumerable<StaffTask>> PhoneCallTasks(
        IEnumerable<ActivityView> ahead,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        Caller editor = new(Person: null, centre, Role.Editor, Scopes: [], Key: null);
        List<StaffTask> calls = [];
        var withOffers = ahead.Where(it =>
            it.State != ActivityState.Postponed && it.Pools.Any(pool => pool.Offered > 0)
        );
        foreach (var activity in withOffers)
        {
            var registrations = await grains
                .Activity(activity.Id)
                .ListRegistrations(editor, RegistrationState.Offered, null, TaskPaging.MaxRows, cancellation);
            var offered = registrations.Value;
            if (offered.IsDefaultOrEmpty)
            {
                continue;
            }

            var undelivered = await grains.NotificationSettings.ListUndeliveredMail(
                [.. offered.Select(it => it.Id)],
                cancellation
            );
            var withMailTrouble = undelivered.Select(it => it.Registration).ToHashSet();
            var toCall = offered
                .Where(it => !it.IsFromBefore)
                .Where(it => it.IsOfferUnreached || withMailTrouble.Contains(it.Id))
                .ToArray();
            if (toCall.Length > 0)
            {
                calls.Add(CallTask(activity, toCall));
            }
        }

        return calls;
    }

    private static StaffTask CallTask(ActivityView activity, RegistrationView[] offers)
    {
        var reminders = offers.Where(it => it.IsCallOverdue).Select(it => $"remind {it.Id}");
        var task = TaskOf(TaskTypes.Call, activity, offers.Min(it => it.OfferExpires));
        return WithParts(task, [.. offers.Select(it => $"call {it.Id}"), .. reminders]);
    }
}
