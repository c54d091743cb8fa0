namespace NetworkBackend.Activities;

/// <summary>A decision that also yields something for the answer, which the state after it does not show.</summary>
/// <remarks>A decision may run several times. Its last run is the one that is recorded.</remarks>
/// <param name="resultIfRepeated">The result for a repeated command, which decides nothing.</param>
internal sealed class DecisionWithResult<TResult>(
    Func<Activity, (Decision<ActivityEvent> Decision, TResult Result)> decide,
    TResult resultIfRepeated
)
{
    /// <summary>The result of the last run. Read it once the command has been executed.</summary>
    public TResult Result { get; private set; } = resultIfRepeated;

    public Decision<ActivityEvent> Decide(Activity activity)
    {
        var (decision, result) = decide(activity);
        Result = result;
        return decision;
    }
}
