namespace NetworkBackend.Activities;

/// <summary>What an activity's report needs: the head count, and who reviews the minutes. Pure.</summary>
internal sealed record ActivityReporting
{
    public static ActivityReporting None { get; } = new();

    /// <summary>Null if nobody counted.</summary>
    public HeadCount? HeadCount { get; init; }

    /// <summary>The days of a running course on which somebody counted heads.</summary>
    public ImmutableArray<DateOnly> CountedDays { get; init; } = [];

    /// <summary>True if the usual evaluation is to be opened.</summary>
    public bool OpensEvaluation { get; init; }

    /// <summary>The organisations whose requests to publish the report were held by findings.</summary>
    public ImmutableArray<OrganisationId> Reviewers { get; init; } = [];

    /// <summary>Records the count of one day of a running course, unless it is known.</summary>
    public Decision<ActivityEvent> CountDay(ActivityCounted count)
    {
        var isKnown = count.Counted == HeadCount && With(count).CountedDays.SequenceEqual(CountedDays);
        return isKnown ? Decision.AlreadySo : count;
    }

    /// <summary>Gives an organiser's staff the task of reviewing the findings.</summary>
    public Decision<ActivityEvent> RequestReview(OrganisationId reviewer) =>
        Reviewers.Contains(reviewer) ? Decision.AlreadySo : new ReportReviewRequested(reviewer);

    public ActivityReporting With(ActivityEvent change) =>
        change switch
        {
            ActivityHeld held => this with
            {
                HeadCount = held.Counted ?? HeadCount,
                OpensEvaluation = OpensEvaluation || held.AsksParticipants,
            },
            ActivityCounted counted => this with
            {
                HeadCount = counted.Counted,
                CountedDays = counted.Counted is { Physical: > 0 } or { Digital: > 0 }
                    ? [.. CountedDays.Union([counted.Day])]
                    : CountedDays.Remove(counted.Day),
            },
            ReportReviewRequested requested => this with { Reviewers = Reviewers.Add(requested.Reviewer) },
            ActivityReported => this with { Reviewers = [] },
            _ => this,
        };
}
