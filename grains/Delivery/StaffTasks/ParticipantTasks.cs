using NetworkBackend.Activities;
using NetworkBackend.Activities.Access;
using NetworkBackend.Agendas;
using NetworkBackend.Notifications;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>The tasks that keep the information for participants and visitors correct.</summary>
internal sealed class ParticipantTasks(
    IGrainFactory grains,
    FollowUpRows followUps,
    IMailSender mailSender,
    TimeProvider clock
) : ISingleton
{
    public async Task<IEnumerable<StaffTask>> ListFor(Caller by, OrganisationId centre, CancellationToken cancellation)
    {
        Caller editor = new(Person: null, centre, Role.Editor, Scopes: [], Key: null);
        List<StaffTask> tasks = [];
        var hasMail = mailSender.IsConfigured;
        foreach (var id in await followUps.ActivitiesWithFollowUps(centre, hasMail, clock.GetUtcNow(), cancellation))
        {
            tasks.AddRange(await ListFor(id, editor, cancellation));
        }

        // Somebody who may not read the list could sign a person up, and learn from this task that they come.
        if (!ParticipantAccess.CanReadParticipantsOf(by, [centre]))
        {
            tasks.RemoveAll(it => it.Type == TaskTypes.Duplicate);
        }

        // A key that only writes could guess a note, and learn from this task whether it differed.
        if (!by.MayReadRegistrations())
        {
            tasks.RemoveAll(it => it.Type == TaskTypes.NeedsChanged);
        }

        var unclear = await grains.AgendaQueries.ListUnclearItems(editor, centre, cancellation);
        if (unclear.Activities.Length + unclear.Offerings.Length > 0)
        {
            tasks.Add(
                new(TaskTypes.Unclear, "Det som står på programmet")
                {
                    EnglishTitle = "Your upcoming activities and offerings",
                }
            );
        }

        var mentions = await grains.PartnerConsent.List(editor, centre, MentionState.Unanswered, cancellation);
        // What a calendar does not confirm is settled in its preview, for all its items at once.
        var inDoubt = unclear.InDoubt.Where(it => it.Cause != OccurrenceCause.Unconfirmed);
        return [.. tasks, .. inDoubt.Select(RingFirstTask), .. mentions.Where(NeedsAnswer).Select(MentionTask)];
    }

    /// <summary>A partner's name stays on the page, but a venue matters only while people are sent to it.</summary>
    private bool NeedsAnswer(Mention mention)
    {
        var now = clock.GetUtcNow();
        return mention switch
        {
            { IsHost: false } => true,
            { Days.IsEmpty: true } when mention.Ends <= now => false,
            { IsNotice: true } => !mention.IsDeclined,
            _ => !mention.IsCancelled,
        };
    }

    private static string TaskTypeOf(Mention mention) =>
        mention switch
        {
            { IsNotice: true } => TaskTypes.HouseNotNeeded,
            { IsHost: true } => TaskTypes.NamedHost,
            _ => TaskTypes.NamedPartner,
        };

    private static StaffTask MentionTask(Mention mention) =>
        new(
            TaskTypeOf(mention),
            mention.Title ?? "Lukket arrangement",
            Activity: mention.Activity,
            AskedBy: mention.Owner,
            Offering: mention.Offering
        )
        {
            Mention = mention.Key,
            Change = mention.Changes == 0 ? null : mention.Changes,
            EnglishTitle = mention.Title is null ? "Private event" : null,
        };

    /// <summary>A closing can be months ahead. With other causes, people do not know where to go.</summary>
    private static StaffTask RingFirstTask(Occurrence occurrence)
    {
        var activity = occurrence.Activity!;
        var isClosing = occurrence.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours;
        return ActivityTasks.TaskOf(TaskTypes.RingFirst, activity, isClosing ? occurrence.Starts : activity.Changed);
    }

    private async Task<IEnumerable<StaffTask>> ListFor(ActivityId id, Caller editor, CancellationToken cancellation)
    {
        var listed = await grains.Activity(id).ListParticipantsToContact(editor, mailSender.IsConfigured, cancellation);
        var open = listed.RemoveAll(it => it.IsOptional);
        if (open.IsEmpty || (await grains.Activity(id).Get(editor, cancellation)).Value is not { } activity)
        {
            return [];
        }

        var starts = activity
            .Programme.Select(it => (DateTimeOffset?)it.Starts)
            .Concat([activity.Starts, activity.MovedFrom]);
        var deadline = starts.Where(it => it > clock.GetUtcNow()).Min();
        return open.GroupBy(it => TaskTypeOf(it.Kind)).Select(it => FollowUpTask(it.Key, it, activity, deadline));
    }

    private static string TaskTypeOf(FollowUpKind kind) =>
        kind switch
        {
            FollowUpKind.Change or FollowUpKind.Message => TaskTypes.Untold,
            FollowUpKind.Needs => TaskTypes.NeedsChanged,
            _ => TaskTypes.Duplicate,
        };

    private static StaffTask FollowUpTask(
        string type,
        IEnumerable<ParticipantFollowUp> open,
        ActivityView activity,
        DateTimeOffset? nextStart
    )
    {
        // A call about a change is due at once, because people make plans and travel.
        var task = ActivityTasks.TaskOf(type, activity, type == TaskTypes.Untold ? activity.Changed : nextStart);
        if (type != TaskTypes.NeedsChanged)
        {
            return task;
        }

        // The keys are stored with the staff's e-mail settings, so they name no registration.
        return ActivityTasks.WithParts(task, [.. open.Select(it => $"needs {activity.Id} {it.NeedsChangedAt:O}")]);
    }
}
