using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Waiting;

/// <summary>
/// Collects an organisation's tasks from several lists. Their deadlines share no index, so each page reads all of them:
/// an organisation has tens of tasks, not thousands.
/// </summary>
[GrainType("waiting-queries"), StatelessWorker, Reentrant]
internal sealed class WaitingQueries(
    IReadModel readModel,
    IMailSender post,
    NetworkTasks networks,
    ParticipantTasks participants,
    TimeProvider clock
) : Grain, IWaitingQueries
{
    private const int AtOnce = 50;

    /// <summary>
    /// The maximum number of tasks of each type. Only the first import of a long feed can exceed it; the rest follows
    /// as others are done.
    /// </summary>
    private const int MaxRows = 1_000;

    /// <summary>An activity without a date is sorted by the start of its period, which can be this long ago.</summary>
    private static readonly TimeSpan longestPeriod = TimeSpan.FromDays(366);

    /// <summary>How long a lead is asked to send a published text whose deadline has passed.</summary>
    private static readonly TimeSpan timeToSendLate = TimeSpan.FromDays(7);

    /// <summary>
    /// How long parties are shown a notice that a text has ended, unless they note it. It outlasts a summer holiday.
    /// </summary>
    private static readonly TimeSpan timeToHearOfEnd = TimeSpan.FromDays(60);

    private const int MostSources = 200;

    private static readonly ImmutableArray<ActivityState> toCome =
    [
        ActivityState.Proposed,
        ActivityState.Confirmed,
        ActivityState.Open,
        ActivityState.Full,
        ActivityState.Postponed,
    ];

    public async Task<Outcome<ImmutableArray<WaitingTask>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return CentreRefusals.NoticesOfOthers;
        }

        Caller staff = new(Person: null, centre, Role.Reader, Scopes: [], Key: null);
        var tasks = await Task.WhenAll(
            ResponseStepTasks(staff, centre, cancellation),
            HearingTasks(centre, cancellation),
            UpdateTasks(staff, centre, cancellation),
            ActivityTasks(staff, centre, cancellation),
            participants.ListFor(by, centre, cancellation),
            RestoreTasks.ListFor(GrainFactory, by, centre, cancellation),
            SourceTasks(staff, centre, cancellation),
            OpeningHoursTasks(centre, cancellation),
            OfferingTasks(staff, centre, cancellation),
            RecommendationTasks(staff, centre, cancellation),
            CentreProfileTasks(centre, cancellation),
            networks.ListFor(staff, centre, cancellation)
        );
        return tasks
            .SelectMany(it => it)
            .OrderBy(it => it.Place, StringComparer.Ordinal)
            .Where(it => string.CompareOrdinal(it.Place, after) > 0)
            .Take(limit)
            .Select(it => MayReadTitle(by, it) ? it : it with { Title = "", EnglishTitle = null, Removal = null })
            .ToImmutableArray();
    }

    private static bool MayReadTitle(Caller by, WaitingTask task) =>
        task switch
        {
            { Update: not null } when !by.MayReadUpdates() => false,
            { Activity: not null } when !by.MayReadActivities() => false,
            { TextKind: JointTextKind.OpEd } => by.MayReadResponses(),
            _ => true,
        };

    private async Task<IEnumerable<WaitingTask>> ResponseStepTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var underWay = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile FROM consultation_party p JOIN consultation_row c ON c.id = p.consultation
            WHERE p.centre = {centre.Value} AND p.state = 'open' AND c.response IN ('drafting', 'frozen', 'signing', 'ready', 'submitted')
            ORDER BY p.deadline, p.consultation LIMIT {(long)AtOnce}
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
                ORDER BY p.deadline DESC, p.consultation DESC LIMIT {(long)AtOnce})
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
            ORDER BY n.at DESC LIMIT {(long)MaxRows}
            """,
            TextOf,
            cancellation
        );
        List<WaitingTask> tasks = [];
        foreach (var (id, profile) in underWay.Concat(ended).UnionBy(late, it => it.Id))
        {
            // The owner of a consultation need not take part in the response.
            if ((await GrainFactory.Consultation(id).WaitingFor(staff, centre, cancellation)).Value is { } waiting)
            {
                tasks.AddRange(
                    waiting.Steps.Select(step => new WaitingTask(
                        step.Type,
                        profile.Title,
                        profile.IsCancelled || ResponseTasks.OutlastsDeadline(step) ? null : step.Until,
                        Consultation: id
                    )
                    {
                        AskedBy = step.By,
                        Section = step.Section,
                        TextKind = profile.Kind,
                        Change = step.Change,
                        IsAskedAgain = step.IsAskedAgain,
                        Events = step.Events,
                        Origin = step.Origin,
                    })
                );
            }
        }

        return tasks;

        static (ConsultationId Id, ConsultationProfile Profile) TextOf(IRow row) =>
            (new(row.Text("id")), JournalJson.Read<ConsultationProfile>(row.Text("profile")));
    }

    /// <summary>
    /// What a centre registered itself, and what the server found, if the centre coordinates the national network: each
    /// of those decides for itself.
    /// </summary>
    private async Task<IEnumerable<WaitingTask>> HearingTasks(OrganisationId centre, CancellationToken cancellation)
    {
        var coordinates = await GrainFactory.MayEditNationalContent(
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
            ORDER BY c.deadline, c.id LIMIT {(long)AtOnce}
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
            select new WaitingTask(WaitingTypes.Hearing, hearing.Profile.Title, hearing.Deadline, hearing.Id)
            {
                TextKind = hearing.Profile.Kind,
                Origin = hearing.Author == centre ? TaskOrigin.OwnStep : TaskOrigin.Elsewhere,
            },
        ];
    }

    private async Task<IEnumerable<WaitingTask>> UpdateTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        UpdateFilter any = new(
            Owner: null,
            Centre: null,
            Network: null,
            Topic: null,
            Tag: null,
            State: null,
            From: null,
            To: null
        );
        var invitations = await ReadUpdates(staff, any with { AskedCentre = centre }, cancellation);
        var unread = await ReadUpdates(staff, any with { UnreadBy = centre }, cancellation);
        var answers = await ReadUnreadAnswers(staff, unread.Where(it => it.Update.Owner == centre), cancellation);
        var unpublished = await Task.WhenAll(
            new[] { UpdateState.Draft, UpdateState.Inviting }.Select(state =>
                ReadUpdates(staff, any with { Owner = centre, State = state }, cancellation)
            )
        );
        return
        [
            .. invitations.Select(Invitation),
            .. unread.Select(Unread),
            .. from draft in unpublished.SelectMany(page => page)
            where
                draft.Update.PublishAt is null
                && draft.Update.Centres.All(other => other.Consent != ConsentState.Invited)
            select Unpublished(draft),
        ];

        WaitingTask Unpublished(UpdateSummary draft) =>
            draft.Update switch
            {
                { Imported: not null } => Waits(WaitingTypes.HeldItem, draft),
                { Missed: not null } => Waits(WaitingTypes.Draft, draft),

                // The last answer makes the draft a new task, because it can be published now.
                _ when answers.ContainsKey(draft.Update.Id) => Waits(WaitingTypes.Draft, draft) with { Change = 1 },
                _ => Waits(WaitingTypes.Draft, draft) with { Origin = TaskOrigin.OwnStep },
            };

        WaitingTask Invitation(UpdateSummary summary)
        {
            var update = summary.Update;
            var isAskedAgain = update.Centres.Any(it => it.Id == centre && it.IsAskedAgain);
            var type = isAskedAgain ? WaitingTypes.Changed : WaitingTypes.Consent;
            return Waits(type, summary) with
            {
                AskedBy = update.Owner,
                Version = update.Version,
                UpdateTime = update.Published ?? update.Created,
            };
        }

        WaitingTask Unread(UpdateSummary summary)
        {
            var update = summary.Update;
            if (update.Owner == centre)
            {
                var events = answers[update.Id];
                return Waits(WaitingTypes.Answered, summary) with
                {
                    Deadline = null,
                    Events = events,
                    Change = events.Max(it => it.Number),
                };
            }

            return Waits(WaitingTypes.Corrected, summary) with
            {
                Deadline = null,
                AskedBy = update.Owner,
                Version = update.Version,
            };
        }

        static WaitingTask Waits(string type, UpdateSummary update) =>
            new(type, update.Texts.FirstOrDefault()?.Title ?? "", update.Update.PublishAt, Update: update.Update.Id)
            {
                EnglishTitle = update.Texts.FirstOrDefault(text => text.Language == "en")?.Title,
            };
    }

    private async Task<Dictionary<UpdateId, ImmutableArray<TaskEvent>>> ReadUnreadAnswers(
        Caller staff,
        IEnumerable<UpdateSummary> updates,
        CancellationToken cancellation
    )
    {
        Dictionary<UpdateId, ImmutableArray<TaskEvent>> answers = [];
        foreach (var id in updates.Select(it => it.Update.Id))
        {
            var found = await GrainFactory.Update(id).Get(staff, cancellation);
            answers[id] = found.Value?.UnreadAnswers ?? [];
        }

        return answers;
    }

    private Task<List<UpdateSummary>> ReadUpdates(Caller staff, UpdateFilter filter, CancellationToken cancellation) =>
        ReadAllPages<UpdateSummary>(last =>
            GrainFactory.UpdateQueries.List(
                staff,
                filter,
                last is { Update: var update } ? new(update.Published ?? update.Created, update.Id) : null,
                AtOnce,
                cancellation
            )
        );

    private static string? EnglishTitleOf(ActivityProfile profile) => profile.Language == "en" ? profile.Title : null;

    /// <summary>Reads a list page by page, up to the maximum.</summary>
    private static async Task<List<T>> ReadAllPages<T>(Func<T?, Task<ImmutableArray<T>>> read)
        where T : class
    {
        List<T> all = [];
        ImmutableArray<T> page;
        do
        {
            page = await read(all.LastOrDefault());
            all.AddRange(page);
        } while (page.Length == AtOnce && all.Count < MaxRows);

        return all;
    }

    private async Task<IEnumerable<WaitingTask>> ActivityTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();
        ActivityFilter filter = new(centre, Network: null, Kind: null, State: null, now - longestPeriod, To: null)
        {
            States = toCome,
            IsSoonestFirst = true,
        };
        var all = await ReadAllPages<ActivityView>(last =>
            GrainFactory.ActivityQueries.List(
                staff,
                filter,
                last is null ? null : new(last.Dated, last.Id),
                AtOnce,
                cancellation
            )
        );
        var ahead = all.Where(it => it.Starts is null || it.Starts > now).ToArray();
        return
        [
            .. from activity in ahead
            where activity.OrganisersAndMembers().Any(one => one.Id == centre && one.Consent == ConsentState.Invited)
            select new WaitingTask(
                WaitingTypes.Invitation,
                activity.Profile.Title,
                activity.Starts,
                Activity: activity.Id
            )
            {
                EnglishTitle = EnglishTitleOf(activity.Profile),
                AskedBy = activity.Organisers.FirstOrDefault(one => one.Consent == ConsentState.Owner)?.Id,
            },
            .. await PhoneCallTasks(all.Where(it => it.LastStart > now), centre, cancellation),
            .. await UndeliveredMailTasks(staff, centre, cancellation),
            .. await ChangedActivityTasks(staff, centre, now, cancellation),
        ];
    }

    /// <summary>
    /// What others have moved, cancelled, changed or said no to, until the last day has come.
    /// </summary>
    private async Task<IEnumerable<WaitingTask>> ChangedActivityTasks(
        Caller staff,
        OrganisationId centre,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var unseen = await readModel.Query(
            $"""
            SELECT a.id AS id, a.facts AS facts FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = {ActivityRows.UnawareLabel} AND l.value = {centre.Value} AND l.dated >= {now - longestPeriod}
            ORDER BY l.dated DESC, l.activity DESC LIMIT {(long)AtOnce}
            """,
            row => (Id: new ActivityId(row.Text("id")), Facts: JournalJson.Read<ActivityFacts>(row.Text("facts"))),
            cancellation
        );
        var coming = unseen.Where(it => !(PlannedDays.DayStartTimes(it.Facts).LastOrDefault() <= now));
        var found = await Task.WhenAll(coming.Select(it => GrainFactory.Activity(it.Id).Get(staff, cancellation)));
        return from activity in found.Select(it => it.Value).OfType<ActivityView>()
            select new WaitingTask(WaitingTypes.Reshaped, activity.Profile.Title, Activity: activity.Id)
            {
                EnglishTitle = EnglishTitleOf(activity.Profile),
                Events = activity.UnseenEvents,
                Change = activity.UnseenEvents.Max(it => it.Number),
            };
    }

    /// <summary>Also cancelled activities: nobody should come in vain.</summary>
    private async Task<IEnumerable<WaitingTask>> UndeliveredMailTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var unheard = await GrainFactory.Attention.Unheard(centre, cancellation);
        var all = await Task.WhenAll(unheard.Select(it => GrainFactory.Activity(it).Get(staff, cancellation)));
        return from activity in all.Select(outcome => outcome.Value).OfType<ActivityView>()
            where
                activity.Organisers.Any(one =>
                    one.Id == centre && one.Consent is ConsentState.Owner or ConsentState.Accepted
                )
            select new WaitingTask(
                WaitingTypes.Unheard,
                activity.Profile.Title,
                activity.Changed,
                Activity: activity.Id
            )
            {
                EnglishTitle = EnglishTitleOf(activity.Profile),
            };
    }

    /// <summary>
    /// Seats that are offered to people whom no e-mail reaches. Without a call, they lose the seat and their place on
    /// the waiting list.
    /// </summary>
    private async Task<IEnumerable<WaitingTask>> PhoneCallTasks(
        IEnumerable<ActivityView> ahead,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        Caller editor = new(Person: null, centre, Role.Editor, Scopes: [], Key: null);
        List<WaitingTask> calls = [];
        var withOffers = ahead.Where(it =>
            it.State != ActivityState.Postponed && it.Pools.Any(pool => pool.Offered > 0)
        );
        foreach (var activity in withOffers)
        {
            var registrations = await GrainFactory
                .Activity(activity.Id)
                .Registrations(editor, RegistrationState.Offered, null, MaxRows, cancellation);
            var offered = registrations.Value;
            if (offered.IsDefaultOrEmpty)
            {
                continue;
            }

            var undelivered = await GrainFactory.Attention.Undelivered([.. offered.Select(it => it.Id)], cancellation);
            var unreached = undelivered.Select(it => it.Registration).ToHashSet();
            var toCall = offered
                .Where(it => !it.IsFromBefore)
                .Where(it => !post.IsConfigured || it.Details?.Email is null || unreached.Contains(it.Id));
            if (toCall.Min(it => it.OfferExpires) is { } until)
            {
                calls.Add(
                    new WaitingTask(WaitingTypes.Call, activity.Profile.Title, until, Activity: activity.Id)
                    {
                        EnglishTitle = EnglishTitleOf(activity.Profile),
                    }
                );
            }
        }

        return calls;
    }

    private async Task<IEnumerable<WaitingTask>> OpeningHoursTasks(
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        (await GrainFactory.Hours(centre).Get(cancellation)).Value is { } hours
            ? HoursTasks.WaitingTasksFor(hours)
            : [];

    /// <summary>
    /// Offerings that nobody has checked for long, until the day on which they leave the lists, and offerings without a
    /// venue.
    /// </summary>
    private async Task<IEnumerable<WaitingTask>> OfferingTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var today = Oslo.DayOf(clock.GetUtcNow());
        var all = await ReadAllPages<OfferingView>(last =>
            GrainFactory.OfferingQueries.List(staff, centre, last?.Id.Value, AtOnce, cancellation)
        );
        return
        [
            .. from offering in all
            where offering.State is OfferingState.Published or OfferingState.Paused
            where offering.IsUncheckedFor(OfferingView.DaysUntilCheck, today)
            select TaskOf(WaitingTypes.OfferingUnchecked, offering, Doubtful(offering)),
            .. from offering in all
            where offering is { State: OfferingState.Published, IsHouseDeclined: true }
            select TaskOf(WaitingTypes.RingFirst, offering, offering.Changed),
        ];

        static WaitingTask TaskOf(string type, OfferingView offering, DateTimeOffset? deadline) =>
            new(type, offering.Facts.Texts.FirstOrDefault()?.Title ?? "", deadline, Offering: offering.Id)
            {
                EnglishTitle = offering.Facts.Texts.FirstOrDefault(text => text.Language == "en")?.Title,
            };

        static DateTimeOffset? Doubtful(OfferingView offering) =>
            offering.Facts.Checked is { } on
                ? Oslo.InstantOfLocalTime(on.AddDays(OfferingView.DaysUntilDoubt).ToDateTime(new TimeOnly(12, 0)))
                : null;
    }

    private async Task<IEnumerable<WaitingTask>> CentreProfileTasks(
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var found = await GrainFactory.Centre(centre).Get(cancellation);
        if (found.Value is not { Closing: null } view)
        {
            return [];
        }

        var hours = await GrainFactory.Hours(centre).Get(cancellation);
        return PlaceTasks.MissingPostcodeTasks(view.Profile, hours.Value?.Hours);
    }

    /// <summary>
    /// One task for each report: to answer as its service, and to look again as its service or its owner.
    /// </summary>
    private async Task<IEnumerable<WaitingTask>> RecommendationTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var today = Oslo.DayOf(clock.GetUtcNow()).ToString("O", CultureInfo.InvariantCulture);
        var reports = await readModel.Query(
            $"""
            SELECT DISTINCT r.report AS report, r.owner AS owner, r.again AS again
            FROM recommendation r
            WHERE ((r.service = {centre.Value} AND (r.again IS NULL OR r.again <= {today}))
                OR (r.owner = {centre.Value} AND r.again <= {today}))
              AND (SELECT u.state = 'published' FROM update_row u WHERE u.id = r.report)
            ORDER BY r.report LIMIT {(long)MaxRows}
            """,
            row =>
                (
                    Id: new UpdateId(row.Text("report")),
                    Owner: new OrganisationId(row.Text("owner")),
                    Type: row.TextOrNull("again") is null ? WaitingTypes.Recommendation : WaitingTypes.LookAgain
                ),
            cancellation
        );
        var tasks = reports.Distinct().Take(AtOnce).Select(it => TaskOf(it.Type, it.Id, it.Owner));
        return await Task.WhenAll(tasks);

        async Task<WaitingTask> TaskOf(string type, UpdateId id, OrganisationId owner)
        {
            var report = await GrainFactory.Update(id).Get(staff, cancellation);
            var title = report.Value?.Content.Texts.FirstOrDefault()?.Title ?? "";
            return new(type, title, Update: id) { AskedBy = owner == centre ? null : owner };
        }
    }

    private async Task<IEnumerable<WaitingTask>> SourceTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        from source in (await GrainFactory.SourceQueries.List(staff, centre, null, MostSources, cancellation)).Value
        let type = source.State switch
        {
            SourceState.Failing => WaitingTypes.Failing,
            SourceState.Silent => WaitingTypes.Silent,
            SourceState.Stopped when source.Reason is not null => WaitingTypes.Stopped, // not stopped by the centre itself
            _ => null,
        }
        where type is not null
        select new WaitingTask(type, source.Label, Source: source.Id);
}
