using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>A party's share in the discussion of a joint text.</summary>
/// <param name="Unanswered">The comments and edits that wait for its answer, oldest first.</param>
/// <param name="HasReplied">True if it has replied to the current draft.</param>
internal sealed record PartyDiscussion(ImmutableArray<WaitingContribution> Unanswered, bool HasReplied)
{
    public static PartyDiscussion None { get; } = new(Unanswered: [], HasReplied: false);
}

/// <summary>The tasks that a joint text gives a party, before and after its deadline.</summary>
internal static class ResponseTasks
{
    /// <param name="party">One of its parties.</param>
    public static ImmutableArray<ResponseStep> ForParty(
        Consultation jointText,
        OrganisationId party,
        PartyDiscussion discussion,
        DateTimeOffset now
    )
    {
        var isAsked = !discussion.Unanswered.IsEmpty;
        var steps = jointText
            .Response.PendingStepsFor(party, jointText.ResponseReadyBy, isAsked)
            .Where(it => it.Type != TaskTypes.Joined || IsStillNewTo(jointText.Response, party, discussion))
            .Select(it => it.Type == TaskTypes.Discussion ? WithContributions(it, discussion.Unanswered) : it)
            .ToImmutableArray();
        var notices = steps.Where(StaysUntilRead);
        if (jointText.Response.State == ResponseState.Abandoned)
        {
            return [.. notices];
        }

        var work = WorkTasksBesideComments(jointText, party, steps.RemoveAll(StaysUntilRead), discussion, now)
            .Where(it => it.Type != TaskTypes.Reading || !discussion.HasReplied)
            .Select(it => party == jointText.Response.Lead ? it : WithReplyDate(it, jointText, now))
            .Select(it => it with { IsPaused = jointText.Response.FixedFile is not null && NeedsOpenText(it) });
        return [.. work, .. notices];
    }

    /// <summary>True for the notice of an answer, a message, an erasure, or the end of a text, amendment or thread.</summary>
    public static bool OutlastsDeadline(ResponseStep step) =>
        step.Type
            is TaskTypes.Sent
                or TaskTypes.GivenUp
                or TaskTypes.Decided
                or TaskTypes.ResponseAnswered
                or TaskTypes.StatementErased
                or TaskTypes.Message;

    private static bool NeedsOpenText(ResponseStep step) => step.Type is TaskTypes.Signature or TaskTypes.Discussion;

    /// <summary>Each contribution makes the discussion a new task, also for staff who have seen it before.</summary>
    private static ResponseStep WithContributions(ResponseStep step, ImmutableArray<WaitingContribution> unanswered) =>
        step with
        {
            Events = [.. unanswered.Select(it => new TaskEvent(TaskEventKind.Other, it.Author, it.Number)).Distinct()],
            Change = unanswered.Max(it => it.Number),
        };

    /// <summary>A party that has answered, or has got a further request, need not be told that it takes part.</summary>
    private static bool IsStillNewTo(JointResponse response, OrganisationId party, PartyDiscussion discussion)
    {
        var hasAnswered = discussion.HasReplied || response.AnswerCounts.ContainsKey(party.Value);
        return !hasAnswered && !response.AcceptsVerdicts && response.ReplyRound.Reminders == 0;
    }

    /// <summary>An earlier date, or a reminder to read, makes the lead's request a new task.</summary>
    private static ResponseStep WithReplyDate(ResponseStep step, Consultation jointText, DateTimeOffset now)
    {
        var round = jointText.Response.ReplyRound;
        var until = round.DueAt() < step.Until ? round.DueAt()!.Value : step.Until;

        // A question that is asked after the reply date is not overdue.
        if (step.Type == TaskTypes.Discussion && until > now)
        {
            return step with { Until = until };
        }

        if (step.Type is not (TaskTypes.Reading or TaskTypes.Section or TaskTypes.Joined or TaskTypes.Signature))
        {
            return step;
        }

        var repeats = round.TimesMovedEarlier + round.Reminders;
        return step with
        {
            Until = until,
            HasMessage = jointText.Response.Threads.CurrentMessage is not null,
            Change = repeats == 0 ? step.Change : (step.Change ?? 0) + repeats,
            TimesMovedEarlier = round.TimesMovedEarlier,
            Origin = round.RemindedFor > round.ReplyDateSetAt ? TaskOrigin.Reminder : step.Origin,
        };
    }

    /// <summary>The lead hears that a party has left, as it hears of any other no.</summary>
    private static bool StaysUntilRead(ResponseStep step) =>
        OutlastsDeadline(step) || step.Events.Any(it => it.Kind == TaskEventKind.Declined);

    private static IEnumerable<ResponseStep> WorkTasksBesideComments(
        Consultation jointText,
        OrganisationId party,
        ImmutableArray<ResponseStep> steps,
        PartyDiscussion discussion,
        DateTimeOffset now
    )
    {
        var isSending = jointText.Response.FixedFile is not null && party == jointText.Response.Lead;
        if (isSending || !discussion.Unanswered.Any(it => it.IsIndependent))
        {
            return WorkTasks(jointText, party, steps, now);
        }

        var others = steps.RemoveAll(it => it.Type == TaskTypes.Discussion);
        var comments = steps.Except(others).Select(it => AdjustToCurrentRound(it, jointText, party, now));
        return comments.Concat(WorkTasks(jointText, party, others, now));
    }

    private static ImmutableArray<ResponseStep> WorkTasks(
        Consultation jointText,
        OrganisationId party,
        ImmutableArray<ResponseStep> steps,
        DateTimeOffset now
    )
    {
        // The other parties keep their tasks, so that e-mail does not ask them anew if the text is opened again.
        if (jointText.Response.FixedFile is not null && party == jointText.Response.Lead)
        {
            var news = steps.Where(it => it.Type is TaskTypes.HearingMoved or TaskTypes.HearingCancelled);
            return
            [
                AdjustToCurrentRound(
                    new ResponseStep(TaskTypes.Sending, jointText.ResponseReadyBy),
                    jointText,
                    party,
                    now
                ),
                .. news,
            ];
        }

        if (jointText.State == ConsultationState.Closed)
        {
            return
            [
                .. TasksAfterDeadline(jointText, party, steps)
                    .Select(it => AdjustToCurrentRound(it, jointText, party, now)),
            ];
        }

        if (jointText.Profile.IsCancelled)
        {
            return steps.RemoveAll(it => it.Type != TaskTypes.HearingCancelled);
        }

        // An unread notice must not keep a draft from being announced, or a lead from being reminded.
        var isIdle = steps.All(it => TaskKinds.For(it.Type).Group == TaskGroup.Notice || IsNewsToLead(it));
        if (isIdle && PlaceholderTaskWhileIdle(jointText, party) is { } step)
        {
            steps = steps.Add(step);
        }

        return [.. steps.Select(it => AdjustToCurrentRound(it, jointText, party, now))];

        bool IsNewsToLead(ResponseStep other) =>
            party == jointText.Response.Lead
            && other.Type is TaskTypes.Discussion or TaskTypes.Replaced or TaskTypes.Joined;
    }

    private static ImmutableArray<ResponseStep> TasksAfterDeadline(
        Consultation jointText,
        OrganisationId party,
        ImmutableArray<ResponseStep> steps
    )
    {
        var response = jointText.Response;
        if (jointText.Profile.IsCancelled)
        {
            return [];
        }

        if (party != response.Lead)
        {
            // A party is asked after the deadline if it is added then, or if a correction sets its answer aside.
            var isAskedLate = response
                .PartiesWithPendingVerdict.Except(response.PartiesThatMissedDeadline)
                .Contains(party);
            var request = response.AcceptsVerdicts ? TaskTypes.Signature : TaskTypes.Joined;
            return isAskedLate ? steps.RemoveAll(it => it.Type != request) : [];
        }

        if (response.IsUnderWay)
        {
            var open = steps.Where(it =>
                it is { Type: TaskTypes.Discussion, Change: not null } or { Type: TaskTypes.Findings }
            );
            return
            [
                new(TaskTypes.Finishing, jointText.ResponseReadyBy) { Change = response.ReminderCount + 1 },
                .. open,
            ];
        }

        return steps.RemoveAll(it => it.Type != TaskTypes.Sending);
    }

    /// <summary>Keeps the text on the first page of a party that has no other task for it.</summary>
    private static ResponseStep? PlaceholderTaskWhileIdle(Consultation jointText, OrganisationId party)
    {
        var response = jointText.Response;
        if (party != response.Lead)
        {
            var isWanted = response.AsksForFeedback && response.PartiesWithPendingVerdict.Contains(party);
            return isWanted ? new(TaskTypes.Reading, jointText.ResponseReadyBy, By: response.Lead) : null;
        }

        return response switch
        {
            { AcceptsVerdicts: true } => new(TaskTypes.Finishing, jointText.ResponseReadyBy)
            {
                Change = response.ReminderCount,
            },
            { State: ResponseState.Drafting, HasText: true } => new(TaskTypes.Signing, jointText.ResponseReadyBy),
            _ => null,
        };
    }

    /// <summary>A reminder or a correction makes the question a new task, which causes a new e-mail.</summary>
    private static ResponseStep AdjustToCurrentRound(
        ResponseStep step,
        Consultation jointText,
        OrganisationId party,
        DateTimeOffset now
    )
    {
        var response = jointText.Response;
        if (step.Type == TaskTypes.Signature)
        {
            var isReminded = party != response.Lead && response.ReplyRound.PartiesRemindedToSign.Contains(party);
            step = step with
            {
                Change = response.ReminderCount + response.AnswerCounts.GetValueOrDefault(party.Value),
                Origin = isReminded ? TaskOrigin.Reminder : step.Origin,
            };
        }

        var isForNotes =
            step.Type
            is TaskTypes.Signature
                or TaskTypes.Finishing
                or TaskTypes.Submission
                or TaskTypes.Section
                or TaskTypes.Reading
                or TaskTypes.Discussion
                or TaskTypes.Signing
                or TaskTypes.Findings
                or TaskTypes.Sending;
        if (!isForNotes || jointText.Profile.Kind != JointTextKind.OralHearing)
        {
            return step;
        }

        // The deadline of an oral hearing is for asking to take part, which is the lead's job.
        DateTimeOffset?[] dates = [jointText.Profile.NotesDue, party == response.Lead ? jointText.Deadline : null];
        var earliest = dates.Where(it => it > now && it < step.Until).Min();
        return step with { Until = earliest ?? step.Until };
    }
}
