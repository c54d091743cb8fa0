using NetworkBackend.Waiting;

namespace NetworkBackend.Consultations;

/// <summary>The tasks that a joint text gives a party, before and after its deadline.</summary>
internal static class ResponseTasks
{
    /// <param name="text">The joint text.</param>
    /// <param name="party">One of its parties.</param>
    /// <param name="isAsked">True if comments or amendments wait for the party's answer.</param>
    public static ImmutableArray<ResponseStep> ForParty(
        Consultation text,
        OrganisationId party,
        bool isAsked,
        DateTimeOffset now
    )
    {
        var steps = text
            .Response.PendingStepsFor(party, text.DisplayedMilestones, text.ResponseReadyBy, isAsked)
            .ToImmutableArray();
        var notices = steps.Where(StaysUntilRead);
        if (text.Response.State == ResponseState.Abandoned)
        {
            return [.. notices];
        }

        return [.. WorkTasks(text, party, steps.RemoveAll(StaysUntilRead), now), .. notices];
    }

    /// <summary>True for the notice of an answer, or that a text, an amendment or a thread is over.</summary>
    public static bool OutlastsDeadline(ResponseStep step) =>
        step.Type is WaitingTypes.Sent or WaitingTypes.GivenUp or WaitingTypes.Decided or WaitingTypes.ResponseAnswered;

    /// <summary>Names the parties whose comments or amendments a discussion waits with.</summary>
    public static ResponseStep WithDiscussionAuthors(ResponseStep step, IEnumerable<OrganisationId?> authors) =>
        step.Type == WaitingTypes.Discussion
            ? step with
            {
                Events = [.. authors.Select(it => new TaskEvent(TaskEventKind.Other, it))],
            }
            : step;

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
        var isIdle = steps.All(it => TaskKinds.For(it.Type).Group == TaskGroup.Notice);
        if (isIdle && PlaceholderTaskWhileIdle(text, party, now) is { } step)
        {
            steps = steps.Add(step);
        }

        return [.. steps.Select(it => AdjustToCurrentRound(it, text, party, now))];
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
            return [new(WaitingTypes.Finishing, text.ResponseReadyBy) { Change = response.Reminders + 1 }];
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
            var isShared = isDraft && !response.WaitsForReview;
            var isWanted =
                isShared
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
