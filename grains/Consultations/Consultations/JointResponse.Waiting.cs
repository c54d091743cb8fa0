using NetworkBackend.Waiting;

namespace NetworkBackend.Consultations;

/// <summary>The next steps of a response, by organisation.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The steps that an organisation has to take.</summary>
    /// <param name="organisation">A participant.</param>
    /// <param name="plan">The time limits of the steps.</param>
    /// <param name="deadline">The consultation's deadline.</param>
    /// <param name="isAsked">True if comments or amendments wait for the organisation's answer.</param>
    public IEnumerable<ResponseStep> PendingStepsFor(
        OrganisationId organisation,
        ConsultationPlan plan,
        DateTimeOffset deadline,
        bool isAsked
    )
    {
        OrganisationId? asker = organisation == Lead ? null : Lead;
        if (
            State == ResponseState.Drafting
            && CurrentSections.Any(it => it.Bytes == 0 && it.Contributors.Contains(organisation))
        )
        {
            yield return new(WaitingTypes.Section, plan.DraftFreeze, By: asker);
        }

        if (
            State == ResponseState.Drafting
            && Replaced.FirstOrDefault(it => it.Of == organisation && IsCurrentSection(it.Section)) is { } replaced
        )
        {
            yield return new(WaitingTypes.Replaced, plan.DraftFreeze) { Section = replaced.Section, By = replaced.By };
        }

        if (IsOpenForDiscussion && isAsked)
        {
            yield return new(WaitingTypes.Discussion, plan.CommentStop);
        }

        if (State == ResponseState.Frozen && organisation == Lead)
        {
            yield return new(WaitingTypes.Signing, plan.SignOffStop);
        }

        if (AcceptsVerdicts && PartiesWithPendingVerdict.Contains(organisation))
        {
            var hasAnswered = Verdicts.Any(it => it.Centre == organisation);
            yield return new(WaitingTypes.Signature, plan.SignOffStop, By: asker) { IsAskedAgain = hasAnswered };
        }

        foreach (var changes in Unseen.Where(it => it.Recipient == organisation).GroupBy(it => it.TaskType()))
        {
            var latest = changes.Last();
            var sender = changes.Key switch
            {
                WaitingTypes.Joined or WaitingTypes.Sent => asker,
                WaitingTypes.Decided => latest.Change.Party,
                _ => null,
            };
            yield return new(changes.Key, deadline, By: sender) { Change = latest.Number };
        }

        if (PendingReviewers.Contains(organisation))
        {
            yield return new(WaitingTypes.Findings, deadline);
        }

        if (State == ResponseState.Ready && organisation == Lead)
        {
            yield return new(WaitingTypes.Submission, deadline);
        }

        if (Submission is { Facts.IsUnsent: true } && organisation == Lead)
        {
            yield return new(WaitingTypes.Sending, deadline);
        }
    }

    /// <summary>
    /// True for those who answer comments on a section first: the lead, and the section's contributors unless all
    /// participants are.
    /// </summary>
    public bool IsResponsibleForSection(OrganisationId organisation, int section)
    {
        if (organisation == Lead)
        {
            return true;
        }

        var writers = Sections[section - 1].Contributors;
        return writers.Length < Centres.Length && writers.Contains(organisation);
    }
}
