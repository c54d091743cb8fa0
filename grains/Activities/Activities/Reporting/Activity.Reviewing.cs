using NetworkBackend.Minutes;

namespace NetworkBackend.Activities;

/// <summary>A person reviews possible personal data in the minutes and group work before they become public.</summary>
internal sealed partial record Activity
{
    /// <summary>The organisations whose requests to publish the report were held by findings.</summary>
    public ImmutableArray<OrganisationId> ReportReviewers { get; init; } = [];

    /// <summary>Refuses a decision that would publish a report with unconfirmed findings.</summary>
    public static Decision<ActivityEvent> HoldReport(Decision<ActivityEvent> decision, bool hasFindings)
    {
        var publishes = decision.Events.Any(it => it is ActivityReported);
        return publishes && hasFindings ? MinutesRefusals.FindingsOpen : decision;
    }

    /// <summary>An operator publishes for the owner.</summary>
    public OrganisationId ReportPublisherFor(Caller by) => by.Organisation ?? Owner;

    /// <summary>False if the caller's request cannot publish anything, so that the texts need not be read.</summary>
    public bool NeedsReportCheckFor(Caller by) => Phase != ActivityPhase.Reported && CheckIsOrganiser(by) is null;

    /// <summary>Gives an organiser's staff the task of reviewing the findings.</summary>
    public Decision<ActivityEvent> RequestReportReview(OrganisationId reviewer)
    {
        if (Phase == ActivityPhase.Reported || ReportReviewers.Contains(reviewer))
        {
            return Decision.AlreadySo;
        }

        return new ReportReviewRequested(reviewer);
    }
}
