using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>The next steps of a response, by organisation.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The steps that an organisation has to take.</summary>
    /// <param name="organisation">A participant.</param>
    /// <param name="deadline">The consultation's deadline.</param>
    /// <param name="isAsked">True if comments or amendments wait for the organisation's answer.</param>
    public IEnumerable<ResponseStep> PendingStepsFor(OrganisationId organisation, DateTimeOffset deadline, bool isAsked)
    {
        OrganisationId? asker = organisation == Lead ? null : Lead;
        if (
            State == ResponseState.Drafting
            && CurrentSections.Any(it => it.Bytes == 0 && it.Contributors.Contains(organisation))
        )
        {
            yield return new(TaskTypes.Section, deadline, By: asker);
        }

        if (
            State == ResponseState.Drafting
            && ReplacedTexts.UnseenBy(organisation).FirstOrDefault(it => IsCurrentSection(it.Section)) is { } replaced
        )
        {
            yield return new(TaskTypes.Replaced, deadline) { Section = replaced.Section, By = replaced.By };
        }

        if (IsUnderWay && isAsked)
        {
            yield return new(TaskTypes.Discussion, deadline);
        }

        if (Threads.MessageUnreadBy(organisation) is { } message)
        {
            yield return new(TaskTypes.Message, deadline, By: Threads.Subjects[message].Author) { Change = message };
        }

        if (AcceptsVerdicts && PartiesWithPendingVerdict.Contains(organisation))
        {
            var hasAnswered = Verdicts.Any(it => it.Centre == organisation);
            yield return new(TaskTypes.Signature, deadline, By: asker)
            {
                IsAskedAgain = hasAnswered,
                TimesAnswered = AnswerCounts.GetValueOrDefault(organisation.Value),
            };
        }

        foreach (var notices in NoticesShownTo(organisation).GroupBy(it => it.TaskType()))
        {
            yield return StepForNotices(notices.Key, [.. notices], asker, deadline);
        }

        if (PendingReviewers.Contains(organisation) || (organisation == Lead && IsHeldByFindings))
        {
            yield return new(TaskTypes.Findings, deadline);
        }

        if (State == ResponseState.Ready && organisation == Lead)
        {
            yield return new(TaskTypes.Submission, deadline);
        }

        if (Submission is { Facts.IsUnsent: true } && organisation == Lead)
        {
            yield return new(TaskTypes.Sending, deadline);
        }
    }

    /// <summary>
    /// Those who answer comments on a section first: the lead, and the section's contributors unless all participants
    /// are.
    /// </summary>
    public IEnumerable<OrganisationId> PartiesResponsibleFor(int section)
    {
        var writers = Sections[section - 1].Contributors;
        return writers.Length < Parties.Length ? writers.Prepend(Lead).Distinct() : [Lead];
    }

    public bool IsResponsibleForSection(OrganisationId organisation, int section) =>
        PartiesResponsibleFor(section).Contains(organisation);

    /// <param name="asker">The lead; null if the notices are for the lead itself.</param>
    private static ResponseStep StepForNotices(
        string type,
        UnseenChange[] notices,
        OrganisationId? asker,
        DateTimeOffset deadline
    )
    {
        var latest = notices[^1];
        ResponseStep step = new(type, deadline) { Change = latest.Number };
        return type switch
        {
            // Further decisions send no e-mail until the task is dismissed, unless they bring comments.
            TaskTypes.Decided => step with
            {
                By = latest.Change.Party,
                Change = notices.LastOrDefault(it => it.HasUnreadComments, notices[0]).Number,
                IsEndOfThread = notices.All(it =>
                    it is { Change.Kind: PartyChangeKind.ThreadResolved, HasUnreadComments: false }
                ),
            },
            TaskTypes.ResponseAnswered => step with { By = latest.Change.Party, Events = EventsForLead(notices) },
            TaskTypes.Parties when asker is null => step with { Events = EventsForLead(notices) },
            TaskTypes.Parties => step,
            _ when latest.By == latest.Recipient => step with { Origin = TaskOrigin.OwnStep },

            // An e-mail to a public address has no title, so without a sender the lead's name says which text it is.
            _ => step with { By = latest.By ?? asker },
        };
    }

    /// <summary>To the lead, a party that leaves has declined.</summary>
    private static ImmutableArray<TaskEvent> EventsForLead(UnseenChange[] notices) =>
        [
            .. notices.Select(notice =>
                notice.Change.Kind switch
                {
                    var kind when kind == PartyChangeKind.Declined || notice.CountsAsNo => new TaskEvent(
                        TaskEventKind.Declined,
                        notice.Change.Party,
                        notice.Number
                    ),
                    PartyChangeKind.SignedWithReservation => new TaskEvent(
                        TaskEventKind.Commented,
                        notice.Change.Party,
                        notice.Number
                    ),
                    _ => new TaskEvent(TaskEventKind.Other, From: null, notice.Number),
                }
            ),
        ];

    private IEnumerable<UnseenChange> NoticesShownTo(OrganisationId party) =>
        UnseenChanges.Where(it => it.Recipient == party);

    /// <summary>True for another party's refusal to sign or reservation, unless it is an import of past work.</summary>
    private bool ShouldNotifyLeadOfVerdict(CentreVerdict verdict)
    {
        // The desk stores a no without words as an abstention.
        var isNo = verdict.Verdict is Verdict.Dissent or Verdict.Abstain;
        var isImported = IsLeftToOperator || verdict.IsBackdated;
        return (isNo || verdict.Verdict == Verdict.SignExcept) && verdict.Centre != Lead && !isImported;
    }

    /// <summary>A party's new answer replaces the notice of its earlier one.</summary>
    private JointResponse WithLeadNotified(VerdictGiven given)
    {
        var party = given.Verdict.Centre;
        var others = UnseenChanges.RemoveAll(it => it.IsVerdictNotice() && it.Change.Party == party);
        if (!given.TellsLead)
        {
            return this with { UnseenChanges = others };
        }

        var kind = given.Verdict.IsSignature ? PartyChangeKind.SignedWithReservation : PartyChangeKind.Declined;
        UnseenChange notice = new(Lead, new PartyChange(kind, party), PartyChangeCount + 1);
        return this with { PartyChangeCount = notice.Number, UnseenChanges = others.Add(notice) };
    }
}
