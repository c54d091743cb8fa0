using NetworkBackend.Waiting;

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
    /// <param name="text">The joint text.</param>
    /// <param name="party">One of its parties.</param>
    public static ImmutableArray<ResponseStep> ForParty(
        Consultation text,
        OrganisationId party,
        PartyDiscussion discussion,
        DateTimeOffset now
    )
    {
        var isAsked = !discussion.Unanswered.IsEmpty;
        var steps = text
            .Response.PendingStepsFor(party, text.DisplayedMilestones, text.ResponseReadyBy, isAsked)
            .Where(it => it.Type != WaitingTypes.Joined || IsStillNewTo(text.Response, party, discussion))
            .Select(it => it.Type == WaitingTypes.Discussion ? WithContributions(it, discussion.Unanswered) : it)
            .ToImmutableArray();
        var notices = steps.Where(StaysUntilRead);
        if (text.Response.State == ResponseState.Abandoned)
        {
            return [.. notices];
        }

        var work = WorkTasks(text, party, steps.RemoveAll(StaysUntilRead), now)
            .Where(it => it.Type != WaitingTypes.Reading || !discussion.HasReplied)
            .Select(it => party == text.Response.Lead ? it : WithReplyDate(it, text));
        return [.. work, .. notices];
    }

    /// <summary>True for the notice of an answer, or that a text, an amendment or a thread is over.</summary>
    public static bool OutlastsDeadline(ResponseStep step) =>
        step.Type is WaitingTypes.Sent or WaitingTypes.GivenUp or WaitingTypes.Decided or WaitingTypes.ResponseAnswered;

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
        return !hasAnswered && !response.AcceptsVerdicts && response.Round.Reminders == 0;
    }

    /// <summary>An earlier date, or a reminder to read, makes the lead's request a new task.</summary>
    private static ResponseStep WithReplyDate(ResponseStep step, Consultation text)
    {
        if (
            step.Type
            is not (WaitingTypes.Reading or WaitingTypes.Section or WaitingTypes.Joined or WaitingTypes.Signature)
        )
        {
            return step;
        }

        var round = text.Response.Round;
        var repeats = round.TimesMovedEarlier + round.Reminders;
        return step with
        {
            Until = round.DueAt() < step.Until ? round.DueAt()!.Value : step.Until,
            Change = repeats == 0 ? step.Change : (step.Change ?? 0) + repeats,
            TimesMovedEarlier = round.TimesMovedEarlier,
            Origin = round.RemindedFor > round.ReplyDateSetAt ? TaskOrigin.Reminder : step.Origin,
        };
    }

    /// <summary>The lead hears that a party has left, as it hears of any other no.</summary>
    private static bool StaysUntilRead(ResponseStep step) =>
        OutlastsDeadline(step) || step.Events.Any(it => it.Kind == TaskEventKind.Declined);

    private static ImmutableArray<ResponseStep> WorkTasks(
        Consultation text,
        OrganisationId party,
        ImmutableArray<ResponseStep> steps,
        DateTimeOffset now
    )
    {
        // The other parties keep their tasks, so that e-mail does not ask them anew if the text is opened again.
        if (text.Response.FixedFile is not null && party == text.Response.Lead)
        {
            var news = steps.Where(it => it.Type is WaitingTypes.HearingMoved or WaitingTypes.HearingCancelled);
            return
            [
                AdjustToCurrentRound(new ResponseStep(WaitingTypes.Sending, text.ResponseReadyBy), text, party, now),
                .. news,
            ];
        }

        if (text.State == ConsultationState.Closed)
        {
            return [.. TasksAfterDeadline(text, party, steps).Select(it => AdjustToCurrentRound(it, text, party, now))];
        }

        if (text.Profile.IsCancelled)
        {
            return steps.RemoveAll(it => it.Type != WaitingTypes.HearingCancelled);
        }

        // An unread notice must not keep a draft from being announced, or a lead from being reminded.
        var isIdle = steps.All(it => TaskKinds.For(it.Type).Group == TaskGroup.Notice || IsNewsToLead(it));
        if (isIdle && PlaceholderTaskWhileIdle(text, party, now) is { } step)
        {
            steps = steps.Add(step);
        }

        return [.. steps.Select(it => AdjustToCurrentRound(it, text, party, now))];

        bool IsNewsToLead(ResponseStep other) =>
            party == text.Response.Lead
            && other.Type is WaitingTypes.Discussion or WaitingTypes.Replaced or WaitingTypes.Joined;
    }

    private static ImmutableArray<ResponseStep> TasksAfterDeadline(
        Consultation text,
        OrganisationId party,
        ImmutableArray<ResponseStep> steps
    )
    {
        var response = text.Response;
        if (!response.Rules.ContinuesAfterDeadline || text.Profile.IsCancelled)
        {
            return [];
        }

        if (party != response.Lead)
        {
            // A party is asked after the deadline if it is added then, or if a correction sets its answer aside.
            var isAskedLate = response.PartiesWithPendingVerdict.Except(response.MissedDeadline).Contains(party);
            var request = response.AcceptsVerdicts ? WaitingTypes.Signature : WaitingTypes.Joined;
            return isAskedLate ? steps.RemoveAll(it => it.Type != request) : [];
        }

        if (response.IsUnderWay)
        {
            var discussions = steps.Where(it => it is { Type: WaitingTypes.Discussion, Change: not null });
            return
            [
                new(WaitingTypes.Finishing, text.ResponseReadyBy) { Change = response.Reminders + 1 },
                .. discussions,
            ];
        }

        return steps.RemoveAll(it => it.Type != WaitingTypes.Sending);
    }

    /// <summary>Keeps the text on the first page of a party that has no other task for it.</summary>
    private static ResponseStep? PlaceholderTaskWhileIdle(Consultation text, OrganisationId party, DateTimeOffset now)
    {
        var response = text.Response;
        var isDraft = response is { State: ResponseState.Drafting or ResponseState.Frozen, HasText: true };
        if (party != response.Lead)
        {
            var isWanted =
                response.AsksForFeedback
                && now <= text.EnforcedTimeLimits.CommentStop
                && response.PartiesWithPendingVerdict.Contains(party);
            return isWanted ? new(WaitingTypes.Reading, text.DisplayedMilestones.CommentStop, By: response.Lead) : null;
        }

        return response switch
        {
            { IsSigningWhileEditable: true } => new(WaitingTypes.Finishing, text.ResponseReadyBy)
            {
                Change = response.Reminders,
            },
            { Rules.CanCorrectWhileSigning: true } when isDraft => new(WaitingTypes.Signing, text.ResponseReadyBy),
            _ => null,
        };
    }

    /// <summary>A reminder or a correction makes the question a new task, which causes a new e-mail.</summary>
    private static ResponseStep AdjustToCurrentRound(
        ResponseStep step,
        Consultation text,
        OrganisationId party,
        DateTimeOffset now
    )
    {
        var response = text.Response;
        if (step.Type == WaitingTypes.Signature && response.Rules.CanCorrectWhileSigning)
        {
            step = step with { Change = response.Reminders + response.AnswerCounts.GetValueOrDefault(party.Value) };
        }

        var isForNotes =
            step.Type
            is WaitingTypes.Signature
                or WaitingTypes.Finishing
                or WaitingTypes.Submission
                or WaitingTypes.Section
                or WaitingTypes.Reading
                or WaitingTypes.Discussion
                or WaitingTypes.Signing
                or WaitingTypes.Findings
                or WaitingTypes.Sending;
        if (!isForNotes || text.Profile.Kind != JointTextKind.OralHearing)
        {
            return step;
        }

        // The deadline of an oral hearing is for asking to take part, which is the lead's job.
        DateTimeOffset?[] dates = [text.Profile.NotesDue, party == response.Lead ? text.Deadline : null];
        var earliest = dates.Where(it => it > now && it < step.Until).Min();
        return step with { Until = earliest ?? step.Until };
    }
}
