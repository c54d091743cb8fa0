using NetworkBackend.Activities;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Evaluations;

/// <summary>The evaluation with the usual questions, for which organisers plan nothing.</summary>
internal static class DefaultEvaluation
{
    private const int DaysToAnswer = 14;
    private const int Threshold = 5;

    /// <summary>Small activities show results from fewer answers, because they rarely get more.</summary>
    private const int ThresholdOfSmall = 3;
    private const int Small = 10;

    private static readonly string[] keys = ["overall", "useful", "welcome", "best", "better"];

    public static EvaluationPlan CreatePlan(ActivityView activity, DateTimeOffset now) =>
        new(
            [.. keys.Select(it => new PlannedQuestion(it, Kind: null, Text: null, Options: []))],
            new Moment((activity.Ends > now ? activity.Ends.Value : now).AddDays(DaysToAnswer), null),
            activity.Pools.Sum(it => it.Taken) <= Small ? LowestAnonymityThreshold(activity) : Threshold
        );

    /// <summary>True if enough people attended for an answer to be anonymous.</summary>
    public static bool HasEnoughParticipants(ActivityView activity) =>
        activity.Pools.Sum(it => it.Attended) >= LowestAnonymityThreshold(activity);

    /// <summary>A service that asked for the activity may know the people who answer.</summary>
    private static int LowestAnonymityThreshold(ActivityView activity) =>
        activity.Profile.Partners.Any(it => it.Role == PartnerRole.Commissioner) ? Threshold : ThresholdOfSmall;
}
