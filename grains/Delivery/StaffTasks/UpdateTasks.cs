using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>An organisation's tasks about its own updates, and about those that it co-publishes.</summary>
internal sealed class UpdateTasks(IGrainFactory grains, OwnStepReminders reminders, UpdatesToReview toReview)
    : ISingleton
{
    private static readonly UpdateFilter any = new(
        Owner: null,
        Centre: null,
        Network: null,
        Topic: null,
        Tag: null,
        State: null,
        From: null,
        To: null
    );

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var invitations = await ReadUpdates(staff, any with { AskedCentre = centre }, cancellation);
        var unread = await ReadUpdates(staff, any with { UnreadBy = centre }, cancellation);
        var ownerNotices = await Task.WhenAll(
            unread.Where(it => it.Update.Owner == centre).Select(it => OwnerNotices(staff, it, cancellation))
        );
        var notices = await Task.WhenAll(
            unread.Where(it => it.Update.Owner != centre).Select(it => CoPublisherNotices(staff, it, cancellation))
        );
        List<StaffTask> tasks =
        [
            .. invitations.Select(it => InvitationTask(it, centre)),
            .. ownerNotices.SelectMany(it => it),
            .. notices.SelectMany(it => it),
            .. await ReviewTasks(centre, cancellation),
        ];
        foreach (var draft in await ReadDraftsToPublish(staff, centre, cancellation))
        {
            var unreadAnswers = tasks.Find(it => it.Type == TaskTypes.Answered && it.Update == draft.Update.Id);
            tasks.Add(await reminders.AsReminderIfDue(DraftTask(draft, unreadAnswers), centre, cancellation));
        }

        return tasks;
    }

    /// <summary>The task after an erasure has no title, because the similar updates may have the erased one.</summary>
    private async Task<IEnumerable<StaffTask>> ReviewTasks(OrganisationId centre, CancellationToken cancellation)
    {
        var hidden = await toReview.ListByLabel(UpdatesToReview.HiddenLabel, centre, cancellation);
        var shown = await toReview.ListByLabel(UpdatesToReview.ShownDespiteLossLabel, centre, cancellation);
        var translated = await toReview.ListByLabel(UpdatesToReview.OutdatedTranslationLabel, centre, cancellation);
        var withSimilar = await toReview.ListWithSimilar(centre, cancellation);
        return
        [
            .. hidden.Concat(shown).Select(it => new StaffTask(TaskTypes.OriginalChanged, it.Title, Update: it.Id)),
            .. translated.Select(it => new StaffTask(TaskTypes.TranslationOutdated, it.Title, Update: it.Id)),
            .. withSimilar.Select(id => new StaffTask(TaskTypes.SimilarUpdates, Title: "", Update: id)),
        ];
    }

    private static StaffTask InvitationTask(UpdateSummary summary, OrganisationId centre)
    {
        var update = summary.Update;
        var isAskedAgain = update.Centres.Any(it => it.Id == centre && it.IsAskedAgain);
        var type = isAskedAgain ? TaskTypes.Changed : TaskTypes.Consent;
        return TaskOf(type, summary) with
        {
            AskedBy = update.Owner,
            Version = update.Version,
            UpdateTime = update.Published ?? update.Created,
        };
    }

    private async Task<StaffTask[]> CoPublisherNotices(
        Caller staff,
        UpdateSummary summary,
        CancellationToken cancellation
    )
    {
        // Notices of corrections can stay for months, and each round of e-mail reads them, so those activate no grain.
        var update = summary.Update;
        if (!update.Redactions.IsEmpty)
        {
            var found = await grains.Update(update.Id).Get(staff, cancellation);
            update = found.Value ?? update;
        }

        var isWithdrawn = update.State == UpdateState.Withdrawn;
        var isRemoved = update.Centres.Any(it => it.Id == staff.Organisation && it.IsRemoved);
        var change = isRemoved ? TaskTypes.CoPublisherRemoved : TaskTypes.Corrected;
        var notice = TaskOf(isWithdrawn ? TaskTypes.Withdrawal : change, summary) with
        {
            Deadline = null,
            AskedBy = update.Owner,
            Version = update.Version,
        };
        if (update.UnreadErasure is not { } number)
        {
            return [notice];
        }

        var erasure = notice with { Type = TaskTypes.Erasure, Change = number };
        var coPublishes = update.Centres.Any(it => it.Id == staff.Organisation && it.Consent == ConsentState.Accepted);
        var hasUnreadCorrection = update.Unconfirmed.Any(it => it.Centre == staff.Organisation && !it.IsRead);
        var hasUnreadChange = update.IsRemovalUnread || (coPublishes && hasUnreadCorrection);
        return !isWithdrawn && hasUnreadChange ? [erasure, notice] : [erasure];
    }

    private static StaffTask DraftTask(UpdateSummary draft, StaffTask? unreadAnswers)
    {
        if (draft.Update.Imported is not null)
        {
            return TaskOf(TaskTypes.HeldItem, draft);
        }

        // The last answer makes the draft a new task, because it can be published now.
        return unreadAnswers is null
            ? TaskOf(TaskTypes.Draft, draft) with
            {
                Origin = TaskOrigin.OwnStep,
            }
            : TaskOf(TaskTypes.Draft, draft) with
            {
                Change = unreadAnswers.Change,
            };
    }

    private static StaffTask TaskOf(string type, UpdateSummary update) =>
        new(type, update.Texts.FirstOrDefault()?.Title ?? "", update.Update.PublishAt, Update: update.Update.Id)
        {
            EnglishTitle = update.Texts.FirstOrDefault(text => text.Language == "en")?.Title,
        };

    private async Task<StaffTask[]> OwnerNotices(Caller staff, UpdateSummary summary, CancellationToken cancellation)
    {
        var found = await grains.Update(summary.Update.Id).Get(staff, cancellation);
        var answers = found.Value?.UnreadAnswers ?? [];
        var answered = TaskOf(TaskTypes.Answered, summary) with
        {
            Deadline = null,
            Events = answers,
            Change = answers.Max(it => it.Number),
        };
        if (found.Value is not { UnreadErasure: { } number } update)
        {
            return [answered];
        }

        // Another organisation has erased something from the activity or joint text that this announces.
        var erasure = TaskOf(TaskTypes.Erasure, summary) with { Version = update.Version, Change = number };
        return update.Answered.IsEmpty ? [erasure] : [erasure, answered];
    }

    /// <summary>Reads the drafts that wait neither for an answer nor for their scheduled time.</summary>
    private async Task<IEnumerable<UpdateSummary>> ReadDraftsToPublish(
        Caller staff,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var drafts = await ReadUpdates(staff, any with { Owner = centre, State = UpdateState.Draft }, cancellation);
        var joint = await ReadUpdates(staff, any with { Owner = centre, State = UpdateState.Inviting }, cancellation);
        return drafts
            .Concat(joint)
            .Where(it => it.Update.PublishAt is null)
            .Where(it => it.Update.Centres.All(other => other.Consent != ConsentState.Invited));
    }

    private Task<List<UpdateSummary>> ReadUpdates(Caller staff, UpdateFilter filter, CancellationToken cancellation) =>
        TaskPaging.ReadAll<UpdateSummary>(last =>
            grains.UpdateQueries.List(
                staff,
                filter,
                last is { Update: var update } ? new(update.Published ?? update.Created, update.Id) : null,
                TaskPaging.PageSize,
                cancellation
            )
        );
}
