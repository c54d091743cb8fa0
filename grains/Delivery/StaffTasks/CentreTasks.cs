using System.Globalization;
using NetworkBackend.ExternalCalendars;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>The tasks that keep an organisation's own pages up to date.</summary>
internal sealed class CentreTasks(
    IReadModel readModel,
    IGrainFactory grains,
    CalendarPolls calendars,
    TimeProvider clock
) : ISingleton
{
    private const int MaxSources = 200;

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var lists = await Task.WhenAll(
            OpeningHoursTasks(centre, cancellation),
            OfferingTasks(staff, centre, cancellation),
            CentreProfileTasks(centre, cancellation),
            RecommendationTasks(staff, centre, cancellation),
            SourceTasks(staff, centre, cancellation),
            CalendarTasks(centre, cancellation)
        );
        return lists.SelectMany(it => it);
    }

    private async Task<IEnumerable<StaffTask>> OpeningHoursTasks(
        OrganisationId centre,
        CancellationToken cancellation
    ) => (await grains.Hours(centre).Get(cancellation)).Value is { } hours ? HoursTasks.WaitingTasksFor(hours) : [];

    /// <summary>
    /// Offerings that nobody has checked for long, until the day on which they leave the lists, and offerings whose
    /// host has declined.
    /// </summary>
    private async Task<IEnumerable<StaffTask>> OfferingTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var today = Oslo.DayOf(clock.GetUtcNow());
        var allOfferings = await grains.OfferingQueries.ListUnended(staff, centre, cancellation);
        return
        [
            .. from offering in allOfferings
            where offering.State is OfferingState.Published or OfferingState.Paused
            where offering.IsUncheckedFor(OfferingView.DaysUntilCheck, today)
            select TaskOf(TaskTypes.OfferingUnchecked, offering, Doubtful(offering)),
            .. from offering in allOfferings
            where offering is { State: OfferingState.Published, IsHouseDeclined: true }
            select TaskOf(TaskTypes.RingFirst, offering, offering.Changed) with
            {
                Events = [new TaskEvent(TaskEventKind.Declined, offering.Facts.Place.Location?.Centre)],
            },
        ];

        static StaffTask TaskOf(string type, OfferingView offering, DateTimeOffset? deadline) =>
            new(type, offering.Facts.Texts.FirstOrDefault()?.Title ?? "", deadline, Offering: offering.Id)
            {
                EnglishTitle = offering.Facts.Texts.FirstOrDefault(text => text.Language == "en")?.Title,
            };

        static DateTimeOffset? Doubtful(OfferingView offering) =>
            offering.Facts.Checked is { } on
                ? Oslo.InstantOfLocalTime(on.AddDays(OfferingView.DaysUntilDoubt).ToDateTime(new TimeOnly(12, 0)))
                : null;
    }

    private async Task<IEnumerable<StaffTask>> CentreProfileTasks(OrganisationId centre, CancellationToken cancellation)
    {
        var found = await grains.Centre(centre).Get(cancellation);
        if (found.Value is not { Closing: null } view)
        {
            return [];
        }

        var hours = await grains.Hours(centre).Get(cancellation);
        return PlaceTasks.MissingPostcodeTasks(view.Profile, hours.Value?.Hours);
    }

    /// <summary>
    /// One task for each report: to answer as its service, and to look again as its service or its owner.
    /// </summary>
    private async Task<IEnumerable<StaffTask>> RecommendationTasks(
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
            ORDER BY r.report LIMIT {(long)TaskPaging.MaxRows}
            """,
            row =>
                (
                    Id: new UpdateId(row.Text("report")),
                    Owner: new OrganisationId(row.Text("owner")),
                    Type: row.TextOrNull("again") is null ? TaskTypes.Recommendation : TaskTypes.LookAgain
                ),
            cancellation
        );
        var tasks = reports.Distinct().Take(TaskPaging.PageSize).Select(it => TaskOf(it.Type, it.Id, it.Owner));
        return await Task.WhenAll(tasks);

        async Task<StaffTask> TaskOf(string type, UpdateId id, OrganisationId owner)
        {
            var report = await grains.Update(id).Get(staff, cancellation);
            var title = report.Value?.Content.Texts.FirstOrDefault()?.Title ?? "";
            return new(type, title, Update: id) { AskedBy = owner == centre ? null : owner };
        }
    }

    private async Task<IEnumerable<StaffTask>> SourceTasks(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        List<StaffTask> tasks = [];
        foreach (var source in (await grains.SourceQueries.List(staff, centre, null, MaxSources, cancellation)).Value)
        {
            if (HealthTaskTypeOf(source) is { } type)
            {
                tasks.Add(new(type, source.Label, Source: source.Id));
            }

            var mayMissPosts = source is { ReviewNumber: not null, Reason: not SourceView.CommentsCode };
            if (mayMissPosts && await grains.SourceQueries.ListPostsToReview(staff, source.Id, cancellation) is [_, ..])
            {
                tasks.Add(
                    new(TaskTypes.MissingPosts, source.Label, Source: source.Id) { Change = source.ReviewNumber }
                );
            }
        }

        return tasks;
    }

    /// <summary>The task names no entry, because a calendar can hold private appointments.</summary>
    private async Task<IEnumerable<StaffTask>> CalendarTasks(OrganisationId centre, CancellationToken cancellation)
    {
        var poll = await calendars.Read(centre, cancellation);
        if (poll is not null && poll.IsFailing())
        {
            return [new(TaskTypes.CalendarFailing, "Kalenderen dere følger") { EnglishTitle = "Your calendar" }];
        }

        if (poll is not { Questions.Length: > 0 and var count })
        {
            return [];
        }

        StaffTask task = new(TaskTypes.CalendarReview, count == 1 ? "1 oppføring" : $"{count} oppføringer")
        {
            EnglishTitle = count == 1 ? "1 entry" : $"{count} entries",
            Change = poll.Round,
        };
        return [task];
    }

    private static string? HealthTaskTypeOf(SourceView source) =>
        source.State switch
        {
            SourceState.Failing => TaskTypes.Failing,
            SourceState.Silent => TaskTypes.Silent,
            SourceState.Stopped when source.Reason == SourceView.CommentsCode => TaskTypes.OnlyComments,

            // A source that the centre has stopped itself has no reason.
            SourceState.Stopped when source.Reason is not null => TaskTypes.Stopped,
            _ => null,
        };
}
